import { expect, test } from 'vitest';
import type { Run } from '../../harness/cluster/simulation.ts';
import type { CodeHost } from '../../harness/cluster/code-host.ts';
import { repeatRun } from './repeat-run.ts';

const attemptFor = (overrides: Partial<Run>) =>
  repeatRun(() => Promise.resolve({ trace: { events: [] }, ...overrides } as unknown as Run))({} as CodeHost);

test('treats a run that exceeds a limit as an error', async () => {
  expect(await attemptFor({ exceeded: { kind: 'queue', limit: 9 } })).toMatchObject({
    failure: 'queue',
    isError: true,
  });
  expect(await attemptFor({})).toEqual({ steps: [], isError: false, run: { trace: { events: [] } } });
});
