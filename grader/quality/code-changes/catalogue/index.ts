import type { Catalogue } from '../change-plan.ts';
import { multiPaxos } from './multi-paxos.ts';
import { paxos } from './paxos.ts';
import { pbft } from './pbft.ts';
import { raft } from './raft.ts';
import { tendermint } from './tendermint.ts';

export const catalogues: readonly Catalogue[] = [raft, paxos, multiPaxos, pbft, tendermint];
