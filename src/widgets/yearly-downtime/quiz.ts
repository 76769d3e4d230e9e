import type { AvailabilityStats } from '#availability';
import { MINUTE, describeRoughly, type Milliseconds } from '#model';
import { withUnitsSpelledOut } from '#presentation';

const CHOICES = [
  { label: '5 minutes', downtimeMs: 5 * MINUTE },
  { label: '1 hour', downtimeMs: 60 * MINUTE },
  { label: '1 day', downtimeMs: 1_440 * MINUTE },
] as const;

/**
 * A quiz question about the average downtime per year. The correct answer comes from simulated
 * years.
 */
export interface Quiz {
  readonly answers: readonly {
    readonly label: string;
    readonly feedback: string;
    readonly isCorrect: boolean;
  }[];
  readonly explanation: string;
}

/** The choices differ by orders of magnitude, so the closest one is found by ratio. */
function closestTo(downtimeMs: Milliseconds): string {
  const distance = (choice: (typeof CHOICES)[number]): number =>
    Math.abs(Math.log(Math.max(1, downtimeMs) / choice.downtimeMs));
  return CHOICES.reduce((best, choice) => (distance(choice) < distance(best) ? choice : best))
    .label;
}

/** Builds the quiz. The correct answer is the choice closest to the simulated average. */
export function buildDowntimeQuiz({
  minutesAYear,
  medianMs,
}: Pick<AvailabilityStats, 'minutesAYear' | 'medianMs'>): Quiz {
  const averageMs = Math.round(minutesAYear * MINUTE);
  const correct = closestTo(averageMs);
  const typical = closestTo(medianMs);
  const feedbackFor = (label: string): string => {
    if (label === correct) return 'Correct.';
    return label === typical
      ? 'Incorrect. Your answer is close to the downtime in a typical year (the median), but the question asks for the average.'
      : 'Incorrect.';
  };
  const reason =
    averageMs > 2 * medianMs
      ? ' The average is higher because some years have very long outages.'
      : '';
  const average = withUnitsSpelledOut(describeRoughly(averageMs));
  const median = withUnitsSpelledOut(describeRoughly(medianMs));
  return {
    answers: CHOICES.map(({ label }) => ({
      label,
      feedback: feedbackFor(label),
      isCorrect: label === correct,
    })),
    explanation: `The closest of these answers is ${correct}. Over 1,000 simulated years, the average downtime is ${average} per year. In a typical year (the median), the downtime is ${median}.${reason}`,
  };
}
