import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadMutant } from '../../../../teaching/authoring/load-mutant.ts';
import type { Choice } from '../../../../harness/cluster/schedule.ts';
import { sentenceOf } from '../../../../explain/diagram/sentence.ts';
import { serveEngine, type EngineMessage, type EngineRequest } from '../../play/engine.ts';
import type { EngineThread } from '../../play/engine-thread.ts';
import { PlaySession } from '../../play/play-session.ts';
import { clusterStateAt, type Scene } from './scene.ts';
import { RAFT_PART } from './raft-cluster.ts';
import { SceneGuide } from './scene-guide.ts';
import { SCENES } from './scenes.ts';
import '../../../../protocols/index.ts';

const root = fileURLToPath(new URL('../../../../..', import.meta.url));
const open = await loadMutant(root, RAFT_PART);
const FRAME_MS = 100;

/** Runs the worker's side in this thread, with frames that don't wait. */
function startEngine(): EngineThread {
  const worker = new EventTarget();
  let [now, respond] = [0, (_: EngineMessage): void => undefined];
  vi.stubGlobal('self', worker);
  vi.stubGlobal('postMessage', (message: EngineMessage) => {
    if (message !== 'heartbeat' && !('started' in message)) respond(structuredClone(message));
  });
  vi.stubGlobal('requestAnimationFrame', (draw: (now: number) => void) => setImmediate(() => draw((now += FRAME_MS))));
  onTestFinished(() => void vi.unstubAllGlobals());
  const nothing = (): Promise<undefined> => Promise.resolve(undefined);
  serveEngine(RAFT_PART, {
    open,
    load: nothing,
    takeCalls: () => [],
    findPath: nothing,
    findActiveSteps: nothing,
    findDifference: nothing,
  });
  const send = (data: EngineRequest): Promise<EngineMessage> =>
    new Promise((resolve) => {
      respond = resolve;
      worker.dispatchEvent(new MessageEvent('message', { data }));
    });
  return { send } as unknown as EngineThread;
}

async function openScene(name: string) {
  const session = new PlaySession(startEngine(), false);
  const { playback } = session;
  const guide = await SceneGuide.open(SCENES[name] as Scene, session);
  onTestFinished(() => playback.pause());
  /** Returns each server's role, term and log. A `*` marks a committed entry, and a `?` one that is not on disk. */
  const screen = (): readonly string[] =>
    clusterStateAt(playback.index, playback.cursor.row).servers.map(({ id, role, term, isCutOff, log }) => {
      const entries = log.map(
        ({ text, status }) => text + ({ committed: '*', unwritten: '?' }[status as string] ?? ''),
      );
      return [id, role, term, isCutOff && 'cut off', `[${entries.join(' ')}]`].filter(Boolean).join(' ');
    });
  const pausedAt = (beat: number): Promise<void> =>
    vi.waitFor(() => expect([guide.beatNumber, guide.phase]).toEqual([beat, 'paused']), {
      timeout: 50_000,
      interval: 5,
    });
  /** Makes the next move, and returns the sentences of its events. */
  const proceed = async (): Promise<string> => {
    const [from, beat] = [playback.cursor.row, guide.beatNumber];
    await guide.proceed();
    await pausedAt(beat + 1);
    const { index, cursor } = playback;
    return Array.from({ length: cursor.row - from }, (_, i) => sentenceOf(index, from + 1 + i)).join('\n');
  };
  const choose = (choice: Choice): Promise<void> => session.act({ do: 'choose', choices: [choice] });
  return { guide, playback, screen, proceed, pausedAt, choose };
}

test('the introduction has a place for each scene', () => {
  const places = readFileSync(join(root, 'tasks/README.md'), 'utf8').matchAll(/data-scene="(.*?)"/g);
  expect([...places].map(([, name]) => name)).toEqual(Object.keys(SCENES));
});

test('the election scene says what the screen shows', async () => {
  const { guide, screen, proceed } = await openScene('election');
  expect(guide.beat.text).toContain("S1's will run out first");
  expect(screen()).toEqual(['S1 follower term 0 []', 'S2 follower term 0 []', 'S3 follower term 0 []']);

  expect(await proceed()).toMatchInlineSnapshot(`
    "S1's election timer fires, so it stands for election in term 1.
    S1 finishes writing to its disk and sends RequestVote(term 1, last entry 0 of term 0) to S2, S3."
  `);
  expect(screen()[0]).toBe('S1 candidate term 1 []');
  expect(guide.beat.text).toContain('S1 has timed out, so it is a candidate in term 1');

  expect((await proceed()).match(/^S1 .*vote.*/gm)).toEqual([expect.stringContaining('heartbeat')]);
  expect(guide.beat.text).toMatch(/^One “yes”.*S1 is the leader of term 1/);

  expect((await proceed()).match(/^S\d(?= .*heartbeat.* S1)/gm)).toEqual(['S2', 'S3']);

  expect(await proceed()).toMatch(/^S3 .*vote\(term 2\).* S2.* leader/m);
  expect(guide.beat.text).toContain("S3 timed out, and has won term 2 with S2's vote");
  expect(screen()).toEqual(['S1 down []', 'S2 follower term 2 []', 'S3 leader term 2 []']);
  expect(guide.beat.next).toBeUndefined();
});

test('the write scene says what the screen shows', async () => {
  const { guide, screen, proceed } = await openScene('write');
  const logs = (): string =>
    screen()
      .join()
      .match(/\[.*?\]/g)
      ?.join(' ') ?? '';
  expect([guide.beat.text.slice(0, 16), logs()]).toEqual(['S1 is the leader', '[] [] []']);

  expect(await proceed()).toMatch(/AppendEntries\(entry 1\).* S2, S3/);
  expect(logs()).toBe('[1] [] []');

  expect((await proceed()).split('\n').at(-1)).toMatchInlineSnapshot(
    `"S2 finishes writing to its disk and sends success to S1."`,
  );
  expect(guide.beat.text).toContain('S2 has written entry 1');
  expect(logs()).toBe('[1] [1] [1?]');

  expect((await proceed()).match(/^S1 .*/gm)).toMatchInlineSnapshot(`
    [
      "S1 receives success from S2, commits entry 1, applies entry 1, put x1: ok, and replies to the client's put x1: ok.",
    ]
  `);
  expect(logs()).toBe('[1*] [1] [1]');

  expect((await proceed()).match(/S\d(?= .*applies entry 1)/g)).toEqual(['S2', 'S3']);
  expect(logs()).toBe('[1*] [1*] [1*]');
  expect(guide.beat.next).toBeUndefined();
});

test('the partition scene says what the screen shows', async () => {
  const { guide, screen, proceed } = await openScene('partition');
  const majority = (log: string): readonly string[] => [
    `S2 leader term 2 ${log}`,
    ...['S3', 'S4', 'S5'].map((id) => `${id} follower term 2 ${log}`),
  ];
  expect(guide.beat.text).toContain('S1 is the leader of term 1');
  expect(screen().filter((server) => server.endsWith('[1*]'))).toHaveLength(5);

  await proceed();
  expect(screen()[0]).toBe('S1 leader term 1 cut off [1*]');

  let events = await proceed();
  expect(guide.beat.text).toMatch(/^S1 has stored entry 2.*elected S2 in term 2/);
  expect(screen()).toEqual(['S1 leader term 1 cut off [1* 1]', ...majority('[1*]')]);

  events += await proceed();
  expect(guide.beat.text).toContain("S2, S3, S4 and S5 have committed a different entry 2. S1's");
  expect(screen()).toEqual(['S1 leader term 1 cut off [1* 1]', ...majority('[1* 2*]')]);

  events += await proceed();
  expect(guide.beat.text).toContain("S1 saw a higher term and stepped down, and S2's entry 2");
  expect(screen()).toEqual(['S1 follower term 2 [1* 2*]', ...majority('[1* 2*]')]);
  expect(events.match(/^S1 .*client.*\bok\b.*/gm)).toEqual([expect.stringContaining(': not ok')]);
  expect(guide.beat.next).toBeUndefined();
});

test('a move that the reader makes in the ring counts', async () => {
  const { choose, pausedAt } = await openScene('partition');
  await choose({ do: 'cut', node: 'S1' });
  await pausedAt(2);
});

test('the guide falls silent when the reader interferes or goes back, and can return to a beat', async () => {
  const { guide, playback, screen, proceed, choose } = await openScene('write');
  const atFirstBeat = screen();
  await proceed();
  const atSecondBeat = screen();
  playback.goTo(playback.cursor.row - 1);
  expect(guide.phase).toBe('away');
  playback.stepForward();
  expect(guide.phase).toBe('paused');

  // The next beat's condition will hold, but its text would be untrue.
  await choose({ do: 'crash', node: 'S1' });
  while (!screen()[1]?.endsWith('[1]')) await guide.session.advance();
  expect([guide.beatNumber, guide.phase]).toEqual([2, 'away']);

  await guide.returnTo(2);
  expect([guide.phase, screen()]).toEqual(['paused', atSecondBeat]);
  await proceed();
  await guide.returnTo(1);
  expect([guide.beatNumber, guide.phase, screen()]).toEqual([1, 'paused', atFirstBeat]);
  await proceed();
  expect(screen()).toEqual(atSecondBeat);
});
