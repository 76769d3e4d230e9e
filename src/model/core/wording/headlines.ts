// The short, third-person form of an event's message, from which key moments are chosen.
import { describeList } from '#helpers';

/** What a headline can say beyond its own event. */
export interface HeadlineContext {
  /** The number of times that this kind of event happens before the next action. */
  readonly count: number;
  /** The parts to which this kind of event happens. */
  readonly parts: readonly string[];
  /** True if the event happens to each part at a different time, in the order of `parts`. */
  readonly isSequential?: boolean;
  /** The server that hosts the service, or null if there is no single server to point out. */
  readonly owner: string | null;
}

export interface Headline {
  /** How much the event matters. An event that is the direct effect of an action outranks all three. */
  readonly importance: 'result' | 'turning-point' | 'reaction';
  /** Bad news, work in progress, good news or neutral. */
  readonly tone: 'failed' | 'pending' | 'online' | 'offline';
  /** At most ten words, written as they would be in the middle of a sentence. */
  readonly text: string | ((context: HeadlineContext) => string);
  /** The name that this event adds to `parts`. */
  readonly part?: string;
  /** True for an attempt that is worth showing only if it leads to recovery without a further failover. */
  readonly onlyIfItRecovers?: true;
  /** True for news about redundancy, which would distract from an outage. */
  readonly onlyWithoutOutage?: true;
  /** The grammatical subject, which is not repeated when headlines are joined. */
  readonly subject?: string;
  /** Events with the same topic count as repeats of each other. The default is the event's kind. */
  readonly topic?: string;
}

type Wording = Headline['text'] | Pick<Headline, 'text' | 'part' | 'subject'>;

const headlineOf =
  (importance: Headline['importance']) =>
  (tone: Headline['tone'], wording: Wording): Headline => ({
    importance,
    tone,
    ...(typeof wording === 'object' ? wording : { text: wording }),
  });

/** An event that ends or explains an outage, or completes what an action began. */
export const result = headlineOf('result');
/** An event that decides what happens next, such as a takeover. */
export const turningPoint = headlineOf('turning-point');
/** An event in which the system notices a change. Only the first one after an action is shown. */
export const reaction = headlineOf('reaction');

export const fault = (wording: Wording): Headline => turningPoint('failed', wording);
export const repair = (wording: Wording): Headline => turningPoint('online', wording);

/** A change in redundancy, such as a node that rejoins or a copy that catches up. */
export const redundancyChange = (tone: Headline['tone'], wording: Wording): Headline => ({
  ...turningPoint(tone, wording),
  onlyWithoutOutage: true,
});

const MAX_LIST_LENGTH = 30;

/** Lists parts, or counts them if their names would not fit in a headline. */
function listOrCount(parts: readonly string[], noun: string, isSequential = false): string {
  const list = isSequential ? parts.join(', then ') : describeList(parts);
  return parts.length > 1 && list.length > MAX_LIST_LENGTH ? `${parts.length} ${noun}` : list;
}

/** A deliberate action. Pass `node` separately to allow `an administrator pauses NODE1 and NODE2`. */
export const byAdministrator = (phrase: string, node?: string): Headline => ({
  ...turningPoint(
    'offline',
    node === undefined
      ? `an administrator ${phrase}`
      : {
          part: node,
          text: ({ parts, isSequential }) =>
            `an administrator ${phrase} ${listOrCount(parts, 'servers', isSequential)}`,
        },
  ),
  subject: 'an administrator',
  topic: phrase,
});

/** Words an event that can happen to several parts at once: `NODE1 and NODE2 lose power`. */
export const happensTo = (
  part: string,
  singular: string,
  plural: string,
  noun = 'servers',
): Wording => ({
  part,
  subject: part,
  text: ({ parts }) => `${listOrCount(parts, noun)} ${parts.length > 1 ? plural : singular}`,
});
