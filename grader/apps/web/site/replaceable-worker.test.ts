import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ReplaceableWorker } from './replaceable-worker.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const advanceSeconds = (seconds: number): Promise<unknown> => vi.advanceTimersByTimeAsync(seconds * 1000);

/** Its workers take a minute to load, and then answer one call at a time. */
function slowWorker() {
  const workers: EventTarget[] = [];
  const outcomes: string[] = [];
  let terminated = 0;
  let queue = Promise.resolve();
  const worker = new ReplaceableWorker({
    name: 'compiler',
    create: () => {
      const created = Object.assign(new EventTarget(), { terminate: () => terminated++ });
      workers.push(created);
      queue = Promise.resolve();
      return created as unknown as Worker;
    },
    load: () => sleep(60_000),
  });
  const askAbout = (source: string, seconds: number): void => {
    worker.setCurrentSources([source]);
    worker
      .ask(source, () => (queue = queue.then(() => sleep(seconds * 1000))))
      .then(
        () => outcomes.push(`${source}: answered`),
        (error: unknown) => outcomes.push(`${source}: ${(error as Error).message}`),
      );
  };
  return { askAbout, outcomes, workers, terminated: () => terminated };
}

test('waits for the answer about the current text, however long it takes', async () => {
  const { askAbout, outcomes, terminated } = slowWorker();
  askAbout('a', 3000);
  await advanceSeconds(3060);
  expect([outcomes, terminated()]).toEqual([['a: answered'], 0]);
});

test('replaces a worker that is stuck on an outdated text, and repeats the other calls', async () => {
  const { askAbout, outcomes, terminated } = slowWorker();
  askAbout('endless', 1e6);
  await advanceSeconds(100);
  askAbout('fixed', 1);
  await advanceSeconds(61);
  expect([outcomes, terminated()]).toEqual([['endless: The code has changed in the meantime.', 'fixed: answered'], 1]);
});

test('on a slow device, the limit grows until typing no longer costs the worker', async () => {
  const { askAbout, outcomes, terminated } = slowWorker();
  for (const round of [1, 2, 3, 4]) {
    askAbout(`old ${round}`, 30);
    askAbout(`new ${round}`, 30);
    await advanceSeconds(300);
  }
  expect(outcomes.filter((outcome) => outcome.endsWith('answered')).map((outcome) => outcome.slice(0, 5))).toEqual([
    'new 1',
    'new 2',
    'old 3',
    'new 3',
    'old 4',
    'new 4',
  ]);
  expect(terminated()).toBe(2);
});

test.each([
  [1, 'could not be loaded'],
  [61, 'crashed'],
])('after an error at %i seconds, calls reject and the next one starts a new worker', async (seconds, problem) => {
  const { askAbout, outcomes, workers } = slowWorker();
  askAbout('a', 5);
  await advanceSeconds(seconds);
  workers[0]?.dispatchEvent(new Event('error'));
  askAbout('b', 5);
  await advanceSeconds(65);
  expect(outcomes).toEqual([expect.stringContaining(`a: The compiler ${problem}.`), 'b: answered']);
});
