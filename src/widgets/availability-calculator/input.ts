import type { ComponentArrangement, ComponentOptions, ComponentReliability } from './calculate.ts';
import { formatNumber } from '../availability-format.ts';

export type ReliabilityField = 'mtbf' | 'mttr' | 'percent';
export type ReliabilityUnit = 'hours' | 'percent';

/** The unparsed text of one component's fields. */
export interface ComponentFormValues extends ComponentOptions {
  readonly mtbf: string;
  readonly mttr: string;
  readonly percent?: string | undefined;
  /** Selects the fields that are shown and used. The default is hours. */
  readonly unit?: ReliabilityUnit;
}

export interface CalculatorInput {
  readonly arrangement: ComponentArrangement;
  readonly entries: readonly ComponentFormValues[];
  /** The IDs of the blocks that have failed. */
  readonly failed?: readonly string[];
}

export const componentNameOf = ({ name }: ComponentOptions, index: number): string =>
  name ?? `Component ${index + 1}`;

export const unitOf = ({ entries }: CalculatorInput): ReliabilityUnit =>
  entries[0]?.unit ?? 'hours';

export const fieldsOf = ({ unit }: ComponentFormValues): readonly ReliabilityField[] =>
  unit === 'percent' ? ['percent'] : ['mtbf', 'mttr'];

export const MAX_COMPONENTS = 8;

/** The default MTBF and MTTR in hours, which give 99.9% availability. */
export const DEFAULT_COMPONENT_VALUES: ComponentFormValues = { mtbf: '999', mttr: '1' };
export const DEFAULT_INPUT: CalculatorInput = {
  arrangement: 'series',
  entries: [DEFAULT_COMPONENT_VALUES, DEFAULT_COMPONENT_VALUES],
};

const MIN_HOURS = 0.01;
const MAX_HOURS = 10_000_000;

/** Commas are accepted only as thousands separators, so that "0,5" is rejected and not read as 5. */
const DECIMAL = /^-?(?:(?:\d+|[1-9]\d{0,2}(?:,\d{3})+)(?:\.\d*)?|\.\d+)$/;

const toHours = (text: string): number => Number(text.replaceAll(',', ''));

const MIN_PERCENT = 0.01;
const MAX_PERCENT = 99.999_999_9;

/** A percentage has no thousands, so its comma is a decimal separator. */
const PERCENTAGE = /^(-?(?:\d+(?:[.,]\d*)?|[.,]\d+))\s*%?$/;

const toPercent = (text = ''): number =>
  Number(PERCENTAGE.exec(text.trim())?.[1]?.replace(',', '.'));

function percentError(percent: number): string | null {
  if (Number.isNaN(percent)) return 'Enter the availability as a percentage, such as 99.95.';
  if (percent >= MIN_PERCENT && percent <= MAX_PERCENT) return null;
  return `The availability must be between ${MIN_PERCENT}% and ${MAX_PERCENT}%.`;
}

/** The error message for a field, or null if its value is valid. */
export function fieldError(entry: ComponentFormValues, field: ReliabilityField): string | null {
  if (field === 'percent') return percentError(toPercent(entry.percent));
  const name = field.toUpperCase();
  const text = entry[field].trim();
  if (!DECIMAL.test(text)) return `Enter the ${name} as a number of hours, such as 1000 or 0.5.`;
  const hours = toHours(text);
  if (hours >= MIN_HOURS && hours <= MAX_HOURS) return null;
  return `The ${name} must be between ${MIN_HOURS} and ${formatNumber(MAX_HOURS)} hours.`;
}

/** Converts an entry to numbers. Returns null if a field in use is invalid. */
export function parseComponentFormValues(entry: ComponentFormValues): ComponentReliability | null {
  if (fieldsOf(entry).some((field) => fieldError(entry, field) !== null)) return null;
  const { mtbf, mttr, percent, unit, ...options } = entry;
  return unit === 'percent'
    ? { ...options, percent: toPercent(percent) }
    : { ...options, mtbf: toHours(mtbf), mttr: toHours(mttr) };
}
