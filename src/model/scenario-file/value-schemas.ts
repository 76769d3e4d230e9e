import * as v from 'valibot';
import type { Milliseconds } from '../core/kernel/instant.ts';
import { DURATION_PATTERN, DurationError, formatDuration } from '../core/wording/duration.ts';
import { parseSize, SIZE_PATTERN, SizeError } from '../core/wording/size.ts';
import { WINDOWS_VERSION_NAMES } from '../core/scenario/windows-versions.ts';
import type { GroupDefinition, Profile } from '../core/scenario/types.ts';
import { parseDurationWithHints } from './duration-hints.ts';
import { didYouMean, describeValue, splitJoinedKey } from './suggestions.ts';

export function isWindowsVersionProfile(value: unknown): value is Profile {
  return typeof value === 'string' && Object.hasOwn(WINDOWS_VERSION_NAMES, value);
}

/** Returns the error message for an invalid profile, with a suggestion. */
export function invalidProfileMessage(value: unknown): string {
  const given = typeof value === 'string' ? value : '';
  return `${describeValue(value)} is not a valid profile; ${didYouMean(given, Object.keys(WINDOWS_VERSION_NAMES))}`;
}

type Failback = GroupDefinition['failback'];

export const nonEmptyTextSchema = v.pipe(
  v.string(({ input }) =>
    typeof input === 'number' || typeof input === 'boolean'
      ? `expected text but found ${input}; put the value in quotes`
      : `expected text but found ${describeValue(input)}`,
  ),
  v.trim(),
  v.nonEmpty('the text is empty; enter a value between the quotes'),
);

/** The ID of a component, scripted run or scenario, as used in actions and links. */
export const idSchema = v.pipe(
  nonEmptyTextSchema,
  v.regex(
    /^[A-Za-z0-9][A-Za-z0-9.-]*$/,
    ({ input }) =>
      `"${input}" is not a valid ID; use only letters, digits, dots and hyphens, and start with a letter or digit`,
  ),
);

/** The JSON Schema keywords for a value that a custom parser reads. Editors show `errorMessage`. */
function textFormatKeywords(pattern: RegExp, errorMessage: string): Record<string, unknown> {
  return { type: 'string', pattern: pattern.source, errorMessage };
}

/** A duration such as `60.2s`, parsed to milliseconds. The unit is required. */
export const durationSchema = v.pipe(
  v.unknown(),
  v.metadata(
    textFormatKeywords(DURATION_PATTERN, 'Use a duration such as 500ms, 1.2s, 5m, 2h or 1d.'),
  ),
  v.rawTransform<unknown, Milliseconds>(({ dataset, addIssue, NEVER }) => {
    const { value } = dataset;
    if (typeof value !== 'string' && typeof value !== 'number') {
      addIssue({
        message: `expected a duration such as 500ms, 1.2s or 5m but found ${describeValue(value)}`,
      });
      return NEVER;
    }
    try {
      return parseDurationWithHints(String(value));
    } catch (error) {
      if (!(error instanceof DurationError)) throw error;
      addIssue({ message: error.message });
      return NEVER;
    }
  }),
);

/** A size such as `12GB`, parsed to bytes. The unit is required. */
export const sizeSchema = v.pipe(
  v.unknown(),
  v.metadata(textFormatKeywords(SIZE_PATTERN, 'Use a size such as 40kB or 18MB.')),
  v.rawTransform<unknown, number>(({ dataset, addIssue, NEVER }) => {
    try {
      return parseSize(String(dataset.value));
    } catch (error) {
      if (!(error instanceof SizeError)) throw error;
      addIssue({ message: error.message });
      return NEVER;
    }
  }),
);

/** Returns a schema for a duration in an inclusive range. */
export function durationInRangeSchema(
  min: Milliseconds,
  max: Milliseconds,
): v.GenericSchema<unknown, Milliseconds> {
  const limits = `use a value from ${formatDuration(min)} to ${formatDuration(max)}`;
  return v.pipe(
    durationSchema,
    v.check(
      (milliseconds) => milliseconds >= min && milliseconds <= max,
      ({ input }) => `${formatDuration(input)} is out of range; ${limits}`,
    ),
  );
}

/** Describes an invalid value. If it is text that matches a pattern, says to remove the quotes. */
function describeWithQuotesHint(input: unknown, unquoted: RegExp): string {
  return typeof input === 'string' && unquoted.test(input)
    ? `the text "${input}"; remove the quotes`
    : describeValue(input);
}

/** Returns a schema for an integer in an inclusive range. */
export function wholeNumberSchema(min: number, max = Infinity): v.GenericSchema<number> {
  const limits = max === Infinity ? `of ${min} or more` : `from ${min} to ${max}`;
  const expected = max === min + 1 ? `the number ${min} or ${max}` : `a whole number ${limits}`;
  const message = ({ input }: { readonly input: unknown }): string =>
    `expected ${expected} but found ${describeWithQuotesHint(input, /^-?\d+$/)}`;
  return v.pipe(
    v.number(message),
    v.integer(message),
    v.minValue(min, message),
    v.maxValue(max, message),
  );
}

const HOURS = /^(\d|1\d|2[0-3])-(\d|1\d|2[0-3])$/;

/** A failback setting: `prevent`, `immediate` or a range of hours such as `22-5`. */
export const failbackSchema = v.pipe(
  v.unknown(),
  v.metadata({
    type: 'string',
    anyOf: [{ enum: ['prevent', 'immediate'] }, { pattern: HOURS.source }],
  }),
  v.rawTransform<unknown, Failback>(({ dataset, addIssue, NEVER }) => {
    const { value } = dataset;
    if (value === 'prevent' || value === 'immediate') return value;
    const [, from, to] = HOURS.exec(String(value)) ?? [];
    if (from !== undefined && from !== to) return { from: Number(from), to: Number(to) };
    addIssue({
      message: `${describeValue(value)} is not a valid failback setting; use "prevent", "immediate" or a range of hours, such as "22-5" for 22:00 to 05:00 (the two hours must differ)`,
    });
    return NEVER;
  }),
);

export const booleanSchema = v.boolean(
  ({ input }) =>
    `expected true or false but found ${describeWithQuotesHint(input, /^(true|false)$/)}`,
);

/** Accepts one of `words`. For a key of `synonyms`, the error suggests its value. */
export function oneOf<const Word extends string>(
  words: readonly Word[],
  synonyms: Readonly<Record<string, NoInfer<Word>>> = {},
): v.GenericSchema<Word> {
  return v.picklist(words, ({ input }) => {
    const given = typeof input === 'string' ? input : '';
    const suggestion = words.find((word) => word === synonyms[given.toLowerCase()]);
    return `${describeValue(input)} is not a valid value; ${suggestion ? `use "${suggestion}"` : didYouMean(given, words)}`;
  });
}

/** A drive letter or a mount point path. */
export const driveLetterSchema = v.pipe(
  nonEmptyTextSchema,
  v.regex(/^[A-Z]:(\\[^\\/:*?"<>|]+)*$/, ({ input }) =>
    /[\\/]/.test(input)
      ? `"${input}" is not a valid mount point; use the form 'R:\\SG1'`
      : `"${input}" is not a valid drive letter; use the form "Q:"`,
  ),
);

/** Returns a schema for a non-empty list. */
export function nonEmptyListSchema<Item extends v.GenericSchema>(
  what: string,
  item: Item,
): v.GenericSchema<v.InferInput<Item>[], v.InferOutput<Item>[]> {
  const keys = 'keys' in item ? Object.keys(item.keys as Keys).join(', ') : '';
  const formatHint =
    keys === ''
      ? 'put the items in square brackets and separate them with commas'
      : `each item can have these keys: ${keys}`;
  return v.pipe(
    v.array(
      item,
      ({ input }) => `expected a list of ${what} but found ${describeValue(input)}; ${formatHint}`,
    ),
    v.minLength(1, `the list of ${what} is empty; add at least one item or remove the key`),
  );
}

export const optional = v.optional;

export function optionalIdListSchema(
  what: string,
): v.OptionalSchema<v.GenericSchema<string[]>, undefined> {
  return optional(nonEmptyListSchema(`${what} IDs`, idSchema));
}

/** The schema and description of each key in a mapping. */
type Keys = Readonly<Record<string, readonly [schema: v.GenericSchema, meaning: string]>>;
type Schemas<Entries extends Keys> = { readonly [Key in keyof Entries]: Entries[Key][0] };

function unknownKeyMessage(
  given: string,
  what: string,
  keys: readonly string[],
  hint?: string,
): string {
  const joined = splitJoinedKey(given);
  return joined
    ? `a space is missing after "${joined.key}:"; write "${joined.key}: ${joined.value}"`
    : `unknown key ${describeValue(given)} in ${what}; ${hint ?? didYouMean(given, keys, keys.length, 'keys')}`;
}

/**
 * Returns a schema that rejects unknown keys. `mappingName` is its name in messages, such as "a node". If
 * the value is not a mapping, the message shows `example`, or else lists the keys.
 */
export function strictMappingSchema<const Entries extends Keys>(
  mappingName: string,
  entries: Entries,
  example?: string,
  hintForUnknownKey?: (key: string, value: unknown) => string | undefined,
): v.GenericSchema<unknown, v.InferOutput<v.StrictObjectSchema<Schemas<Entries>, undefined>>> {
  const keys = Object.keys(entries);
  const schemas: v.ObjectEntries = Object.fromEntries(
    Object.entries(entries).map(([key, [schema, meaning]]) => [
      key,
      v.pipe(schema, v.description(meaning)),
    ]),
  );
  const isMapping = (input: unknown): input is object =>
    typeof input === 'object' && input !== null && !Array.isArray(input);
  // The description of a required key must read well after the word "specify".
  const descriptionOf = (quoted: string): string =>
    (entries[quoted.slice(1, -1)]?.[1] ?? '')
      .replace(/^./, (first) => first.toLowerCase())
      .replace(/\.$/, '');
  const schema = v.pipe(
    v.custom<object>(isMapping, ({ input }) =>
      example
        ? `${mappingName} must be a mapping of keys to values, not ${describeValue(input)}; use the form "${example}"`
        : `${mappingName} must be a mapping of keys to values, not ${describeValue(input)} (valid keys: ${keys.join(', ')})`,
    ),
    v.strictObject(schemas as Schemas<Entries>, ({ expected, input, path }) =>
      expected === 'never'
        ? unknownKeyMessage(
            String(input),
            mappingName,
            keys,
            hintForUnknownKey?.(String(input), path?.[0].value),
          )
        : `${mappingName} is missing the required key ${expected}; add the key and set it to ${descriptionOf(expected)}`,
    ),
  );
  return Object.assign(schema, { mappingName, keys: entries });
}
