import { swarm, type FuzzTarget } from '#harness/suite';
import { electionSpace, requestSpace, snapshotSpace } from './spaces.ts';

export const targets: readonly FuzzTarget[] = [
  swarm(electionSpace),
  { ...swarm(requestSpace), weight: 2 },
  { ...swarm(snapshotSpace, { converges: true }), weight: 2 },
];
