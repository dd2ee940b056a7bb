import { explore, forgeriesOf, pbftMessages, pbftRules, requestOf, say, test, type Explored } from '#harness/suite';
import type { NodeId } from '#tasks/task-18-equivocation';

const checkers = ['NO-EQUIV', 'ACCURACY', 'PREP-AGREE', 'BFT-AGREE'] as const satisfies Explored['checkers'];

/** Two requests for sequence number 1. The Byzantine primary may propose either to S2 or S3 at any time. */
const [x, y] = [pbftMessages(requestOf('C1', 1)), pbftMessages(requestOf('C2', 1))];

type Goal = NonNullable<Explored['goals']>[number];

const canExecute = (node: NodeId): Goal => ({
  node,
  when: [{ field: 'lastExecuted', is: 1 }],
  otherwise: `${node} never reaches lastExecuted = 1`,
  rule: pbftRules.progress,
});

const canGetEvidence = (node: NodeId): Goal => ({
  node,
  when: [{ field: 'reported.0.first.signer', is: 'S1' }],
  otherwise: `${node} never reports evidence against the primary`,
  rule: pbftRules.detection,
});

test('tolerates and detects an equivocating primary, regardless of message order', () =>
  explore({
    name: 'the primary commits to one of two requests, and proposes either to S2 and S3; S4 is silent; messages may be reordered, duplicated or lost',
    servers: 4,
    clients: 2,
    adversaries: { S1: { do: 'puppet' } },
    network: 'reordering',
    setup: [{ do: 'crash', node: 'S4' }, ...say('S1', ['S2', 'S3'], x.commit('S1')), { do: 'deliver' }],
    may: [],
    anyTimerBut: [],
    lies: forgeriesOf('S1', [x, y], { to: ['S2', 'S3'], kinds: ['pre-prepare'] }),
    goals: [canExecute('S2'), canExecute('S3'), canGetEvidence('S2'), canGetEvidence('S3')],
    checkers,
    statesMax: 200_000,
    // Limits the search to about a second for solutions that store and forward more.
    runsMax: 5000,
  }));
