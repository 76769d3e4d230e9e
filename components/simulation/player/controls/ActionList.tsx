import type { VNode } from 'preact';
import {
  applicableScriptedRuns,
  componentMenuOf,
  componentMenusOf,
  mainActionOf,
  nameRuns,
  unlistedRepairsOf,
} from '#presentation';
import type { SimulationStore } from '#stores';
import { Popover } from '../../../shared/controls/Popover.tsx';
import { PartActions, PartDetails, type MenuProps } from './PartMenu.tsx';

interface ActionListProps extends MenuProps {
  readonly simulation: SimulationStore;
}

/** True if a part still works, so that there is something to break. */
const canBreak = ({ narratedRun, cursor }: MenuProps['view'], id: string): boolean =>
  Boolean(mainActionOf(narratedRun.execution, cursor, id)?.causesFault);

/** Lists the reader's runs by their actions, if there is another run to return to. */
function EarlierRuns({ simulation, view, close }: ActionListProps): VNode | null {
  const { branches, current } = view.history;
  const runs = nameRuns(branches, simulation.plan);
  if (runs.every(({ index }) => index === current)) return null;
  return (
    <div class="menu-section" role="group" aria-label="Your runs">
      <p class="heading">Your runs</p>
      {runs.map(({ index, name }) => (
        <button
          key={index}
          type="button"
          class="menu-item"
          aria-pressed={index === current}
          onClick={() => {
            close();
            simulation.showBranch(index);
          }}
        >
          {name}
        </button>
      ))}
    </div>
  );
}

/** Lists the scripted runs that apply at the playback position, and the reader's own runs. */
function Runs(props: ActionListProps): VNode {
  const { view, commands, close } = props;
  const { narratedRun, world, cursor } = view;
  const listedActions = componentMenusOf(narratedRun.plan, world, cursor).flatMap(({ buttons }) =>
    buttons.map(({ action }) => action),
  );
  const scriptedRuns = applicableScriptedRuns(narratedRun.execution, cursor, listedActions);
  return (
    <>
      {scriptedRuns.length > 0 && (
        <div class="menu-section">
          <p class="heading">Scripted runs</p>
          {scriptedRuns.map(({ id, label }) => (
            <button
              key={id}
              type="button"
              class="menu-item"
              onClick={() => {
                close();
                commands.addScriptedRun(id);
              }}
            >
              {label}
            </button>
          ))}
        </div>
      )}
      <EarlierRuns {...props} />
    </>
  );
}

/** The "Break something" menu: the actions and scripted runs that apply at the playback position. */
export function ActionList(props: ActionListProps): VNode {
  const { view, commands, close } = props;
  const menus = componentMenusOf(view.narratedRun.plan, view.world, view.cursor);
  const listed = menus.flatMap(({ buttons }) => buttons);
  const first = Math.max(
    0,
    menus.findIndex(({ id }) => canBreak(view, id)),
  );
  const repairs = unlistedRepairsOf(view.narratedRun.execution, view.cursor, listed);
  return (
    <Popover class="actions" name="Break something" anchor="[data-opens=actions]" close={close}>
      {[...menus.slice(first), ...menus.slice(0, first)].map(
        ({ id, name, statusText, buttons }) => (
          <div key={id} class="menu-section" role="group" aria-label={name}>
            <p class="heading">
              {name} <span>{statusText}</span>
            </p>
            <PartActions buttons={buttons} commands={commands} close={close} />
          </div>
        ),
      )}
      {repairs.length > 0 && (
        <div class="menu-section" role="group" aria-label="Other repairs">
          <p class="heading">Other repairs</p>
          <PartActions buttons={repairs} commands={commands} close={close} />
        </div>
      )}
      <Runs {...props} />
    </Popover>
  );
}

interface ActionSheetProps extends ActionListProps {
  /** The ID of the component that the reader has selected, or an empty string. */
  readonly part: string;
  readonly select: (id: string) => void;
}

/** The ID of the sheet's last tab, which no component can have. */
const RUNS_TAB = ':runs';

const centreTab = (tab: HTMLElement | null): void =>
  tab?.scrollIntoView({ block: 'nearest', inline: 'center' });

/** A browser does not scroll to a focused tab that is partly in view. */
const revealTab = (tab: HTMLElement): void =>
  tab.scrollIntoView({ block: 'nearest', inline: 'nearest' });

/** "Break something" in the player’s sheet, which has room for one component at a time. */
export function ActionSheet(props: ActionSheetProps): VNode {
  const { view, commands, close, part, select } = props;
  const { narratedRun, world, cursor } = view;
  const menus = componentMenusOf(narratedRun.plan, world, cursor);
  const shownId =
    part || ((menus.find(({ id }) => canBreak(view, id)) ?? menus[0])?.id ?? RUNS_TAB);
  const shown =
    shownId === RUNS_TAB ? null : componentMenuOf(narratedRun.plan, world, cursor, shownId);
  // A component without actions has no tab until the reader selects it in the diagram.
  const unlisted = shown && !menus.some(({ id }) => id === shownId) ? [shown] : [];
  const tabs = [...unlisted, ...menus, { id: RUNS_TAB, name: 'Runs' }];
  return (
    <Popover class="actions" name="Break something" anchor="[data-opens=actions]" close={close}>
      <div class="component-tabs" role="group" aria-label="Component">
        {tabs.map(({ id, name }) => (
          <button
            key={id}
            ref={id === shownId ? centreTab : null}
            type="button"
            class={id === shownId ? 'button main-action' : 'button'}
            aria-pressed={id === shownId}
            onFocus={({ currentTarget }) => revealTab(currentTarget)}
            onClick={() => id === shownId || select(id)}
          >
            {name}
          </button>
        ))}
      </div>
      {shown ? <PartDetails part={shown} {...{ view, commands, close }} /> : <Runs {...props} />}
    </Popover>
  );
}
