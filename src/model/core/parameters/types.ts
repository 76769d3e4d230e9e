import type { Profile } from '../scenario/windows-versions.ts';

/**
 * The evidence for a value: `documented` by the vendor, `reported` in a secondary or related
 * source, `derived` by arithmetic from documented values, or an `assumption` of this project.
 */
export type SourceConfidenceLevel = 'documented' | 'reported' | 'derived' | 'assumption';

/** A document in which a reader can verify a value. */
export interface Source {
  readonly title: string;
  /** The URL. Glossary and symptom files use the same key. */
  readonly address?: string;
}

/** The unit of a parameter. A `switch` is 0 (off) or 1 (on). */
export type Unit = 'ms' | 'bytes' | 'count' | 'switch';

/** A default value and the evidence for it. */
export interface ParameterDefault {
  readonly default: number;
  readonly confidence: SourceConfidenceLevel;
  /** The document that supports the value. Absent only for an assumption. */
  readonly source?: Source;
  /** One or two sentences that explain the value or the reason for the assumption. */
  readonly note: string;
}

/** A model parameter: its meaning, its range and its default on Windows Server 2003. */
export interface Parameter extends ParameterDefault {
  /** The parameter's short display name. */
  readonly label: string;
  readonly unit: Unit;
  /** The inclusive range of valid values. */
  readonly range: readonly [number, number];
  /** If present, only these values are valid. */
  readonly allowedValues?: readonly number[];
  /** True if the duration must be a whole number of hours. */
  readonly inHours?: true;
  /** Names for the values that have a special meaning, which the reference pages show instead. */
  readonly valueNames?: Readonly<Record<number, string>>;
  /** The first version on which the parameter has an effect, if that is not Windows Server 2003. */
  readonly appliesFrom?: Profile;
  /** The Windows Server 2008 default, if its value or confidence differs. */
  readonly windowsServer2008?: ParameterDefault;
  /** The Windows Server 2016 default, if it differs from 2008. */
  readonly windowsServer2016?: ParameterDefault;
  /** The default for Windows Server 2019 and later, if it differs from 2016. */
  readonly windowsServer2019?: ParameterDefault;
}

/** Maps a subsystem's parameter definitions to their numeric values. */
export type ParameterValuesOf<Declared> = { readonly [Name in keyof Declared]: number };

/** The values of all parameters. Each subsystem adds its own through `declare module`. */
export interface Parameters {}
