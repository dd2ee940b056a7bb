/** The list of protocols. Export a new protocol here to register it. */
export { comparison } from './comparison/index.ts';
export { faults } from './byzantine-faults/index.ts';
export { lockService } from './lock-service/index.ts';
export { membership } from './membership/index.ts';
export { multiPaxos } from './multi-paxos/index.ts';
export { paxos } from './paxos/index.ts';
export { pbft } from './pbft/index.ts';
export { raft } from './raft/index.ts';
export { tendermint } from './tendermint/index.ts';
export { viewChange } from './view-change/index.ts';
export { viewstamped } from './viewstamped/index.ts';
export { wholeRaft } from './whole-raft/index.ts';
