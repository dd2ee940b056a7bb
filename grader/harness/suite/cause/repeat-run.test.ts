import { expect, test } from 'vitest';
import type { Run } from '../../cluster/simulation.ts';
import type { Holder } from '../holder.ts';
import { repeatRun } from './repeat-run.ts';

const ended = (how: Partial<Run>) =>
  repeatRun(() => Promise.resolve({ trace: { events: [] }, ...how } as unknown as Run))({} as Holder);

test('of a run that would never end, the last call tells as much as of an error', async () => {
  expect(await ended({ ceiling: { ceiling: 'queue', limit: 9 } })).toMatchObject({ failure: 'queue', isError: true });
  expect(await ended({})).toEqual({ deeds: [], isError: false });
});
