import { expect } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { actionsOfScriptedRun, planOf } from '#model';
import { keyMomentsOf, narrateRun, type KeyMoment, type NarratedRun } from '#presentation';
import { expectWellFormedText } from './expect-text.ts';

/** Narrates a scripted run, given its ID, or a list of timed actions. */
export function runOf(scenario: string, ...script: readonly string[]): NarratedRun {
  const plan = planOf(loadBuiltInScenario(scenario));
  const scripted = plan.scenario.tries.find(({ id }) => id === script[0]) ?? { do: script };
  return narrateRun({ plan, actions: actionsOfScriptedRun(plan, scripted) });
}

export const momentsOf = (
  run: NarratedRun,
  from = run.firstActionAt ?? 0,
  setUpUntil?: number,
): readonly KeyMoment[] => keyMomentsOf(run, { from, until: run.end, setUpUntil });

export const kindsOf = (run: NarratedRun, moments: readonly KeyMoment[] = momentsOf(run)): string =>
  moments.map(({ id }) => run.execution.occurrences[id]?.kind).join(' ');

export function expectShortHeadline(headline: string): void {
  expectWellFormedText(headline);
  expect(headline.split(' ').length, headline).toBeLessThanOrEqual(
    headline.startsWith('Set-up:') ? 12 : 10,
  );
  expect(headline).not.toMatch(/\byou\b|\.$|SCSI|System Attendant/i);
}
