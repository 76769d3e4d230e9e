import type { ComponentChildren, VNode } from 'preact';
import { useId } from 'preact/hooks';
import type { Option } from '#playground';

interface FieldProps {
  readonly label: string;
}

function Field({
  id,
  label,
  children,
}: FieldProps & { readonly id: string; readonly children: ComponentChildren }): VNode {
  return (
    <div class="field">
      <label htmlFor={id}>{label}</label>
      {children}
    </div>
  );
}

interface SelectFieldProps<Value extends string> extends FieldProps {
  readonly value: Value | undefined;
  readonly options: readonly Option<Value>[];
  /** The text to show while no option is chosen. */
  readonly placeholder?: string;
  readonly onChange: (value: Value) => void;
}

export function SelectField<Value extends string>(props: SelectFieldProps<Value>): VNode {
  const { value, options, placeholder = 'Choose…', onChange } = props;
  const id = useId();
  const isChosen = options.some(([candidate]) => candidate === value);
  return (
    <Field id={id} {...props}>
      <select
        class="form-control"
        id={id}
        required
        value={isChosen ? value : ''}
        onChange={({ currentTarget }) => onChange(currentTarget.value as Value)}
      >
        {!isChosen && (
          <option value="" disabled>
            {placeholder}
          </option>
        )}
        {options.map(([optionValue, text]) => (
          <option key={optionValue} value={optionValue}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
}

interface CountFieldProps extends FieldProps {
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly onChange: (value: number) => void;
}

/** Offers each whole number in a short range. */
export function CountField({ label, value, min, max, onChange }: CountFieldProps): VNode {
  const options = Array.from({ length: max - min + 1 }, (_, index) => String(min + index));
  return (
    <SelectField
      label={label}
      value={String(value)}
      options={options.map((count) => [count, count])}
      onChange={(count) => onChange(Number(count))}
    />
  );
}

interface InputFieldProps extends FieldProps {
  readonly value: string | number;
  /** Called when the reader leaves the field or presses Enter. */
  readonly onChange: (text: string) => void;
}

/** Reads a number field. An empty field gives NaN, which every setting refuses, rather than 0. */
export const numberIn = (text: string): number => (text === '' ? NaN : Number(text));

export function InputField(props: InputFieldProps): VNode {
  const { value, onChange } = props;
  const id = useId();
  return (
    <Field id={id} {...props}>
      <input
        class="form-control"
        id={id}
        type={typeof value === 'number' ? 'number' : 'text'}
        step={typeof value === 'number' ? 'any' : undefined}
        spellcheck={false}
        autocomplete="off"
        value={value}
        onChange={({ currentTarget }) => onChange(currentTarget.value.trim())}
      />
    </Field>
  );
}
