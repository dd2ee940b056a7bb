import type { SuiteBinding } from '../../harness/suite/binding.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import { paxosParts, pbftParts, referenceParts } from './reference-parts.ts';

const loaderFor = (part: object) => (): Promise<LoadedModule> => Promise.resolve(part as LoadedModule);

/**
 * Configures the hidden-test API for task 16, with the reference solutions that its attacks run against. `part` names
 * the module that the task implements.
 */
export const faultsBinding = {
  task: 'task-16-byzantine-faults',
  part: 'faults',
  exports: ['classifyFault', 'attack', 'withstands', 'withChecksum'],
  references: {
    'task-01-log-replication': loaderFor(referenceParts.leader),
    'task-02-log-matching': loaderFor(referenceParts.follower),
    'task-03-commitment': loaderFor(referenceParts.commitment),
    'task-04-state-machine': loaderFor(referenceParts.machine),
    'task-05-election-restriction': loaderFor(referenceParts.election),
    'task-11-paxos-prepare': loaderFor(paxosParts.prepare),
    'task-12-paxos-accept': loaderFor(paxosParts.accept),
    'task-17-pbft': loaderFor(pbftParts.pbft),
  },
} satisfies Partial<SuiteBinding>;
