import { useState } from 'preact/hooks';
import { useFigure } from './use-figure.ts';

interface DisplayedValue<Value> {
  readonly value: Value;
  readonly isSetByReader?: boolean;
}

/** Holds a concept figure's value, which both the reader and the text's `<Adjust>` tags can set. */
export function useTextSettings<Settings extends object, Value>(
  id: string,
  initial: Settings,
  valueOf: (settings: Settings) => Value,
): readonly [value: Value, setValue: (value: Value) => void] {
  const [displayed, display] = useState<DisplayedValue<Value>>(() => ({ value: valueOf(initial) }));
  const valueIn = (state: string | null): Value =>
    valueOf({ ...initial, ...(JSON.parse(state ?? '{}') as Settings) });
  useFigure(id, {
    show: (state) => display({ value: valueIn(state) }),
    save: () => (displayed.isSetByReader ? () => display(displayed) : undefined),
  });
  return [displayed.value, (value) => display({ value, isSetByReader: true })];
}
