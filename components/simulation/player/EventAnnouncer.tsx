import { useEffect, useRef, useState } from 'preact/hooks';
import type { VNode } from 'preact';
import { describeElapsedTime, describeRecovery } from '#presentation';
import type { SimulationStore } from '#stores';
import { pendingRecoveryOf } from './current-run-queries.ts';
import { quizResultOnDisplay, spokenQuizResult } from './quiz-result.ts';

/** The minimum time between announcements, so that a screen reader can keep up. */
const MIN_ANNOUNCEMENT_GAP_MS = 2_000;

function describeMoment(simulation: SimulationStore): string {
  const { refusal, frame, narratedRun } = simulation.$view.get();
  const { moment } = frame;
  const result = quizResultOnDisplay(simulation);
  if (result) return spokenQuizResult(result);
  if (refusal || !moment) return refusal;
  const headline = `${describeElapsedTime(moment.happened, narratedRun.firstActionAt ?? 0)}. ${moment.text}.`;
  return simulation.$playing.get() ? headline : `${headline} ${moment.why}`;
}

/** Returns the headline during playback. A pause adds the explanation and any action to take. */
export function announcementOf(simulation: SimulationStore): string {
  const recovery = !simulation.$playing.get() && pendingRecoveryOf(simulation.$view.get());
  return describeMoment(simulation) + (recovery ? ` ${describeRecovery(recovery)}` : '');
}

/** Announces each new text once to screen readers, through a polite live region. */
export function EventAnnouncer({ text }: { readonly text: string }): VNode {
  const [spoken, setSpoken] = useState('');
  const latest = useRef('');
  const timer = useRef(0);
  latest.current = text;
  useEffect(() => {
    if (timer.current !== 0 || text === spoken) return;
    const announce = (): void => {
      timer.current = 0;
      setSpoken(latest.current);
    };
    timer.current = window.setTimeout(announce, spoken === '' ? 100 : MIN_ANNOUNCEMENT_GAP_MS);
  }, [text, spoken]);
  useEffect(() => () => window.clearTimeout(timer.current), []);
  return (
    <p class="visually-hidden" role="status">
      {spoken}
    </p>
  );
}
