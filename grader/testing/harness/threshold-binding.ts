import * as pbft from '../../../solutions/task-17-pbft/pbft.ts';
import type { SuiteBinding } from '../../harness/suite/binding.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';

/** The PBFT reference solution (task 17), which task 19's attacks run against. */
export const pbftReference: LoadedModule = { ...pbft };

/** Configures the hidden-test API for task 19, with `nodes` as the PBFT implementation. */
export function thresholdBinding(nodes: LoadedModule): Partial<SuiteBinding> {
  return {
    task: 'task-19-fault-threshold',
    part: 'threshold',
    exports: ['maxFaults', 'quorumRange', 'verify', 'findAttack', 'needsThirds'],
    references: { 'task-17-pbft': () => Promise.resolve(nodes) },
  };
}
