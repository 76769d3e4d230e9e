import { getById } from '#helpers';
import type { Plan, World } from '#model';
import type { ComponentMenuView } from './menus/component-menu-view.ts';
import { componentDefinitionsOf } from './menus/component-definitions.ts';
import type { SiteView } from './types.ts';

const hasPower = (world: World, node: string): boolean =>
  getById(world.nodes, node).power.value === 'on';

export function siteViews(plan: Plan, world: World): readonly SiteView[] {
  return plan.scenario.sites.map(({ id, name }, site) => {
    const nodes = plan.nodes.filter((_, node) => plan.siteOf[node] === site);
    const hasWitness = plan.witnessSite === site;
    const isWorking =
      nodes.some((node) => hasPower(world, node)) ||
      (hasWitness && world.witness.value === 'working');
    return { id, name, nodes, hasWitness, hasFailed: !isWorking };
  });
}

/** Returns a menu for each site. Its buttons act on all the site's servers and its witness at once. */
export function siteMenusOf(plan: Plan, world: World): readonly ComponentMenuView[] {
  return siteViews(plan, world).map(({ id, name, nodes, hasWitness, hasFailed }) => {
    const switchPower = (isOn: boolean): string =>
      [
        ...nodes
          .filter((node) => hasPower(world, node) !== isOn)
          .map((node) => `power-${isOn ? 'on' : 'off'} ${node}`),
        ...(hasWitness && (world.witness.value === 'working') !== isOn
          ? [`${isOn ? 'repair' : 'fail'} ${plan.scenario.witness?.id}`]
          : []),
      ].join('\n');
    return {
      id,
      name,
      statusText: hasFailed ? 'no power' : 'has power',
      definition: componentDefinitionsOf(plan)[id] ?? '',
      buttons: [
        {
          action: switchPower(false),
          part: id,
          label: `Power off all of ${name}`,
          causesFault: true,
        },
        {
          action: switchPower(true),
          part: id,
          label: `Power on all of ${name}`,
          causesFault: false,
        },
      ].filter(({ action }) => action !== ''),
    };
  });
}
