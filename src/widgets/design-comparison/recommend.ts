import { DESIGN_IDS, DESIGNS, INFRASTRUCTURE_LEVELS } from './designs.ts';
import type { RequirementAnswers, QuestionId } from './questions.ts';
import { suggestRelaxedRequirements } from './relax-requirements.ts';
import {
  EQUIPMENT_FAULTS,
  FAULT_IDS,
  RECOVERY_CATEGORIES,
  SERVER_FAULTS,
  type RecoveryType,
  type DesignId,
  type FaultId,
  type DataLossLevel,
  type FaultResult,
  type ComparisonTable,
} from './types.ts';

/** A design, optionally combined with standby continuous replication (SCR). */
export type DesignCandidate = readonly [DesignId] | readonly [DesignId, 'scr'];

/** The reason that a design fails a requirement, and the table row that shows it, if any. */
interface ExclusionReason {
  readonly question: QuestionId;
  readonly text: string;
  readonly fault?: FaultId;
}

const RECOVERY_ORDER: readonly RecoveryType[] = ['automatic', 'manual', 'repair', 'never'];
const DATA_LOSS_ORDER: readonly DataLossLevel[] = ['nothing', 'newest', 'backup'];

const RECOVERY_DESCRIPTIONS: Readonly<Record<RecoveryType, string>> = {
  automatic: 'the service recovers automatically',
  manual: 'recovery needs an administrator',
  repair: 'the service stays down until the fault is repaired',
  never: 'the service does not recover',
};

const DATA_LOSS_DESCRIPTIONS: Readonly<Record<DataLossLevel, string>> = {
  nothing: 'no data is lost',
  newest: 'the most recent changes may be lost',
  backup: 'everything since the last surviving backup may be lost',
};

/** Each fault as a clause that follows the word “If”. */
export const FAULT_CONDITIONS: Readonly<Record<FaultId, string>> = {
  'server-without-power': 'a server loses power',
  'server-hangs': 'a server hangs',
  'store-crashes': 'the Information Store crashes',
  'network-cable': 'a network cable fails',
  'storage-cable': 'a storage cable fails',
  'database-disk': 'the database disk fails',
  'both-disks': 'both the database disk and the log disk fail',
  'array-away': 'the disk array goes offline',
  'damaged-page': 'a database page is corrupted',
  'site-lost': 'the whole site is lost',
  'mailbox-purged': 'a mailbox is permanently deleted',
};

/** Returns how a design handles a fault. With a standby server, the better recovery is used. */
function resultOf(
  table: ComparisonTable<FaultResult>,
  candidate: DesignCandidate,
  fault: FaultId,
): FaultResult {
  const results = candidate.map((design) => table[design][fault]);
  return results.reduce((best, other) =>
    RECOVERY_ORDER.indexOf(other.recovery) < RECOVERY_ORDER.indexOf(best.recovery) ? other : best,
  );
}

type RequirementCheck = (
  answers: RequirementAnswers,
  resultFor: (fault: FaultId) => FaultResult,
) => Omit<ExclusionReason, 'question'> | null;

/** Describes the first fault whose result fails the requirement, or returns null. */
function firstFailing(
  faults: readonly FaultId[],
  resultFor: (fault: FaultId) => FaultResult,
  fails: (result: FaultResult) => boolean,
  describeResult: (result: FaultResult) => string,
): Omit<ExclusionReason, 'question'> | null {
  const fault = faults.find((candidate) => fails(resultFor(candidate)));
  return fault === undefined
    ? null
    : { fault, text: `If ${FAULT_CONDITIONS[fault]}, ${describeResult(resultFor(fault))}` };
}

function faultsNeedingAutomaticRecovery({ alone }: RequirementAnswers): readonly FaultId[] {
  if (alone === undefined || alone === 'nothing') return [];
  return alone === 'server' ? SERVER_FAULTS : EQUIPMENT_FAULTS;
}

const checkAutomaticRecovery: RequirementCheck = (answers, resultFor) =>
  firstFailing(
    faultsNeedingAutomaticRecovery(answers),
    resultFor,
    ({ recovery }) => recovery !== 'automatic',
    ({ recovery }) => RECOVERY_DESCRIPTIONS[recovery],
  );

const checkDataLoss: RequirementCheck = ({ lost, site }, resultFor) => {
  if (lost === undefined) return null;
  const maxLossIndex = DATA_LOSS_ORDER.indexOf(lost);
  const faults = site === 'yes' ? [...EQUIPMENT_FAULTS, 'site-lost' as const] : EQUIPMENT_FAULTS;
  return firstFailing(
    faults,
    resultFor,
    (result) => DATA_LOSS_ORDER.indexOf(result.lossLevel) > maxLossIndex,
    (result) => DATA_LOSS_DESCRIPTIONS[result.lossLevel],
  );
};

const checkSiteResilience: RequirementCheck = ({ site }, resultFor) =>
  site === 'yes'
    ? firstFailing(
        ['site-lost'],
        resultFor,
        ({ recovery }) => recovery === 'never',
        ({ recovery }) => RECOVERY_DESCRIPTIONS[recovery],
      )
    : null;

/** Returns the first reason to exclude a candidate, or null if it meets all requirements. */
function exclusionReasonFor(
  candidate: DesignCandidate,
  answers: RequirementAnswers,
  table: ComparisonTable<FaultResult>,
): ExclusionReason | null {
  const designs = candidate.map((id) => DESIGNS[id]);
  if (answers.storage === 'no' && designs.some(({ sharesStorage }) => sharesStorage))
    return { question: 'storage', text: 'Shared storage is required' };
  if (
    answers.cluster === 'no' &&
    designs.some(({ infrastructure }) => infrastructure === 'a cluster')
  )
    return {
      question: 'cluster',
      text: 'An administrator with Windows clustering experience is required',
    };
  const resultFor = (fault: FaultId): FaultResult => resultOf(table, candidate, fault);
  const checks = {
    alone: checkAutomaticRecovery,
    lost: checkDataLoss,
    site: checkSiteResilience,
  } as const;
  for (const question of ['alone', 'lost', 'site'] as const) {
    const reason = checks[question](answers, resultFor);
    if (reason) return { question, ...reason };
  }
  return null;
}

/** The candidate designs grouped by required infrastructure, simplest first. */
const CANDIDATES_BY_COMPLEXITY: readonly (readonly DesignCandidate[])[] = [
  ...INFRASTRUCTURE_LEVELS.map((level) =>
    DESIGN_IDS.filter((id) => DESIGNS[id].infrastructure === level).map((id) => [id] as const),
  ),
  DESIGN_IDS.filter((id) => DESIGNS[id].canHaveStandby).map((id) => [id, 'scr'] as const),
];

/** The candidates that meet all requirements. */
interface MatchingDesigns {
  /** The simplest candidates (several if they are equally simple). Empty if none matches. */
  readonly simplest: readonly DesignCandidate[];
  readonly others: readonly DesignCandidate[];
}

/** A fault that shows why one candidate comes closer to the requirements than another. */
export interface ClosestDesign {
  readonly candidate: DesignCandidate;
  readonly rival: DesignCandidate;
  readonly fault: FaultId;
  readonly result: FaultResult;
  readonly rivalResult: FaultResult;
}

interface Relaxation extends MatchingDesigns {
  readonly changes: RequirementAnswers;
  readonly closest: ClosestDesign | null;
}

/** A candidate that loses no data when a server fails, and the fault in which it does lose data. */
interface Compromise {
  readonly candidate: DesignCandidate;
  readonly exception: ExclusionReason;
}

export interface Recommendation extends MatchingDesigns {
  /** For each design that fails the requirements, the reason why. */
  readonly exclusionReasons: Readonly<Partial<Record<DesignId, ExclusionReason>>>;
  /** If no design matches, the smallest changes to the answers, with the designs that then match. */
  readonly relaxations: readonly Relaxation[];
  readonly compromise: Compromise | null;
}

/** True if a candidate meets the requirements only with its nodes at different sites. */
export const isStretched = (
  [design, standby]: DesignCandidate,
  { site }: RequirementAnswers,
): boolean => site === 'yes' && !standby && DESIGNS[design].siteAdvice !== undefined;

function matchingDesignsFor(
  answers: RequirementAnswers,
  table: ComparisonTable<FaultResult>,
): MatchingDesigns {
  const fits = (candidate: DesignCandidate): boolean =>
    exclusionReasonFor(candidate, answers, table) === null;
  // Offer a design with a standby server only if each would fail the requirements alone.
  const isNeeded = (candidate: DesignCandidate): boolean =>
    candidate.length === 1 || !candidate.some((design) => fits([design]));
  const withStandbyOption = (candidate: DesignCandidate): readonly DesignCandidate[] =>
    isStretched(candidate, answers) ? [candidate, [candidate[0], 'scr']] : [candidate];
  const [simplest = [], ...others] = CANDIDATES_BY_COMPLEXITY.map((candidates) =>
    candidates.filter(isNeeded).flatMap(withStandbyOption).filter(fits),
  ).filter((candidates) => candidates.length > 0);
  return { simplest, others: others.flat() };
}

/** Finds the candidate that waits for a repair after the fewest of the faults. Null for a tie. */
function closestOf(
  candidates: readonly DesignCandidate[],
  faults: readonly FaultId[],
  table: ComparisonTable<FaultResult>,
): ClosestDesign | null {
  const repairsOf = (design: DesignCandidate): readonly FaultId[] =>
    faults.filter(
      (fault) => RECOVERY_CATEGORIES[resultOf(table, design, fault).recovery] === 'needs-repair',
    );
  const [candidate, rival] = candidates.toSorted(
    (a, b) => repairsOf(a).length - repairsOf(b).length,
  );
  if (!candidate || !rival || repairsOf(candidate).length === repairsOf(rival).length) return null;
  const fault = repairsOf(rival).find((rivalFault) => !repairsOf(candidate).includes(rivalFault));
  if (fault === undefined) return null;
  return {
    candidate,
    rival,
    fault,
    result: resultOf(table, candidate, fault),
    rivalResult: resultOf(table, rival, fault),
  };
}

/** A reader who asks for failover and no data loss may have only server failures in mind. */
function compromiseFor(
  answers: RequirementAnswers,
  table: ComparisonTable<FaultResult>,
): Compromise | null {
  if (answers.alone !== 'server' || answers.lost !== 'nothing') return null;
  const { simplest, others } = matchingDesignsFor({ ...answers, lost: 'backup' }, table);
  const candidate = [...simplest, ...others].find((design) =>
    SERVER_FAULTS.every((fault) => resultOf(table, design, fault).lossLevel === 'nothing'),
  );
  const exception = candidate && exclusionReasonFor(candidate, answers, table);
  return exception ? { candidate, exception } : null;
}

/** Returns the designs that meet the requirements, and why the others do not. */
export function recommendDesigns(
  answers: RequirementAnswers,
  table: ComparisonTable<FaultResult>,
): Recommendation {
  const matches = matchingDesignsFor(answers, table);
  const exclusions = DESIGN_IDS.flatMap((design) => {
    const reason = exclusionReasonFor([design], answers, table);
    return reason ? [[design, reason] as const] : [];
  });
  const isSatisfiable = (relaxed: RequirementAnswers): boolean =>
    matchingDesignsFor(relaxed, table).simplest.length > 0;
  const relaxations =
    matches.simplest.length > 0 ? [] : suggestRelaxedRequirements(answers, isSatisfiable);
  const relaxedMatches = relaxations.map((changes) => {
    const relaxed = matchingDesignsFor({ ...answers, ...changes }, table);
    const closest = closestOf(relaxed.simplest, faultsNeedingAutomaticRecovery(answers), table);
    return { changes, ...relaxed, closest };
  });
  return {
    ...matches,
    exclusionReasons: Object.fromEntries(exclusions),
    relaxations: relaxedMatches,
    compromise: compromiseFor(answers, table),
  };
}

/** Returns the designs that the reader is offered when none meets all the requirements. */
export const closestDesignsOf = ({
  relaxations,
  compromise,
}: Recommendation): readonly DesignId[] => [
  ...(compromise?.candidate ?? []),
  ...relaxations.flatMap(({ closest, simplest }) => closest?.candidate ?? simplest.flat()),
];

/** Returns the row of the table that best explains a recommendation, if a row decides it. */
export function decidingFaultOf(
  { simplest, exclusionReasons, relaxations, compromise }: Recommendation,
  { site }: RequirementAnswers,
): FaultId | undefined {
  if (site === 'yes' && simplest.length > 0) return 'site-lost';
  const faults = Object.values(exclusionReasons).map(({ fault }) => fault);
  // The first rows rule out the simplest designs, so the last row decides between the others.
  return (
    compromise?.exception.fault ??
    relaxations[0]?.closest?.fault ??
    FAULT_IDS.findLast((fault) => faults.includes(fault))
  );
}
