import type { VNode } from 'preact';
import { PLAYBACK_SPEEDS, type PlaybackSpeed, type SimulationStore } from '#stores';
import { useStore } from '../../../shared/rendering/use-store.ts';

function speedLabel(speed: PlaybackSpeed): string {
  return speed === 'reading' ? 'Auto' : `${speed}×`;
}

export function SpeedSelect({ simulation }: { readonly simulation: SimulationStore }): VNode {
  const speed = useStore(simulation.$speed);
  return (
    <label class="speed">
      Playback speed
      <select
        aria-label="Playback speed"
        value={speed}
        onChange={({ currentTarget: { value } }) =>
          simulation.setSpeed(
            PLAYBACK_SPEEDS.find((candidate) => String(candidate) === value) ?? 'reading',
          )
        }
      >
        {PLAYBACK_SPEEDS.map((option) => (
          <option key={option} value={option} selected={option === speed}>
            {speedLabel(option)}
          </option>
        ))}
      </select>
    </label>
  );
}
