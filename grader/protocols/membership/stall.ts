import type { StalledRun, StuckNode } from '../../harness/protocol/stall.ts';
import { explainRaftStall } from '../raft/stall.ts';
import { formatConfiguration } from './configuration.ts';
import type { MembershipTypes } from './trace-types.ts';

/** Adds the configuration that the stuck server uses, because it decides which servers form a majority. */
export function explainMembershipStall(run: StalledRun<MembershipTypes>): StuckNode | undefined {
  const stuck = explainRaftStall(run);
  const server = run.reachable.find(({ id }) => id === stuck?.node);
  if (!stuck || !server) return stuck;
  const configuration = `${server.id} uses the configuration ${formatConfiguration(server.state.configuration)}.`;
  return { ...stuck, situation: [...stuck.situation, configuration] };
}
