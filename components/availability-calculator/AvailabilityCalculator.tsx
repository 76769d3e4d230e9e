import type { VNode } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import {
  INDEPENDENT_FAILURES_NOTE,
  DEFAULT_COMPONENT_VALUES,
  DEFAULT_INPUT,
  fieldError,
  formatCalculatorInput,
  parseCalculatorInput,
  RELIABILITY_FIELDS,
  MAX_COMPONENTS,
  calculateResult,
} from '#widgets/availability-calculator/index.ts';
import type {
  ComponentArrangement,
  ComponentFormValues,
  CalculatorInput,
  ResultLine,
  CalculatorResult,
} from '#widgets/availability-calculator/index.ts';
import { useShareLink } from '../widget-controls/use-share-link.tsx';
import { WidgetControls } from '../widget-controls/WidgetControls.tsx';

/** The name of the widget in share links. */
const ID = 'calculator';

const ARRANGEMENTS: readonly (readonly [ComponentArrangement, string])[] = [
  ['series', 'In series (all must work)'],
  ['parallel', 'In parallel (at least one must work)'],
];

function readForm(form: HTMLFormElement): CalculatorInput {
  const data = new FormData(form);
  const [mtbfs, mttrs] = [data.getAll('mtbf') as string[], data.getAll('mttr') as string[]];
  return {
    arrangement: data.get('arrangement') === 'parallel' ? 'parallel' : 'series',
    entries: mtbfs.map((mtbf, index) => ({ mtbf, mttr: mttrs[index] ?? '' })),
  };
}

function ArrangementField({ arrangement }: Pick<CalculatorInput, 'arrangement'>): VNode {
  return (
    <fieldset class="calculator-arrangement">
      <legend>How the components are arranged</legend>
      {ARRANGEMENTS.map(([value, label]) => (
        <label key={value}>
          <input type="radio" name="arrangement" value={value} checked={value === arrangement} />
          {label}
        </label>
      ))}
    </fieldset>
  );
}

interface ComponentFieldsProps {
  readonly name: string;
  readonly entry: ComponentFormValues;
  /** Removes this row from the calculator. Null if the calculator has only one row. */
  readonly remove: (() => void) | null;
}

function ComponentFields({ name, entry, remove }: ComponentFieldsProps): VNode {
  const id = useId();
  const fields = RELIABILITY_FIELDS.map((field) => ({ field, error: fieldError(entry, field) }));
  return (
    <fieldset class="calculator-component">
      <legend>{name}</legend>
      {fields.map(({ field, error }) => (
        <label key={field}>
          {`${field.toUpperCase()} (hours)`}
          <input
            type="text"
            inputMode="decimal"
            name={field}
            value={entry[field]}
            aria-invalid={error !== null}
            aria-describedby={error === null ? undefined : `${id}-${field}`}
          />
        </label>
      ))}
      {remove && (
        <button type="button" aria-label={`Remove ${name.toLowerCase()}`} onClick={remove}>
          Remove
        </button>
      )}
      {fields.map(
        ({ field, error }) =>
          error !== null && (
            <p key={`${field}-error`} id={`${id}-${field}`} class="calculator-error">
              {error}
            </p>
          ),
      )}
    </fieldset>
  );
}

function ResultList({
  lines,
  className,
}: {
  readonly lines: readonly ResultLine[];
  readonly className: string;
}): VNode {
  return (
    <dl class={className}>
      {lines.map(({ label, text }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{text}</dd>
        </div>
      ))}
    </dl>
  );
}

function Output({ result }: { readonly result: CalculatorResult | null }): VNode {
  return (
    <div class="calculator-output">
      <div role="status">
        {result ? (
          <ResultList className="calculator-totals" lines={result.totals} />
        ) : (
          <p class="calculator-error">To see the result, correct the invalid values.</p>
        )}
      </div>
      {result && <ResultList className="calculator-steps" lines={result.steps} />}
      <p>{INDEPENDENT_FAILURES_NOTE}</p>
    </div>
  );
}

/** Calculates availability, nines and downtime per year as the reader types. */
export function AvailabilityCalculator(): VNode {
  const [input, setInput] = useState(DEFAULT_INPUT);
  const form = useRef<HTMLFormElement>(null);
  const focusTarget = useRef<number | null>(null);
  const { arrangement, entries } = input;
  const linkError = useShareLink(ID, parseCalculatorInput, setInput);

  const update = (): void => {
    if (form.current) setInput(readForm(form.current));
  };
  // Keeps anything that the reader typed before the script loaded.
  useLayoutEffect(update, []);
  // Adding or removing a row can remove the focused button, so the focus moves to a field.
  useLayoutEffect(() => {
    if (focusTarget.current === null) return;
    form.current?.querySelectorAll<HTMLElement>('[name=mtbf]')[focusTarget.current]?.focus();
    focusTarget.current = null;
  });
  const setEntries = (next: readonly ComponentFormValues[], focusIndex: number): void => {
    focusTarget.current = Math.min(focusIndex, next.length - 1);
    setInput({ arrangement, entries: next });
  };

  return (
    <section class="calculator" data-widget={ID} aria-label="Availability calculator">
      <form ref={form} autocomplete="off" onInput={update}>
        <ArrangementField arrangement={arrangement} />
        {entries.map((entry, index) => (
          <ComponentFields
            key={index}
            name={`Component ${index + 1}`}
            entry={entry}
            remove={
              entries.length > 1 ? () => setEntries(entries.toSpliced(index, 1), index) : null
            }
          />
        ))}
        {entries.length < MAX_COMPONENTS ? (
          <button
            type="button"
            onClick={() => setEntries([...entries, DEFAULT_COMPONENT_VALUES], entries.length)}
          >
            Add a component
          </button>
        ) : (
          <p>The calculator supports up to {MAX_COMPONENTS} components.</p>
        )}
      </form>
      <Output result={calculateResult(input)} />
      {linkError}
      <WidgetControls
        reset={() => setInput(DEFAULT_INPUT)}
        link={() => `#${ID}=${formatCalculatorInput(input)}`}
      />
    </section>
  );
}
