import type { Profile } from './core/scenario/types.ts';
import type { Parameter, Parameters, ParameterDefault } from './core/parameters/types.ts';
import { allParameterSections } from './subsystems.ts';

export { technetSource } from './core/parameters/sources.ts';
export { WINDOWS_VERSION_NAMES } from './core/scenario/windows-versions.ts';
export type {
  SourceConfidenceLevel,
  Parameter,
  Parameters,
  Source,
  Unit,
  ParameterDefault,
} from './core/parameters/types.ts';

export type ParameterName = keyof Parameters;

const registry: Partial<Record<ParameterName, Parameter>> = {};
const names: ParameterName[] = [];
const sections: { id: string; title: string; names: readonly ParameterName[] }[] = [];

export const PARAMETER_REGISTRY = registry as Readonly<Record<ParameterName, Parameter>>;

/** All parameter names, in registry order. */
export const PARAMETER_NAMES: readonly ParameterName[] = names;

/** The parameters grouped into sections, for reference listings. */
export const PARAMETER_SECTIONS: readonly Readonly<(typeof sections)[number]>[] = sections;

for (const { id, title, parameters } of allParameterSections()) {
  const sectionNames = Object.keys(parameters) as ParameterName[];
  Object.assign(registry, parameters);
  names.push(...sectionNames);
  sections.push({ id, title, names: sectionNames });
}

export function isParameterName(name: string): name is ParameterName {
  return Object.hasOwn(PARAMETER_REGISTRY, name);
}

/** Returns a parameter's default for a Windows Server version, falling back to older versions. */
export function parameterDefaultOf(name: ParameterName, profile: Profile): ParameterDefault {
  const parameter = PARAMETER_REGISTRY[name];
  const { windowsServer2008: on2008 = parameter } = parameter;
  const { windowsServer2016: on2016 = on2008 } = parameter;
  const { windowsServer2019: on2019 = on2016 } = parameter;
  return {
    'windows-server-2003': parameter,
    'windows-server-2008': on2008,
    'windows-server-2016': on2016,
    'windows-server-2019': on2019,
  }[profile];
}

/** Returns the default parameter values for a Windows Server version, with overrides applied. */
export function parametersWith(
  overrides: Partial<Parameters>,
  profile: Profile = 'windows-server-2003',
): Parameters {
  const entries = PARAMETER_NAMES.map((name) => [
    name,
    overrides[name] ?? parameterDefaultOf(name, profile).default,
  ]);
  return Object.fromEntries(entries) as Parameters;
}
