import { countClients, worldAt } from '#model';
import type { Execution, Instant, Milliseconds, World } from '#model';
import { animationProgress } from './animation-progress.ts';
import type { ClientsView } from './types.ts';

/** The duration of the disconnect animation. In the model, all clients disconnect at once. */
const DISCONNECT_DURATION: Milliseconds = 400;

export function clientsView(execution: Execution, world: World, at: Instant): ClientsView {
  const { plan } = execution.run;
  const { connected, onLocalCopy, waiting } = countClients(plan, world, at);
  const count = connected + onLocalCopy + waiting;
  const { service, serviceSince: since } = world;
  const disconnectProgress =
    service.value === 'online' ? 1 : animationProgress(at - since, DISCONNECT_DURATION);
  if (disconnectProgress === 1) return { count, connected, drawn: [0, connected] };
  const connectedBefore = countClients(plan, worldAt(execution, since - 1), since - 1).connected;
  return {
    count,
    connected,
    drawn: [Math.round(connectedBefore * disconnectProgress), connectedBefore],
  };
}
