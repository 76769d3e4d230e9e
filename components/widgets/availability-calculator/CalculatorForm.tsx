import type { VNode } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import {
  MAX_COMPONENTS,
  addComponent,
  changeField,
  changeUnit,
  componentNameOf,
  fieldError,
  fieldsOf,
  removeComponent,
  toggleSpare,
  unitOf,
  type CalculatorInput,
  type ComponentArrangement,
  type ComponentFormValues,
  type ReliabilityField,
  type ReliabilityUnit,
} from '#widgets/availability-calculator/index.ts';

const ARRANGEMENTS: readonly (readonly [ComponentArrangement, string])[] = [
  ['series', 'In series (all must work)'],
  ['parallel', 'In parallel (at least one must work)'],
];

const UNITS: readonly (readonly [ReliabilityUnit, string])[] = [
  ['hours', 'MTBF and MTTR'],
  ['percent', 'Availability in %'],
];

const FIELD_LABELS: Readonly<Record<ReliabilityField, string>> = {
  mtbf: 'MTBF (hours)',
  mttr: 'MTTR (hours)',
  percent: 'Availability (%)',
};

interface ChoiceProps<Value> {
  readonly legend: string;
  readonly options: readonly (readonly [Value, string])[];
  readonly selected: Value;
  readonly onSelect: (value: Value) => void;
}

function Choice<Value extends string>({
  legend,
  options,
  selected,
  onSelect,
}: ChoiceProps<Value>): VNode {
  const name = useId();
  return (
    <fieldset>
      <legend>{legend}</legend>
      {options.map(([value, label]) => (
        <label key={value} class="calculator-option">
          <input
            type="radio"
            name={name}
            checked={value === selected}
            onInput={() => onSelect(value)}
          />
          {label}
        </label>
      ))}
    </fieldset>
  );
}

interface ComponentFieldsProps {
  readonly name: string;
  readonly entry: ComponentFormValues;
  readonly change: (field: ReliabilityField, text: string) => void;
  readonly onSpare: () => void;
  /** Removes this row from the calculator. Null if the calculator has only one row. */
  readonly remove: (() => void) | null;
}

function ComponentFields({ name, entry, change, onSpare, remove }: ComponentFieldsProps): VNode {
  const id = useId();
  const fields = fieldsOf(entry).map((field) => ({ field, error: fieldError(entry, field) }));
  return (
    <fieldset class="calculator-component">
      <legend>{name}</legend>
      {fields.map(({ field, error }) => (
        <label key={field} class="calculator-field">
          {FIELD_LABELS[field]}
          <input
            type="text"
            class="form-control"
            inputMode="decimal"
            name={field}
            value={entry[field] ?? ''}
            onInput={({ currentTarget }) => change(field, currentTarget.value)}
            aria-invalid={error !== null}
            aria-describedby={error === null ? undefined : `${id}-${field}`}
          />
        </label>
      ))}
      <label class="calculator-option">
        <input type="checkbox" checked={entry.hasSpare === true} onInput={onSpare} />
        Has a spare
      </label>
      {remove && (
        <button type="button" class="button" onClick={remove}>
          Remove <span class="visually-hidden">{name.toLowerCase()}</span>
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

interface CalculatorFormProps {
  readonly input: CalculatorInput;
  readonly onChange: (input: CalculatorInput) => void;
}

/** The fields for the arrangement, and for the values and spare of each component. */
export function CalculatorForm({ input, onChange }: CalculatorFormProps): VNode {
  const { arrangement, entries } = input;
  const form = useRef<HTMLFormElement>(null);
  const focusTarget = useRef<number | null>(null);
  // Adding or removing a row can remove the focused button, so the focus moves to a field.
  useLayoutEffect(() => {
    if (focusTarget.current === null) return;
    form.current
      ?.querySelectorAll('.calculator-component')
      [focusTarget.current]?.querySelector('input')
      ?.focus();
    focusTarget.current = null;
  });
  const changeRows = (next: CalculatorInput, focusIndex: number): void => {
    focusTarget.current = Math.min(focusIndex, next.entries.length - 1);
    onChange(next);
  };
  return (
    <form ref={form} autocomplete="off">
      <Choice
        legend="How the components are arranged"
        options={ARRANGEMENTS}
        selected={arrangement}
        onSelect={(value) => onChange({ ...input, arrangement: value })}
      />
      <Choice
        legend="Values to enter"
        options={UNITS}
        selected={unitOf(input)}
        onSelect={(unit) => onChange(changeUnit(input, unit))}
      />
      {entries.map((entry, index) => (
        <ComponentFields
          key={index}
          name={componentNameOf(entry, index)}
          entry={entry}
          change={(field, text) => onChange(changeField(input, index, field, text))}
          onSpare={() => onChange(toggleSpare(input, index))}
          remove={
            entries.length > 1 ? () => changeRows(removeComponent(input, index), index) : null
          }
        />
      ))}
      {entries.length < MAX_COMPONENTS ? (
        <button
          type="button"
          class="button"
          onClick={() => changeRows(addComponent(input), entries.length)}
        >
          Add a component
        </button>
      ) : (
        <p>The calculator supports up to {MAX_COMPONENTS} components.</p>
      )}
    </form>
  );
}
