import { describeDuration, SECOND } from '#model';

/** Spells out a leading clock time, because `2:00` alone could be minutes, hours or the time of day. */
export const timeLabelOf = (time: string): string =>
  time.replace(/^\d+(?::\d\d){1,2}/, (clock) => {
    const seconds = clock.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
    return `After ${describeDuration(seconds * SECOND)}`;
  });
