import { pbftRules, type Explored } from '#harness/suite';
import type { NodeId } from '#tasks/task-17-pbft';

/** Four replicas, whose primary sends only the messages in a model's `setup` and `lies`. */
export const byzantinePrimary: Pick<
  Explored,
  'servers' | 'clients' | 'adversaries' | 'may' | 'checkers' | 'statesMax'
> = {
  servers: 4,
  clients: 2,
  adversaries: { S1: { do: 'puppet' } },
  may: [],
  checkers: ['NO-EQUIV', 'PREP-AGREE', 'BFT-AGREE'],
  statesMax: 200_000,
};

/** The goal that `node` executes a request in some order of events. */
export const canExecute = (node: NodeId): NonNullable<Explored['goals']>[number] => ({
  node,
  when: [{ field: 'lastExecuted', is: 1 }],
  otherwise: `${node} never reaches lastExecuted = 1`,
  rule: pbftRules.progress,
});
