import type { VNode } from 'preact';
import { describeSwitchState, type SwitchView } from '#presentation';
import { Part } from '../Part.tsx';

interface NetworkSwitchProps {
  readonly device: SwitchView;
  /** The line that starts at the switch, if the layout gives it one. */
  readonly line?: number | undefined;
}

/** Draws a switch with its name. It is red if it has failed, and dark if it has no power. */
export function NetworkSwitch({ device, line }: NetworkSwitchProps): VNode {
  const { id, name, state } = device;
  return (
    <Part
      id={id}
      class={line === undefined ? 'lone-switch' : 'switch-branch'}
      name={`${name}, ${describeSwitchState(device)}`}
      data-state={state}
      data-line={line}
    >
      <span class="network-switch" data-state={state}>
        {name}
      </span>
    </Part>
  );
}
