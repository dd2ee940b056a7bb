import type { Catalogue } from '../change-plan.ts';
import { multiPaxos } from './multi-paxos.ts';
import { paxos } from './paxos.ts';
import { pbft } from './pbft.ts';
import { raft } from './raft.ts';
import { tendermint } from './tendermint.ts';

// The evidence for each key. Safety: a scripted run violates an end-to-end property, and the reference survives it.
// Liveness: a scripted run is stuck after 300 timeouts without faults, the reference is not, and no invariant fails in
// 200 random runs. Nothing: the changed reference passes all suites of its task.

export const catalogues: readonly Catalogue[] = [raft, paxos, multiPaxos, pbft, tendermint];
