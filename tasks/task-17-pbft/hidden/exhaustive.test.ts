import { explore, forgeriesOf, pbftMessages, pbftRules, requestOf, say, test, type Explored } from '#harness/suite';
import type { NodeId } from '#tasks/task-17-pbft';

const checkers = ['NO-EQUIV', 'PREP-AGREE', 'BFT-AGREE'] as const satisfies Explored['checkers'];

/**
 * Two requests for sequence number 1. The Byzantine primary may send any message that it can sign about them, to any
 * backup at any time.
 */
const [x, y] = [pbftMessages(requestOf('C1', 1)), pbftMessages(requestOf('C2', 1))];
const backups: readonly NodeId[] = ['S2', 'S3', 'S4'];

const byzantinePrimaryOptions: Pick<
  Explored,
  'servers' | 'clients' | 'adversaries' | 'may' | 'checkers' | 'statesMax'
> = {
  servers: 4,
  clients: 2,
  adversaries: { S1: { do: 'puppet' } },
  may: [],
  checkers,
  statesMax: 200_000,
};

const canExecute = (node: NodeId): NonNullable<Explored['goals']>[number] => ({
  node,
  when: [{ field: 'lastExecuted', is: 1 }],
  otherwise: `${node} never reaches lastExecuted = 1`,
  rule: pbftRules.progress,
});

test('tolerates a Byzantine primary, regardless of message order', async () => {
  await explore({
    ...byzantinePrimaryOptions,
    name: 'the primary sends arbitrary messages to S2 and S3, also under the name of S4, which is silent; messages may be reordered, duplicated or lost',
    network: 'reordering',
    setup: [{ do: 'crash', node: 'S4' }],
    lies: forgeriesOf('S1', [x, y], { to: ['S2', 'S3'], names: ['S4'] }),
    goals: [canExecute('S2'), canExecute('S3')],
  });
  await explore({
    ...byzantinePrimaryOptions,
    name: 'the primary votes for two requests, and proposes one to S2 and S3 and the other to S3 and S4; messages arrive at once or are lost',
    network: 'immediate',
    setup: forgeriesOf('S1', [x, y], { kinds: ['prepare', 'commit'] }).flatMap(({ from, message }) =>
      say(from, backups, message),
    ),
    lies: [
      ...forgeriesOf('S1', [x], { to: ['S2', 'S3'], kinds: ['pre-prepare'] }),
      ...forgeriesOf('S1', [y], { to: ['S3', 'S4'], kinds: ['pre-prepare'] }),
    ],
    // Only S3 must be able to execute, because it can accept either request. S2 or S4 may be stuck: a solution that
    // stores one vote per replica can execute only one of the two requests.
    goals: [canExecute('S3')],
  });
});
