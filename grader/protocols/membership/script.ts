import { serversOf } from '../../harness/cluster/run-conditions.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { ChangeRequest } from './parts.ts';

export const addServer = (server: NodeId): ChangeRequest => ({ type: 'AddServer', server });

export const removeServer = (server: NodeId): ChangeRequest => ({ type: 'RemoveServer', server });

/** A cluster whose first `members` servers form the initial configuration, followed by `spares` other machines. */
export function foundedBy(members: number, spares = 0): Required<Pick<Scenario, 'servers' | 'start'>> {
  const servers = members + spares;
  const baseConfiguration = { index: 0, servers: serversOf({ servers: members }) };
  return { servers, start: Object.fromEntries(serversOf({ servers }).map((id) => [id, { baseConfiguration }])) };
}
