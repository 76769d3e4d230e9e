export const sum = (values: readonly number[]): number =>
  values.reduce((total, value) => total + value, 0);

/** If the limits cross, `min` wins. */
export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(value, max));
