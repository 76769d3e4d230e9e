import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { outageBreakdownOf } from '#presentation';
import type { SimulationView } from '#stores';
import { useStore } from '../use-store.ts';
import type { RunViewProps } from '../simulation/player/RunView.tsx';
import { InteractiveDiagram } from '../simulation/player/InteractiveDiagram.tsx';
import { StatusBar } from '../simulation/player/StatusBar.tsx';
import { playbackCommandsFor } from '../simulation/player/playback-commands.ts';
import {
  DowntimeBreakdown,
  totalDowntimeSeconds,
} from '../simulation/player/DowntimeBreakdown.tsx';
import { withNonBreakingUnits } from '../simulation/diagram/non-breaking-units.ts';
import { WidgetControls } from '../widget-controls/WidgetControls.tsx';

export interface NextPageLink {
  readonly label: string;
  readonly href: string;
}

/** Shows the opening question, then the current event, and finally the result. */
function HomeDemoNarration({
  view,
  guess,
}: {
  readonly view: SimulationView;
  readonly guess: string;
}): VNode {
  const { frame, narratedRun, cursor, refusal } = view;
  const { moment, clients, owner } = frame;
  const breakdown = outageBreakdownOf(narratedRun.timeline, cursor);
  if (moment && breakdown && !refusal)
    return (
      <div class="narration">
        <p class="headline">
          Downtime: {totalDowntimeSeconds(breakdown)}&nbsp;s.{' '}
          {guess && `You guessed ${guess}.`.replaceAll(' ', '\u00a0')}
        </p>
        <DowntimeBreakdown breakdown={breakdown} />
      </div>
    );
  return (
    <div class="narration">
      <p class="headline">
        {refusal || withNonBreakingUnits(moment?.text ?? `${owner} serves ${clients.count} users.`)}
      </p>
      {!refusal && (
        <p class="explanation">
          {withNonBreakingUnits(
            moment?.why ??
              `How long is mail unavailable if ${owner} loses power? Make a guess, then watch.`,
          )}
        </p>
      )}
    </div>
  );
}

/** Moves the focus off a button that becomes hidden. Returns a ref for the buttons' container. */
function useFocusHandover(isBeforeFirstAction: boolean) {
  const container = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const { activeElement } = document;
    if (!activeElement?.closest('[hidden]') || !container.current?.contains(activeElement)) return;
    const next = container.current.querySelector<HTMLElement>(
      ':scope > :not([hidden]) :is(a, button)',
    );
    next?.focus({ preventScroll: true });
  }, [isBeforeFirstAction]);
  return container;
}

interface HomeDemoProps extends Omit<RunViewProps, 'linkName' | 'suggestedAction'> {
  /** The link to the next page. */
  readonly nextPage: NextPageLink;
  /** The buttons with which the reader guesses the downtime, shown before the run starts. */
  readonly children: ComponentChildren;
}

/** The simplified simulation for first-time visitors, who start it by guessing the downtime. */
export function HomeDemo(props: HomeDemoProps): VNode {
  const { simulation, commands, detail, nextPage, children } = props;
  const view = useStore(simulation.$view);
  // Subscribes so that the buttons re-render when playback starts or stops.
  useStore(simulation.$playing);
  const { frame, narratedRun } = view;
  const isBeforeFirstAction = narratedRun.firstActionAt === null;
  const container = useFocusHandover(isBeforeFirstAction);
  const [guess, setGuess] = useState('');
  const togglePower = (part: string): void => {
    const node = frame.nodes.find(({ id }) => id === part);
    if (node) commands.act(`${node.activity === 'off' ? 'power-on' : 'power-off'} ${part}`);
  };
  return (
    <>
      <StatusBar run={narratedRun} frame={frame} />
      <InteractiveDiagram
        frame={frame}
        detail={detail}
        selectedId=""
        onSelect={togglePower}
        act={commands.act}
      />
      <span data-first-frame-end hidden />
      <HomeDemoNarration view={view} guess={guess} />
      <div ref={container} class="demo-controls">
        <div
          hidden={!isBeforeFirstAction}
          class="guesses"
          role="group"
          aria-label="Guess the downtime"
          onClickCapture={({ target }) =>
            setGuess((target as Element).closest('.guess')?.textContent?.trim() ?? '')
          }
        >
          {children}
        </div>
        <div hidden={isBeforeFirstAction}>
          <WidgetControls playback={playbackCommandsFor(simulation)} reset={simulation.startOver}>
            <a class="tool outlined" href={nextPage.href}>
              {nextPage.label}
            </a>
          </WidgetControls>
        </div>
      </div>
    </>
  );
}
