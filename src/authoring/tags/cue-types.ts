// The rows that the build writes into a page, and that the browser reads.
import type { Instant, Milliseconds } from '#model';
import type { DiagramLayer, MetricQuery } from '#presentation';

/** An instant in a simulation's run. */
export interface RunState {
  /** The run's actions in their standard spelling, such as `0s power-off NODE1`. */
  readonly actions: readonly string[];
  readonly at: Instant;
  /** True if normal operation plays from that instant. */
  readonly autoplay?: boolean | undefined;
}

/** The state of a simulation, or that of a widget in the widget's own format. */
export type FigureState = RunState | string;

/** The part of a run that a button plays. Its times count from the run's first action. */
export interface Playback {
  /** The ID of the scripted run. Without one, the button performs only its own action. */
  readonly script?: string | undefined;
  readonly from?: Milliseconds | undefined;
  readonly until?: Milliseconds | undefined;
}

/** The measurement that a `<Reading>` shows. */
export interface Measurement extends MetricQuery {
  readonly actions: readonly string[];
  /** The first action of the reader's runs whose playback the value follows. */
  readonly followedAction?: string | undefined;
}

/** A tag's request to a figure. */
export interface TagCue {
  /**
   * - `action`: a button in a sentence.
   * - `marker`: an invisible tag, or a step of a list.
   * - `link`: a button that only plays a run, such as a still's.
   * - `question`: a quiz that the next figure answers.
   * - `section`: a heading or the start of a scene, where the figure has its initial state.
   */
  readonly kind:
    | 'action'
    | 'marker'
    | 'reading'
    | 'quiz'
    | 'focus'
    | 'link'
    | 'question'
    | 'section';
  /** The ID of the figure. It is empty if the layout decides. */
  readonly figure: string;
  /** The name of a simulation's scenario. Two figures of one scenario have the same runs. */
  readonly scenario?: string;
  /** The state that scrolling shows, or null if the cue names none. */
  readonly state: FigureState | null;
  readonly play?: Playback | undefined;
  readonly measurement?: Measurement | undefined;
  /** The author's sentence for the figure, in place of the last event's. */
  readonly headline?: string | undefined;
  /** The parts that the author has put in focus. */
  readonly focus?: readonly string[] | undefined;
  /** The layers of those parts, which are drawn beside this paragraph even if the text has hidden them. */
  readonly needs?: readonly DiagramLayer[] | undefined;
  readonly reveals?: readonly DiagramLayer[] | undefined;
  readonly hides?: readonly DiagramLayer[] | undefined;
  /** The author's choice of whether the run gets a still. */
  readonly diagram?: string | undefined;
}

/** The parts of a cluster diagram that a paragraph is about. */
export interface Mentions {
  /** The names that the author has chosen. Only these decide what the diagram draws. */
  readonly focus?: readonly string[] | undefined;
  /** Without a focus, the names in the paragraph's words. They only move the highlighter. */
  readonly names?: readonly string[] | undefined;
  /** The values that the paragraph names, which a diagram otherwise leaves out while they are routine. */
  readonly values?: readonly string[] | undefined;
}

/** A cue in its place on the page. */
export interface Cue
  extends Omit<TagCue, 'scenario' | 'focus' | 'needs' | 'reveals' | 'hides' | 'diagram'>, Mentions {
  /** The cue's number, which its element has in `data-cue`. Later cues have higher numbers. */
  readonly index: number;
  /** The number of the first cue of its paragraph, list item, quiz or heading. */
  readonly block: number;
  /** The number of the heading directly above the block, from which the cue already applies. */
  readonly heading?: number | undefined;
  /** The state and headline of a quiz until it is answered. By default, it shows the initial state. */
  readonly unanswered?: Pick<Cue, 'state' | 'headline'> | undefined;
  /** Says when the cue takes the stage. Without it, the cue is not beside its figure, or gives way to another. */
  readonly on?: 'scroll' | 'click' | undefined;
  /** The layers that the text has revealed up to and including the block. */
  readonly revealed?: readonly DiagramLayer[] | undefined;
  /** The layers that the text has hidden by then, and not revealed since. */
  readonly withdrawn?: readonly DiagramLayer[] | undefined;
}
