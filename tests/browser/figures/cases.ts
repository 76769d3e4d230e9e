// One small case for each figure. `case-article.ts` turns a case into a page of the fixture site,
// and `every-figure.spec.ts` generates its tests.

/**
 * Maps a selector inside a figure to the number of matches, to their text, or to the values of
 * their `data-*` attributes, separated by spaces.
 */
export type Parts = Readonly<Record<string, number | RegExp | Readonly<Record<string, string>>>>;

export interface FigureCase {
  /** The component's name and attributes, without `id` and `caption`. */
  readonly tag: string;
  /** The tag that selects a state, with any attributes that all states share. Defaults to `Adjust`. */
  readonly cue?: string;
  /** The attributes of each paragraph's cue, and the parts that the figure must then have. */
  readonly states?: readonly (readonly [attributes: string, parts?: Parts])[];
  /** The smallest window whose stage holds the figure without scrolling. Defaults to 1024×600. */
  readonly smallestStage?: { readonly width: number; readonly height: number };
  /** The narrowest phone on which its text keeps one height in the sheet. Defaults to 360. */
  readonly minPhoneWidth?: number;
  /** True if the reader can make the figure higher than the window. */
  readonly canGrow?: true;
  /** Selects the controls that a journey operates instead. Tab must still reach them. */
  readonly leftToJourney?: string;
  /** Any more MDX that a journey needs. It follows the paragraphs. */
  readonly text?: string;
  /** The parts of the static version, in print and without JavaScript. */
  readonly printed: Parts;
}

const verdicts = (tone: string): Parts => ({ '.case-verdict': { tone } });
const setting = (value: string): Parts => ({ '.cases': { setting: value } });
const tableRows = (count: number): Parts => ({ 'tbody tr:visible': count });
const drawings = (count: number): Parts => ({ '.drawing:visible': count });
const intactDraft = (place: string): Parts => ({
  '[data-draft]:not(:has([data-colour="lost"]))': { place },
});
const draft = (fate: string, count: number): Parts => ({
  '[role="status"]': { fate },
  '.draft': count,
});
const writers = (counts: string): Parts => ({ '.shared-disk': { writers: counts } });
const votes = (badges: number, activeNodes: number): Parts => ({
  '.vote-badge': badges,
  '.sharing-node[data-activity="writing"]': activeNodes,
});
const plot = (numberedDots: number, typicalLines: number, averageLines: number): Parts => ({
  '.first-years g': numberedDots,
  '.dots .typical': typicalLines,
  '.dots .average': averageLines,
});
const seeding = (tone: string, links: number): Parts => ({
  '[data-part="E-copy"]': { tone },
  '.shipping-link': links,
  '.shipping-link[data-link="seeding"]': links,
});

const splitBrain = (product: string, fault: string): FigureCase => ({
  tag: `TwoMasters product="${product}"`,
  cue: `Fault product="${product}"`,
  states: [['does="nothing"'], ['does="cut"', { '[data-repairs]': 1 }], [fault]],
  smallestStage: { width: 1280, height: 600 },
  printed: { '.static-run:visible': 1 },
});

/** The key of a case is the ID of its figure. A figure with several layouts has a case for each. */
export const FIGURE_CASES: Readonly<Record<string, FigureCase>> = {
  'uptime-strip': {
    tag: 'Uptime',
    minPhoneWidth: 390,
    states: [
      ['', { '.uptime-outage': 4 }],
      ['mtbf="999h" mttr="1h"', { '[role="status"]': /99\.9%/ }],
      ['mtbf="999h" mttr="30m"', { '[role="status"]': /4\.38\shours/ }],
      ['mtbf="7d"', { '.uptime-outage': 50 }],
    ],
    leftToJourney: '[aria-label*="between failures"]',
    printed: { '.slider-handle:visible': 2 },
  },
  'recovery-timeline': {
    tag: 'Recovery',
    states: [
      ['age="12h"', { '.case-verdict >> nth=0': { tone: 'failed' } }],
      ['age="2h"', { '.case-verdict >> nth=0': { tone: 'online' } }],
      ['design="ccr"', { '.case-verdict > p >> nth=0': /1\sdraft/ }],
    ],
    printed: tableRows(4),
  },
  calculator: {
    tag: 'AvailabilityCalculator components="Switch, Node + spare, Disk array"',
    states: [
      ['', { '.case-verdict': /99\.8%/ }],
      ['components="Router, Switch, Power, Server, Disks"'],
      [
        'components="Server + spare" view="outages"',
        { '.outage-row': 3, '.frame-picture button:visible': 0 },
      ],
      ['components="Switch, Server + spare" failed="Switch"', verdicts('failed')],
    ],
    printed: { ':text-matches("× [0-9.]+% = 99.8%"):visible': 1 },
  },
  'block-diagram': {
    tag: 'AvailabilityCalculator components="Network, Power, Server, Disks" numbers="hidden"',
    states: [
      [''],
      ['failed="Server"', verdicts('failed')],
      ['components="Network, Power, Server + spare, Disks" failed="Server"', verdicts('online')],
    ],
    printed: { '.frame-picture:visible': /^[^%]+$/ },
  },
  years: {
    tag: 'Years scenarios="one-server, scc-two-nodes"',
    states: [
      ['plot="complete"', plot(0, 2, 2)],
      ['plot="one-year"', plot(1, 0, 0)],
      ['plot="ten-years"', plot(10, 0, 0)],
      ['plot="all-years"', plot(0, 0, 0)],
      ['plot="typical"', plot(0, 1, 0)],
      ['plot="average"', plot(0, 1, 1)],
    ],
    leftToJourney: '.dots input',
    printed: { '.causes:visible': 2 },
  },
  protection: {
    tag: 'Protection',
    states: [
      ['spares="none"', setting('one-server')],
      ['spares="server"', setting('scc')],
      ['spares="copy"', { ...setting('lcr'), ...verdicts('failed pending failed') }],
      ['spares="both"', setting('ccr')],
    ],
    printed: { ...drawings(3), ...tableRows(4) },
  },
  'two-designs': {
    tag: 'OneFailure designs="lcr, scc"',
    states: [['failure="server-without-power"'], ['failure="database-disk"']],
    printed: drawings(2),
  },
  'three-designs': {
    tag: 'OneFailure designs="lcr, scc, ccr"',
    states: [['failure="database-disk"', drawings(3)], ['failure="damaged-page"']],
    printed: tableRows(9),
  },
  'five-designs': {
    tag: 'OneFailure designs="one-server, lcr, scc, ccr, scr"',
    states: [
      ['failure="site-lost"', { ...setting('site-lost'), '.outcome-bar rect': 0 }],
      ['failure="database-disk"', setting('database-disk')],
      ['failure="mailbox-purged"', { ...setting('mailbox-purged'), ...drawings(5) }],
    ],
    printed: tableRows(11),
  },
  checkpoint: {
    tag: 'Checkpoint',
    states: [
      ['step="saved"', intactDraft('memory log')],
      ['step="written"', intactDraft('log file')],
      ['step="power"', intactDraft('log')],
      ['step="replay"', intactDraft('log file')],
      ['step="log-disk"', intactDraft('')],
    ],
    printed: { ...tableRows(5), '.figure-settings:visible': 0 },
  },
  'one-change': {
    tag: 'OneChange scenario="lcr"',
    states: [
      ['after="replay"', { ...draft('safe', 4), '[data-queue]': 0 }],
      ['after="close"', draft('lost', 1)],
      ['after="copy"', draft('unchecked', 2)],
      ['after="inspect" queues="shown"', { ...draft('safe', 2), '[data-queue]': 2 }],
      ['after="write" disk="log"', { '[role="status"]': { tone: 'failed' } }],
    ],
    printed: { ...tableRows(5), '.draft:visible': 4 },
  },
  'disk-failures': {
    tag: 'DiskFailures scenario="lcr"',
    states: [['step="activation"', verdicts('online failed')], ['step="failure"']],
    printed: { '.static-run:visible': 1 },
  },
  redelivery: {
    tag: 'Redelivery scenario="lcr"',
    states: [
      ['step="failure"', { ...verdicts('failed failed'), '[data-place="dumpster"]:visible': 1 }],
      ['step="before"', verdicts('pending pending')],
      ['step="activation"', verdicts('online failed')],
    ],
    printed: drawings(2),
  },
  dumpster: {
    tag: 'Dumpster scenario="lcr"',
    states: [
      ['suspended="1h"', { '.dumpster-mail:visible': 1 }],
      ['suspended="5m"', { 'path[data-tone="failed"][d=""]': 1 }],
      ['suspended="8h"', { 'path[data-tone="failed"]:visible': 1, '[role="status"]': /7,437/ }],
    ],
    printed: tableRows(4),
  },
  damage: {
    tag: 'Damage scenario="lcr"',
    states: [
      ['moment="accident"', { ...verdicts('failed failed'), '[data-damaged="true"]:visible': 2 }],
      ['moment="before"', verdicts('online online')],
      ['moment="replay"', verdicts('online failed')],
    ],
    printed: drawings(2),
  },
  heartbeats: {
    tag: 'Heartbeats',
    states: [
      ['threshold="2"', { ...setting('2'), ...verdicts('pending failed') }],
      ['threshold="10"', { ...setting('10'), ...verdicts('pending online') }],
    ],
    printed: tableRows(3),
  },
  takeover: {
    tag: 'Takeover',
    minPhoneWidth: 390,
    states: [
      ['rule="wait"', writers('0 1')],
      ['rule="take-over"', writers('1 2')],
      ['rule="quorum-disk"', writers('1 1')],
    ],
    printed: tableRows(3),
  },
  'takeover-by-vote': {
    tag: 'Takeover rule="two-votes"',
    states: [
      ['rule="two-votes"', votes(4, 0)],
      ['rule="no-votes"', votes(0, 3)],
      ['rule="three-votes"', votes(6, 2)],
    ],
    printed: tableRows(3),
  },
  'mount-dial': {
    tag: 'MountDial',
    states: [['dial="0"'], ['dial="force"', { '.case-verdict[data-tone="pending"]': 1 }]],
    printed: tableRows(4),
  },
  divergence: {
    tag: 'Divergence',
    states: [
      ['lost="3"'],
      ['lost="1" logs="compared"', { '.case-verdict': 1 }],
      ['lost="3" logs="replaced"', { '[data-logs="discarded"]': 1 }],
      ['lost="13"', { '.case-verdict[data-tone="failed"]': 2 }],
    ],
    printed: tableRows(13),
  },
  'replay-lag': {
    tag: 'ReplayLag',
    minPhoneWidth: 390,
    states: [
      ['lag="24h"', { '.case-verdict': 2 }],
      ['lag="0s"', { '.case-verdict[data-tone="failed"]': 1 }],
      ['lag="0s" deletion="hidden"', { '.case-verdict': 1, '[data-tone="failed"]': 0 }],
    ],
    printed: tableRows(9),
  },
  'slow-link': {
    tag: 'SlowLink',
    states: [['time="09:00"'], ['time="18:00"', { '.case-verdict[data-tone="failed"]': 1 }]],
    printed: tableRows(12),
  },
  contest: {
    tag: 'Sequence scenario="arbitration" question="Which node keeps the quorum disk?"',
    cue: 'Show',
    states: [
      ['', { '[data-outcome]': { outcome: 'kept taken' } }],
      ['run="partition" at="11s"', { '.large-lock': { lock: 'open open' } }],
      ['run="partition" at="14s"', { '.large-lock': { lock: 'owner open' } }],
      [
        'run="power-failure" at="20s"',
        {
          '.large-lock': { lock: 'owner challenger' },
          '[data-outcome]': { current: 'false true' },
        },
      ],
    ],
    text: `You can <Do action="power-off NODE1" run="power-failure" at="20s">power off NODE1</Do>.

<Show run="partition" at="11s" />
You can also shorten the wait: <Parameter of="arbitrationReserveDelay" choices="1s" />.`,
    printed: { ...drawings(1), '.static-run [data-outcome]': { outcome: 'kept taken' } },
  },
  sequence: {
    tag: 'Sequence scenario="scc-split" question="Which node keeps the quorum disk?"',
    cue: 'Show',
    states: [
      [''],
      [
        'run="cut-the-heartbeat" at="11s"',
        {
          '[data-lane="Disk Q"] [data-reached="true"] >> nth=-1': { tone: 'offline' },
          '[data-request="quorum-reserve-refused"]': { reached: 'false' },
        },
      ],
      [
        'run="cut-the-heartbeat" at="18.8s"',
        {
          '[data-lane="Disk Q"] [data-reached="true"] >> nth=-1': /NODE1/,
          '[data-request="quorum-reserve-refused"]': { reached: 'true' },
        },
      ],
    ],
    printed: { '.static-run:has(.cluster-diagram):visible': 2 },
  },
  dependencies: {
    tag: 'Dependencies scenario="resource-failures"',
    cue: 'Show',
    states: [[''], ['run="failover" at="22s"'], ['run="store-crash"']],
    text: 'You can <Do action="crash information-store">crash Exchange</Do>.',
    printed: { '.cluster-diagram:visible': 1 },
  },
  freeze: {
    tag: 'Freeze scenario="ag-three-replicas"',
    cue: 'Show',
    states: [
      [''],
      ['run="freeze-15" at="9s"', { '.timeout-bar:visible': 4 }],
      [
        'run="freeze-25" at="end" focus="error log"',
        { '.log-lines:visible': 1, '.freeze-axis:visible': 0 },
      ],
    ],
    printed: { 'th:text("Freeze duration"):visible': 1 },
  },
  votes: {
    tag: 'Votes servers="2" witness="second" controls="simple"',
    cue: 'Vote',
    states: [
      ['servers="2" witness="second" does="cut-the-link"'],
      ['servers="4" witness="second" does="cut-and-force-the-first-site"'],
    ],
    printed: { '.static-run .heading:visible': 1, '[data-widget]:visible': 0 },
  },
  'quorum-simulator': {
    tag: 'Votes servers="4" witness="second"',
    smallestStage: { width: 1366, height: 680 },
    canGrow: true,
    leftToJourney:
      '.cluster-diagram *, [aria-label="Node action"] *, [aria-label="Number of nodes"]',
    printed: { '.static-run table:visible': 1 },
  },
  keepalived: splitBrain('keepalived', 'does="freeze"'),
  pacemaker: splitBrain('pacemaker', 'does="cut" setting="none"'),
  patroni: splitBrain('patroni', 'does="stop-etcd"'),
  sentinel: splitBrain('sentinel', 'does="cut" until="mended"'),
  walkthrough: {
    tag: 'Walkthrough stages="lcr" stage="simple-empty" title="Seeding" says="No copy yet."',
    cue: 'Step says="The copy changes." still="true"',
    states: [
      ['stage="simple-empty"', seeding('offline', 0)],
      ['stage="simple-seeding"', seeding('pending', 1)],
      ['stage="simple-behind"', seeding('pending', 0)],
    ],
    printed: { '.walkthrough:visible': 0 },
  },
  'set-up': {
    tag: 'SetUp scenario="set-up"',
    canGrow: true,
    leftToJourney: 'input',
    printed: { '.set-up-fallback:visible': 1, '.static-run:visible': 1 },
  },
  'exercise-loose-cable': {
    tag: 'Exercise name="loose-cable"',
    canGrow: true,
    leftToJourney: ':not([data-step="copy"], [data-step="activate"])',
    printed: { '.worked-example:visible': 1 },
  },
};

/** The figures that stay in the text and need no script. They share one page. */
export const STATIC_FIGURES: readonly string[] = [
  'BackupIllustration',
  'Choices',
  'Designs',
  'ExchangeDesigns focus="lcr"',
  'HandoffBars',
  'HandoffBars design="ccr"',
  'SplitBrainIllustration',
  'Trials',
  'YearsQuiz scenario="scc-two-nodes" question="What is the average downtime per year?"',
];
