import { getOrThrow } from '#helpers';
import type { Refusal } from '../../core/wording/refusals.ts';
import type { ClusterComponentKind } from '../../core/scenario/components.ts';
import type { Action, ActionDefinition, RunContext } from '../../subsystem.ts';
import { numericArgumentFormatOf, type NumericArgumentUnit } from './numeric-arguments.ts';
import { subsystems } from '../../subsystems.ts';

type AnyActionDefinition = ActionDefinition<Action>;

/** Action definitions by verb, with one entry for each subsystem that supports the verb. */
const definitionsByVerb = new Map<string, AnyActionDefinition[]>();
for (const { actions = {} } of subsystems)
  for (const [verb, definition] of Object.entries(actions))
    definitionsByVerb.set(verb, [
      ...(definitionsByVerb.get(verb) ?? []),
      definition as AnyActionDefinition,
    ]);

export const actionVerbs = (): readonly string[] => [...definitionsByVerb.keys()];

export function actionDefinitionsOf(verb: string): readonly AnyActionDefinition[] {
  return definitionsByVerb.get(verb) ?? [];
}

/** Returns the options that a simulator action accepts for one kind of target. */
export function actionOptionsFor(verb: string, kind: ClusterComponentKind): readonly string[] {
  return (
    actionDefinitionsOf(verb).find(({ targetKinds }) => targetKinds.includes(kind))?.options ?? []
  );
}

/** Returns the option that an action uses when the user gives none, if it has a default. */
export function defaultActionOption(verb: string, kind: ClusterComponentKind): string | undefined {
  const definition = actionDefinitionsOf(verb).find(({ targetKinds }) =>
    targetKinds.includes(kind),
  );
  return definition?.hasNoDefaultOption ? undefined : definition?.options?.[0];
}

/** Returns the unit of a verb's numeric argument, such as bytes, or undefined if it has none. */
export function numericArgumentUnitOf(verb: string): NumericArgumentUnit | undefined {
  return actionDefinitionsOf(verb).find((definition) => definition.amountUnit)?.amountUnit;
}

/** True if an action verb accepts a node argument, which limits the action to that node. */
export function takesNodeArgument(verb: string): boolean {
  return actionDefinitionsOf(verb).some((definition) => definition.acceptsNode);
}

export function takesMultipleTargets(verb: string): boolean {
  return actionDefinitionsOf(verb).some((definition) => definition.allowsMultipleTargets);
}

export function maxArgumentCount(verb: string): number {
  if (takesMultipleTargets(verb)) return Infinity;
  if (takesNodeArgument(verb)) return 3;
  const takesOptionOrAmount =
    numericArgumentUnitOf(verb) ?? actionDefinitionsOf(verb).some(({ options }) => options);
  return verb === 'move' || verb === 'set' || takesOptionOrAmount ? 2 : 1;
}

/** Returns the syntax of a verb, such as `power-off NODE` or `move GROUP [NODE]`. */
export function actionSyntaxOf(verb: string): string {
  if (verb === 'move') return 'move GROUP [NODE]';
  if (verb === 'set') return 'set PROPERTY VALUE';
  const options = actionDefinitionsOf(verb).flatMap((definition) => definition.options ?? []);
  const unit = numericArgumentUnitOf(verb);
  const optionSyntax = options.length > 0 ? ` [${options.join('|')}]` : '';
  const targetSyntax = targetKindsForVerb(verb).join('|').toUpperCase();
  if (unit) return `${verb} ${targetSyntax} ${numericArgumentFormatOf(unit).placeholder}`;
  const nodeSyntax = takesNodeArgument(verb) ? ' [NODE]' : '';
  return `${verb} ${targetSyntax}${takesMultipleTargets(verb) ? ` [${targetSyntax}] …` : optionSyntax}${nodeSyntax}`;
}

export function targetKindsForVerb(verb: string): readonly ClusterComponentKind[] {
  return [...new Set(actionDefinitionsOf(verb).flatMap(({ targetKinds }) => targetKinds))];
}

/** Performs an action and returns null, or returns a refusal and changes nothing. */
export function performAction(context: RunContext, action: Action): Refusal | null {
  const [first, ...others] = actionDefinitionsOf(action.verb);
  if (others.length === 0 || action.part === null)
    return (first as AnyActionDefinition).perform(context, action);
  const { kind } = getOrThrow(context.plan.parts, action.part);
  const definition = [first as AnyActionDefinition, ...others].find(({ targetKinds }) =>
    targetKinds.includes(kind),
  );
  return (definition as AnyActionDefinition).perform(context, action);
}
