import { useLayoutEffect, useState } from 'preact/hooks';
import type { WalkthroughState } from '#widgets/stages.ts';
import { stageOf } from '#widgets/walkthrough/index.ts';
import type { WalkthroughSource, WalkthroughStep } from '#widgets/walkthrough/index.ts';
import { REPLAY_MS } from '../../article/stage/stage-rules.ts';
import { prefersReducedMotion } from '../../shared/browser/reduced-motion.ts';
import { useFigure } from '../../shared/controls/use-figure.ts';

/** The longest time that the states between a command and its result take together. */
const EFFECT_MS = 1_800;

interface StepView {
  readonly state: WalkthroughState;
  readonly phase: 'before' | 'during' | 'after';
  readonly sentence: string;
  /** The view that replaces this one, and the delay in milliseconds. */
  readonly next?: readonly [StepView, number];
}

function viewOf(source: WalkthroughSource, step: WalkthroughStep, simulates = false): StepView {
  const stage = stageOf(source, step);
  let view: StepView = { state: stage, phase: 'after', sentence: step.says };
  const [before, ...between] = (simulates && stage.leadUp?.()) || [];
  if (!before) return view;
  const delay = Math.min(REPLAY_MS, EFFECT_MS / between.length);
  for (const state of prefersReducedMotion() ? [] : between.toReversed())
    view = { state, phase: 'during', sentence: 'The command takes effect…', next: [view, delay] };
  return {
    state: before,
    phase: 'before',
    sentence: 'Before the command',
    next: [view, REPLAY_MS],
  };
}

/** Follows the step at the reading line, and plays the effect of a command on request. */
export function useStep(id: string, source: WalkthroughSource, initial: WalkthroughStep): StepView {
  const [view, setView] = useState(() => viewOf(source, initial));
  const parse = (name: string | null): WalkthroughStep =>
    name === null ? initial : (JSON.parse(name) as WalkthroughStep);
  useFigure(id, {
    show: (name) => setView(viewOf(source, parse(name))),
    act: (name) => setView(viewOf(source, parse(name), true)),
  });
  useLayoutEffect(() => {
    const [next, delay] = view.next ?? [];
    const timer = next && window.setTimeout(() => setView(next), delay);
    return () => window.clearTimeout(timer);
  }, [view]);
  return view;
}
