import type { VNode } from 'preact';
import {
  INDEPENDENT_FAILURES_NOTE,
  calculateResult,
  type CalculatorInput,
} from '#widgets/availability-calculator/index.ts';

/** The calculation, step by step. */
export function Calculation({ input }: { readonly input: CalculatorInput }): VNode {
  return (
    <div class="calculator-working">
      <dl class="calculator-steps">
        {calculateResult(input)?.steps.map(({ label, text }, index) => (
          <div key={index}>
            <dt>{label}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      <p>{INDEPENDENT_FAILURES_NOTE}</p>
    </div>
  );
}
