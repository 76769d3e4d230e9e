import { MS_PER_DAY } from './format.ts';

/** One time zone for each common combination of offset and daylight saving rule. */
const ZONES = [
  'America/Anchorage',
  'America/Los_Angeles',
  'America/Denver',
  'America/Chicago',
  'America/New_York',
  'America/Halifax',
  'America/St_Johns',
  'America/Santiago',
  'America/Sao_Paulo',
  'Europe/London',
  'Europe/Berlin',
  'Europe/Helsinki',
  'Asia/Jerusalem',
  'Australia/Adelaide',
  'Australia/Sydney',
  'Pacific/Auckland',
];

let formats: readonly Intl.DateTimeFormat[] | undefined;
const offsetsByDay = new Map<number, readonly number[]>();

/** Returns each zone's offset from UTC in minutes at noon UTC on a day. */
function offsetsOn(at: number): readonly number[] {
  const day = Math.floor(at / MS_PER_DAY);
  formats ??= ZONES.map(
    (timeZone) => new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' }),
  );
  const offsets =
    offsetsByDay.get(day) ??
    formats.map((format) => {
      const [, sign, hours = 0, minutes = 0] =
        /GMT([+-])(\d\d):(\d\d)/.exec(format.format((day + 0.5) * MS_PER_DAY)) ?? [];
      return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
    });
  offsetsByDay.set(day, offsets);
  return offsets;
}

/**
 * Logs state an offset but not the time zone. Returns the other offsets that a server could have
 * at `at` because of daylight saving time, if it had `offset` at `statedAt`.
 */
export function possibleDaylightSavingOffsets(
  offset: number,
  statedAt: number,
  at: number,
): number[] {
  if (Math.abs(at - statedAt) < MS_PER_DAY / 24) return [];
  // Offsets are sampled at noon UTC, which can be after that day's clock change, so the earlier of
  // the two times is moved back by a day.
  const [from, to] = statedAt < at ? [statedAt - MS_PER_DAY, at] : [statedAt, at - MS_PER_DAY];
  const before = offsetsOn(from);
  const after = offsetsOn(to);
  return [...new Set(after.filter((other, zone) => before[zone] === offset && other !== offset))];
}
