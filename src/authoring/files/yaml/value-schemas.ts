import * as v from 'valibot';
import { isParameterName, type ParameterName } from '#model/parameters';
import {
  strictMappingSchema,
  unknownParameterMessage,
  nonEmptyListSchema,
  optional,
  describeValue,
  nonEmptyTextSchema,
} from '#model/schema';
import { parseDay } from '../dates.ts';

export function shortTextSchema(maxLength: number): v.GenericSchema<string> {
  const message = ({ input }: { readonly input: string }): string =>
    `the text has ${input.length} characters; shorten it to ${maxLength} or fewer so that it fits in lists`;
  return v.pipe(nonEmptyTextSchema, v.maxLength(maxLength, message));
}

/** Returns a schema for text that matches a pattern. `formatDescription` appears in errors. */
export function patternSchema(pattern: RegExp, formatDescription: string): v.GenericSchema<string> {
  const message = ({ input }: { readonly input: unknown }): string =>
    `${describeValue(input)} is not ${formatDescription}`;
  return v.pipe(v.string(message), v.regex(pattern, message));
}

const DATE_FORMAT_HINT = 'use the format YYYY-MM-DD, such as 2026-12-01';

/** The schema for a valid date such as 2026-12-01, optionally followed by a time. */
export const dateSchema = v.pipe(
  v.string(({ input }) => `${describeValue(input)} is not a valid date; ${DATE_FORMAT_HINT}`),
  v.rawTransform<string, string>(({ dataset: { value }, addIssue, NEVER }) => {
    const day = parseDay(value);
    if (day !== undefined) return day;
    const isNonexistentDate =
      /^\d{4}-\d\d-\d\d/.test(value) && parseDay(value.slice(0, 10)) === undefined;
    const message = isNonexistentDate
      ? `the date ${value} does not exist; check the month and the day (the format is YYYY-MM-DD)`
      : `${describeValue(value)} is not a valid date; ${DATE_FORMAT_HINT}`;
    addIssue({ message });
    return NEVER;
  }),
);

/**
 * Returns a schema for an optional, non-empty list that becomes `[]` if omitted. The conversion
 * comes after validation, because `[]` as a schema default would fail the non-empty check.
 */
export function optionalListSchema<Item extends v.GenericSchema>(
  pluralNoun: string,
  item: Item,
): v.GenericSchema<unknown, readonly v.InferOutput<Item>[]> {
  return v.pipe(
    optional(nonEmptyListSchema(pluralNoun, item), () => undefined),
    v.transform((items = []) => items),
  );
}

export const sourcesSchema = optionalListSchema(
  'sources',
  strictMappingSchema('a source', {
    title: [nonEmptyTextSchema, 'The author, title and year of the source.'],
    address: [
      v.exactOptional(patternSchema(/^https:\/\/\S+$/, 'a URL that starts with https://')),
      'The URL of the source.',
    ],
  }),
);

export const parameterNamesSchema = optionalListSchema(
  'parameters',
  v.pipe(
    nonEmptyTextSchema,
    v.custom<ParameterName>(
      (input) => isParameterName(String(input)),
      ({ input }) => unknownParameterMessage(String(input)),
    ),
  ),
);
