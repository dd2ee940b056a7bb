import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { History } from '../cluster/history.ts';
import type { ProcessCluster } from '../cluster/process-cluster.ts';
import { LiveStore } from './live-store.ts';

test.each([
  ['nothing', true],
  ['the silent server', true],
  ['another program', false],
])('when %s keeps the machine busy, a stall points to the code: %s', async (load, pointsToCode) => {
  let isPaused = false;
  const cluster = {
    group: { ids: ['n1'], down: [], pause: () => (isPaused = true), resume: () => (isPaused = false) },
    failures: [],
    hasEnded: () => false,
    call: () => Promise.resolve(null),
    attempt: () => Promise.resolve({ node: 'n1', delivery: 'unanswered', outcome: { type: 'fail', why: 'timeout' } }),
  } as unknown as ProcessCluster;
  const history = new History(join(scratchFolder(), 'history.jsonl'));
  onTestFinished(() => history.close());
  const watchLoad = () => () => load === 'another program' || (load === 'the silent server' && !isPaused);
  const store = new LiveStore({ cluster, history, session: 1, isTask: true, progressMsMax: 0, watchLoad });
  const text = (await store.execute({ name: 'request', operation: { type: 'read', key: '1' } })).join();
  expect(store).toMatchObject({ stallCount: 1, hasUnexplainedStall: pointsToCode });
  expect(/should have succeeded|endless loop/.test(text)).toBe(pointsToCode);
  expect(isPaused).toBe(false);
});
