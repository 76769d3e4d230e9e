import { describeDuration, describeSize, RETRY_DISABLED } from '#model';
import type { Unit } from '#model/parameters';
import { siteConfiguration } from './settings.ts';

const listFormat = new Intl.ListFormat(siteConfiguration.language, { type: 'conjunction' });

/** Formats names as a list, such as "Ann, Ben and Cem". */
export function formatNameList(names: readonly string[]): string {
  return listFormat.format(names);
}

/** Formats a parameter value with its unit: `1.2 s`, `15 min`, `18 MB`, `6`, `on`. */
export function formatParameterWithUnit(unit: Unit, value: number): string {
  if (unit === 'switch') return value === 1 ? 'on' : 'off';
  if (unit === 'count') return value.toLocaleString('en-GB');
  if (unit === 'bytes') return describeSize(value);
  if (value === 0) return '0 s';
  if (value < 1_000 || value === RETRY_DISABLED) return `${value} ms`;
  return value < 60_000 ? `${value / 1_000} s` : describeDuration(value);
}

const longDateFormat = new Intl.DateTimeFormat(siteConfiguration.language, {
  day: 'numeric',
  month: 'long',
  year: 'numeric',
  timeZone: 'UTC',
});

/** Formats a date as "22 November 2026". */
export function formatLongDate(date: Date): string {
  return longDateFormat.format(date);
}

/** Formats a date as "2026-11-22". */
export function formatIsoDate(date: Date): string {
  return date.toISOString().slice(0, 10);
}
