// Runs in which each disk write for one StorageWrite is the last before a crash. A row's restart follows all of them.

import { crashesAfterWrites, lockRules, simulateAll, traces, wait, wrong } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { NodeId, Plain, StorageState } from '#tasks/electives/lock-service';
import { writeWith } from './calls.ts';

const sendWrite = (from: NodeId, token: number, value: Plain): readonly ScriptStep[] => [
  { do: 'inject', from, to: 'S2', message: writeWith(token, value) },
  wait(50),
];

/** The clients are paused, so that they get no replies to requests that they didn't send. */
const oneWrite: Scenario = {
  name: 'the storage server S2 gets a write with token 2',
  servers: 2,
  clients: 2,
  manualTimers: ['election'],
  script: [{ do: 'pause', node: 'C1' }, { do: 'pause', node: 'C2' }, ...sendWrite('C2', 2, 'new')],
};

/** The crash may undo the write, which has no reply yet. If the value has survived, its token must have too. */
const expectFence: NonNullable<Scenario['reactions']> = function* (run) {
  const value = (): Plain => (run.state('S2') as unknown as StorageState).values['a'];
  if (value() !== 'new') return;
  yield* sendWrite('C1', 1, 'late');
  if (value() === 'late')
    yield {
      do: 'fail',
      rule: lockRules.lateWrites,
      summary:
        'S2 has restarted with the value of token 2, and then let a write with token 1 replace it; a value must never reach the disk before its token',
      got: 'the value "late"',
      expected: 'no disk write that holds a value without its token',
      nodes: ['S2'],
      wrong: wrong.disk('fences'),
    };
};

/** Runs `oneWrite` to find the disk writes of S2, and then once more for each of them, with a crash after it. */
export async function crashAfterEachWrite(): Promise<void> {
  const checkers = ['FENCING'];
  const runs = await traces({ scenario: oneWrite, checkers, seeds: 1 });
  const scenarios = crashesAfterWrites(oneWrite, runs, { node: 'S2', recovery: expectFence });
  await simulateAll({ scenarios, checkers, seeds: 1 });
}
