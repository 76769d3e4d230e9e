export const MS_PER_MINUTE = 60_000;
export const MS_PER_DAY = 86_400_000;

const createUtcFormat = (options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat =>
  new Intl.DateTimeFormat('en-GB', { ...options, timeZone: 'UTC' });
const timeToMinutes = createUtcFormat({ hour: '2-digit', minute: '2-digit' });
const timeToSeconds = createUtcFormat({ hour: '2-digit', minute: '2-digit', second: '2-digit' });
const dayAndMonth = createUtcFormat({ day: 'numeric', month: 'short' });
const fullDate = createUtcFormat({ day: 'numeric', month: 'short', year: 'numeric' });

export const formatDate = (at: number, hasYear: boolean): string =>
  (hasYear ? fullDate : dayAndMonth).format(at);

export const formatTimeOfDay = (at: number, hasSeconds: boolean): string =>
  (hasSeconds ? timeToSeconds : timeToMinutes).format(at);

/** Formats an offset in minutes as `UTC`, `UTC+2` or `UTC−3:30`. */
export function formatUtcOffset(offset: number): string {
  if (offset === 0) return 'UTC';
  const absoluteMinutes = Math.abs(offset);
  const minutesSuffix = absoluteMinutes % 60 === 0 ? '' : `:${absoluteMinutes % 60}`;
  return `UTC${offset < 0 ? '−' : '+'}${Math.floor(absoluteMinutes / 60)}${minutesSuffix}`;
}
