import type { Profile } from '#model';
import {
  PARAMETER_NAMES,
  WINDOWS_VERSION_NAMES,
  parameterDefaultOf,
  type ParameterName,
  type SourceConfidenceLevel,
} from '#model/parameters';
import type { Table } from '#widgets/widget.ts';

interface ConfidenceLevel {
  readonly mark: string;
  readonly name: string;
  readonly meaning: string;
}

export const CONFIDENCE_LEVELS: Readonly<Record<SourceConfidenceLevel, ConfidenceLevel>> = {
  documented: {
    mark: '●',
    name: 'Documented',
    meaning: 'The value comes from the vendor documentation that the entry cites.',
  },
  reported: {
    mark: '◐',
    name: 'Indirect source',
    meaning:
      'The value comes from a secondary source, or from documentation for a similar version.',
  },
  derived: {
    mark: '◇',
    name: 'Derived',
    meaning: 'The value is calculated from documented figures.',
  },
  assumption: {
    mark: '○',
    name: 'Assumption',
    meaning: 'No published source confirms the value. The entry explains how it was chosen.',
  },
};

/** The simulated Windows versions, oldest first, each with its display name. */
export const WINDOWS_VERSIONS = Object.entries(WINDOWS_VERSION_NAMES) as [Profile, string][];

const countAtLevel = (names: readonly ParameterName[], profile: Profile, level: string): number =>
  names.filter((name) => parameterDefaultOf(name, profile).confidence === level).length;

/** The confidence levels that at least one default has, each with its key. */
export const USED_CONFIDENCE_LEVELS = Object.entries(CONFIDENCE_LEVELS).filter(([level]) =>
  WINDOWS_VERSIONS.some(([profile]) => countAtLevel(PARAMETER_NAMES, profile, level) > 0),
);

/** Counts the parameters at each confidence level, with one row for each Windows version. */
export function countParametersByConfidence(names: readonly ParameterName[]): Table {
  return {
    headings: ['Version', ...USED_CONFIDENCE_LEVELS.map(([, { name }]) => name)],
    rows: WINDOWS_VERSIONS.map(([profile, version]) => [
      version,
      ...USED_CONFIDENCE_LEVELS.map(([level]) => String(countAtLevel(names, profile, level))),
    ]),
  };
}
