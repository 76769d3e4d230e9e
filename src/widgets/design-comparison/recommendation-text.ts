import { describeList } from '#helpers';
import {
  FAULT_CONDITIONS,
  isStretched,
  type ClosestDesign,
  type DesignCandidate,
  type Recommendation,
} from './recommend.ts';
import { DESIGNS } from './designs.ts';
import type { DesignId } from './types.ts';
import {
  getSelectedAnswer,
  QUESTION_IDS,
  type RequirementOption,
  type RequirementAnswers,
} from './questions.ts';

/** Returns a name such as `SCC with SCR` or `stretched CCR`. */
function candidateName(candidate: DesignCandidate, answers: RequirementAnswers): string {
  const [design, standby] = candidate;
  const { name } = DESIGNS[design];
  if (standby) return `${name} with SCR`;
  return isStretched(candidate, answers) ? `stretched ${name}` : name;
}

/** Lists design names for use mid-sentence, with "a single server" in place of "One server". */
export function formatDesignNameList(
  candidates: readonly DesignCandidate[],
  answers: RequirementAnswers = {},
): string {
  const names = candidates.map((candidate) => candidateName(candidate, answers));
  return describeList(names, 'or').replace(DESIGNS['one-server'].name, 'a single server');
}

const describeRecovery = (candidate: DesignCandidate): string =>
  candidate.map((design) => DESIGNS[design].recovery).join(' ');

/** Explains why the designs are recommended and, if there are several, how to choose one. */
function describeReason({ simplest, others }: Recommendation, answers: RequirementAnswers): string {
  const [first] = simplest;
  if (first && simplest.length === 1)
    return `This is the ${others.length === 0 ? 'only' : 'simplest'} design that meets your requirements. ${describeRecovery(first)}`;
  const advantages = simplest.flatMap((candidate) => {
    const { advantage } = DESIGNS[candidate[0]];
    return advantage ? `Choose ${candidateName(candidate, answers)} ${advantage}.` : [];
  });
  const stretched = simplest.find((candidate) => isStretched(candidate, answers));
  return [
    `${simplest.length === 2 ? 'Both' : 'All these'} designs meet your requirements.`,
    ...(stretched ? [DESIGNS[stretched[0]].siteAdvice] : advantages),
  ].join(' ');
}

function describeClosest(
  { candidate, rival, fault, result, rivalResult }: ClosestDesign,
  answers: RequirementAnswers,
): string {
  return `${formatDesignNameList([candidate], answers)} is closest. Its downtime is ${result.text} when ${FAULT_CONDITIONS[fault]}, against ${rivalResult.text} for ${formatDesignNameList([rival], answers)}`;
}

/** Says which requirements to relax, and which designs would then match. */
function describeRelaxations({ relaxations }: Recommendation, answers: RequirementAnswers): string {
  const options = relaxations.map(({ changes, simplest, closest }) => {
    const concessions = QUESTION_IDS.flatMap(
      (question) => getSelectedAnswer(question, changes)?.concession ?? [],
    );
    const relaxed = { ...answers, ...changes };
    const advice = closest
      ? describeClosest(closest, relaxed)
      : `you can use ${formatDesignNameList(simplest, relaxed)}`;
    return `If you ${describeList(concessions)}, ${advice}.`;
  });
  return options.join(' ');
}

function describeCompromise({ compromise }: Recommendation, answers: RequirementAnswers): string {
  return compromise
    ? `No design gives both automatic failover and no data loss in every case. With shared storage, ${candidateName(compromise.candidate, answers)} is a compromise: a server failure loses nothing. ${compromise.exception.text}. `
    : '';
}

export interface RecommendationText {
  readonly headline: string;
  /** The reason for the recommendation, or the requirements to relax if no design matches. */
  readonly explanation: string;
  /** A sentence about more complex designs that also match. Empty if there are none. */
  readonly alternatives: string;
}

/** Describes a recommendation as a headline, a reason and any alternatives. */
export function describeRecommendation(
  recommendation: Recommendation,
  answers: RequirementAnswers,
): RecommendationText {
  const { simplest, others } = recommendation;
  if (Object.keys(answers).length === 0)
    return {
      headline: 'No requirements selected',
      explanation: 'Answer any question to get a recommendation.',
      alternatives: '',
    };
  if (simplest.length === 0)
    return {
      headline: 'No Exchange 2007 design meets all your requirements',
      explanation:
        describeCompromise(recommendation, answers) + describeRelaxations(recommendation, answers),
      alternatives: '',
    };
  return {
    headline: `Recommended: ${formatDesignNameList(simplest, answers)}`,
    explanation: describeReason(recommendation, answers),
    alternatives:
      others.length === 0
        ? ''
        : `You could also use ${formatDesignNameList(others, answers)}, which ${others.length > 1 ? 'are' : 'is'} more complex.`,
  };
}

/** Returns modern products that meet the requirements, if no design in the table does. */
export function findModernAlternatives(
  { simplest }: Recommendation,
  answers: RequirementAnswers,
): readonly NonNullable<RequirementOption['modernAlternative']>[] {
  if (simplest.length > 0) return [];
  return QUESTION_IDS.flatMap(
    (question) => getSelectedAnswer(question, answers)?.modernAlternative ?? [],
  );
}

/** Explains why a design fails the requirements. Empty if it meets them. */
export function describeExclusion(
  { exclusionReasons, simplest, others, compromise }: Recommendation,
  design: DesignId,
): string {
  const reason = exclusionReasons[design];
  if (compromise?.candidate[0] === design) return `${compromise.exception.text}.`;
  const isInMatchingPair = [...simplest, ...others].flat().includes(design);
  return reason
    ? `${reason.text}. ${isInMatchingPair ? 'To meet your requirements, combine this design with another one' : 'This design therefore does not meet your requirements'}.`
    : '';
}
