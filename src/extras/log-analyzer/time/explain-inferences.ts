/** A statement of how dates or times were read. */
export interface TimeInterpretationNote {
  readonly text: string;
  /** True if the log does not settle the question, so that times or their order may be wrong. */
  readonly isWarning: boolean;
  /** The key under which the reader can correct the decision in `DateAndTimeZoneOverrides`. */
  readonly setting?: { readonly kind: 'offset' | 'date-order'; readonly key: string };
}

/** The reader's corrections: an offset from UTC in minutes, or 1 for day first and 0 for month first. */
export type DateAndTimeZoneOverrides = Readonly<Record<string, number | undefined>>;
