import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { loadMutant } from '../../teaching/authoring/load-mutant.ts';
import { loadPuzzles } from '../../teaching/authoring/puzzles.ts';
import type { Choice } from '../../harness/cluster/schedule.ts';
import { initialSchedule, playManualRun } from '../../harness/protocol/manual-run.ts';
import { checkersNamed, nodeFactoryOf, playableTasks } from '../../harness/protocol/registry.ts';
import { readPlayedRun } from '../progress/played-run.ts';
import { DiagramIndex } from '../../explain/diagram/diagram-index.ts';
import { leaderIn, frameAt } from '../../apps/web/cluster/frame.ts';
import { gridAt } from '../../explain/diagram/grid-model.ts';
import { sentenceOf } from '../../explain/diagram/sentence.ts';
import { discover } from '../../grading/workbook/discover.ts';
import type { Puzzle } from '../../grading/workbook/puzzle.ts';
import type { Workload } from './autopilot.ts';
import { explainStandstill } from './progress-monitor.ts';
import { startingPointsOf } from './play-setup.ts';
import { LiveRun, type LiveRunSetup } from './live-run.ts';
import '../../protocols/index.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { tasks } = await discover(root);
const partOf = (task: string): string => tasks.find(({ id }) => id === task)?.manifest.part ?? '';
const puzzles = await loadPuzzles(root, playableTasks());
const CALM: Workload = { hasRequests: true, hasFaults: false };
const QUIET: Workload = { hasRequests: false, hasFaults: false };

/** Matches a digest or signature, a raw object, and cut-off text. */
const UNREADABLE = /\b(?=\d*[a-f])[\da-f]{6,}\b|\{[^}]*(?::|=>)|\{\}|…|undefined/;

/** A whole node's data has the learner's own form, and is shown as it is. Only the grader's wrappers must not show. */
const WRAPPER = /\$[a-z]+/;

/** Opens a run, together with the page's view of it. */
async function openRun(task: string, setup: LiveRunSetup = { hasClock: true }, code?: string) {
  const part = partOf(task);
  const open = await loadMutant(root, part, code);
  const run = await LiveRun.open({ part, open, takeCalls: () => [], onStep: () => undefined }, setup);
  await run.replay(initialSchedule(part, setup.runSetup));
  const index = new DiagramIndex();
  const update = (workload = CALM) => {
    const result = run.takeUpdate(workload);
    index.apply(result.patch);
    return result;
  };
  update();
  const now = () => index.diagram.rows.at(-1)?.at ?? 0;
  const frame = () => frameAt(index, { row: index.last, fraction: 0, timeMs: now(), stepwiseUntil: 0 });
  const runUntil = async (isDone: () => boolean, workload = CALM) => {
    for (let step = 0; step < 2000 && !isDone(); step++) {
      await run.advance(workload);
      update(workload);
    }
    expect(isDone()).toBe(true);
  };
  const choose = async (choice: Choice) => {
    await run.act({ do: 'choose', choices: [choice] }, now());
    update();
  };
  const notice = () => {
    const { standstill } = update();
    return standstill && explainStandstill(standstill, { runsLearnerCode: code !== undefined, hasRandomFaults: false });
  };
  const runUntilSentence = (pattern: RegExp) => runUntil(() => pattern.test(sentenceOf(index, index.last)));
  return { notice, runUntilSentence, run, index, part, open, update, now, frame, runUntil, choose };
}

const rowsOf = (index: DiagramIndex) => [...index.diagram.rows.keys()];

/** Returns the sentences, the transcripts and the messages' labels. */
function textsOf(index: DiagramIndex): readonly string[] {
  const { rows, arrows } = index.diagram;
  return [
    ...rowsOf(index).map((row) => sentenceOf(index, row)),
    ...rows.slice(1).flatMap(({ lines }) => lines.filter((line) => !line.startsWith('    '))),
    ...arrows.flatMap(({ label, token }) => [label, token?.text ?? '']),
  ];
}

/** Plays a puzzle's stored solution, and collects the button that takes each step. */
async function playSolution({ task, code, breaks, schedule, opening }: Puzzle) {
  const played = await openRun(task, { hasClock: false, runSetup: { checkers: [breaks] } }, code);
  await played.run.replay(schedule.slice(played.run.schedule.length, opening));
  const buttons: (string | undefined)[] = [];
  for (const { choice } of schedule.slice(opening)) {
    buttons.push(played.run.labelOf(choice));
    await played.choose(choice);
  }
  return { ...played, buttons };
}

test.each(puzzles)('$name: buttons solve the puzzle, and no text shows a digest or raw object', async (puzzle) => {
  const { index, buttons } = await playSolution(puzzle);
  expect(buttons).not.toContain(undefined);
  expect(index.diagram.ending?.rule).toContain(checkersNamed([puzzle.breaks])[0]?.name);
  expect([...new Set([...textsOf(index), ...buttons])].filter((text) => UNREADABLE.test(text ?? ''))).toEqual([]);
  const markedAt = (row: number) => gridAt(index, row).rows.filter(({ offendingIndex }) => offendingIndex);
  expect(markedAt(index.last - 1)).toEqual([]);
  if (puzzle.breaks === 'LC') {
    const [marked] = markedAt(index.last);
    expect(index.diagram.ending?.summary).toMatch(
      new RegExp(`^${marked?.id} .* lacks entry ${marked?.offendingIndex} `),
    );
  }
});

test('names a block by a letter, points out a conflicting vote and keeps the full state available', async () => {
  const { run, index, buttons } = await playSolution(
    puzzles.find(({ name }) => name === 'late-timeout') ?? expect.fail(),
  );
  expect(sentenceOf(index, index.last)).toContain('prevotes nil after prevoting A');
  expect(index.diagram.aliases).toEqual([{ name: 'A', value: 'block 1 of S1, round 0' }]);
  expect(index.diagram.ending?.summary).toMatch(/\bA\b/);
  expect(buttons).toContain('S2: Deliver proposal r0: A from S1');
  const { details } = run.inspect({ kind: 'node', node: 'S2' });
  expect(details.find((field) => field.startsWith('signed: '))).toMatch(/"type":"prevote"\}\}$/);
});

test.each(playableTasks())('%s: runs by itself, survives random faults, and replays alike', async (task) => {
  const { run, index, part, open, update, runUntil } = await openRun(task);
  const hasProgress = () => /\b(?:applies|decides|executes|returns|commits)\b/.test(sentenceOf(index, index.last));
  await runUntil(hasProgress);
  const faulty = { hasRequests: true, hasFaults: true };
  for (let step = 0; step < 150; step++) await run.advance(faulty);
  const { hash, patch } = update(faulty);
  expect(patch.ending).toBeNull();
  expect(run.schedule.some(({ choice }) => choice.do === 'crash' || choice.do === 'cut')).toBe(true);
  const unreadable = nodeFactoryOf(part).isWholeNode ? WRAPPER : UNREADABLE;
  expect([...new Set(textsOf(index))].filter((text) => unreadable.test(text))).toEqual([]);

  const nodes = index.diagram.nodes.map(({ id }) => id);
  expect(readPlayedRun(JSON.stringify({ task, schedule: run.schedule }), '', { task, nodes })).toEqual(run.schedule);
  expect((await playManualRun(part, run.schedule, open)).run.trace.hash()).toBe(hash);
  // Rewinding draws the run again from its schedule.
  const replayed = await openRun(task);
  await replayed.run.replay(run.schedule.slice(replayed.run.schedule.length));
  replayed.update();
  expect(replayed.index.diagram).toEqual(index.diagram);
});

describe('a Raft cluster', () => {
  const task = 'task-01-log-replication';
  const statusesOf = (index: DiagramIndex, row = index.last) =>
    gridAt(index, row).rows.map(({ entries }) => entries[0]?.status);

  async function withEntryInFlight() {
    const played = await openRun(task);
    const carriers = () => played.frame().messages.filter(({ token }) => token.kind === 'value');
    await played.runUntil(() => carriers().length === 2);
    const { arrow, index: arrowIndex } = carriers()[0] ?? expect.fail();
    const click = async (label: string) => {
      const { actions } = played.run.inspect({ kind: 'message', key: arrow.key ?? '', dueAt: arrow.dueAt });
      await played.run.act(
        actions.find((one) => one.label.startsWith(label))?.action ?? expect.fail(label),
        played.now(),
      );
      played.update();
    };
    const arrivals = () => played.index.diagram.arrows.filter(({ key, to }) => key === arrow.key && to !== undefined);
    return { ...played, arrow, arrowIndex, click, arrivals };
  }

  test('shows an entry as unwritten, then as stored, then as committed', async () => {
    const { index, frame, runUntil } = await openRun(task);
    await runUntil(() => statusesOf(index).every((status) => status === 'committed'));
    const follower = frame().nodes.findIndex(({ role }) => role === 'follower');
    const history = new Set(rowsOf(index).map((row) => statusesOf(index, row)[follower]));
    expect([...history]).toEqual([undefined, 'unwritten', 'uncommitted', 'committed']);
    expect(frame().nodes.map(({ timeout }) => timeout?.label)).toEqual(
      frame().nodes.map(({ role }) => (role === 'leader' ? undefined : 'election timer')),
    );
  });

  test("elects another leader after a crash, and shows the old one's disk", async () => {
    const { index, frame, runUntil, choose } = await openRun(task);
    await runUntil(() => statusesOf(index).includes('committed'));
    const { id = '', era } = leaderIn(frame().nodes) ?? {};
    await choose({ do: 'crash', node: id });
    expect(sentenceOf(index, index.last)).toBe(`${id} crashes.`);
    await runUntil(() => leaderIn(frame().nodes) !== undefined);
    expect(leaderIn(frame().nodes)?.era).not.toBe(era);
    const row = gridAt(index, index.last).rows.find((one) => one.id === id);
    expect(row).toMatchObject({ isDown: true, entries: { 0: { text: '1', status: 'uncommitted' } } });
    expect(index.milestones.map(({ kind }) => kind)).toEqual(['election', 'crash', 'election']);
  });

  test("marks the leader's matchIndex and nextIndex in each follower's row", async () => {
    const { index, runUntil } = await openRun(task);
    await runUntil(() => statusesOf(index).includes('committed'));
    const { rows, leader } = gridAt(index, index.last);
    const marks = rows
      .filter(({ id }) => id !== leader)
      .map(({ matchIndex, nextIndex }) => `${matchIndex} ${nextIndex}`);
    expect(marks.sort()).toEqual(['0 1', '1 2']);
  });

  test('reconnects one link and leaves the others cut', async () => {
    const { index, run, choose } = await openRun(task);
    await choose({ do: 'cut', node: 'S1' });
    await run.act(run.inspect({ kind: 'link', nodes: ['S1', 'S2'] }).actions[0]?.action ?? expect.fail(), 0);
    await choose({ do: 'note', text: 'only S1 and S3 are apart' });
    expect(index.cutLinksAt(index.last)).toEqual([
      [0, 2],
      [2, 0],
    ]);
  });

  test.each([
    ['Drop', 0],
    ['Deliver now', 1],
    ['Duplicate', 2],
  ])('delivers a message as often as “%s” says', async (label, count) => {
    const { click, arrivals, runUntil, now, arrow } = await withEntryInFlight();
    await click(label);
    await runUntil(() => now() > (arrow.dueAt ?? 0) + 40, QUIET);
    expect(arrivals()).toHaveLength(count);
  });

  test('lets later messages overtake a delayed one', async () => {
    const { click, arrivals, runUntil, index, arrow } = await withEntryInFlight();
    await click('Delay');
    await runUntil(() => arrivals().length > 0, QUIET);
    expect(index.diagram.rows.at(-1)?.at).toBe((arrow.dueAt ?? 0) + 100);
    const overtakers = index.diagram.arrows.filter(
      ({ from, to, receiver }) => receiver === arrow.receiver && from > arrow.from && to !== undefined,
    );
    expect(overtakers).not.toEqual([]);
  });

  test.each(['Delay', 'Duplicate'])('remembers “%s” when the run is replayed', async (label) => {
    const { click, run, update, index } = await withEntryInFlight();
    await click(label);
    const replayed = await openRun(task, { hasClock: true, reschedules: update().reschedules });
    await replayed.run.replay(run.schedule.slice(replayed.run.schedule.length));
    replayed.update();
    expect(replayed.index.diagram.arrows).toEqual(index.diagram.arrows);
  });

  test('lets time pass until a timer that the learner fires is due', async () => {
    const { frame, choose, now } = await openRun(task);
    const { leftMs } = frame().nodes[2]?.timeout ?? expect.fail();
    await choose({ do: 'fire', node: 'S3', timer: 'election' });
    expect(now()).toBe(leftMs);
    expect(frame().nodes.map(({ role }) => role)).toEqual(['follower', 'follower', 'candidate']);
  });

  test('reports a request that nobody can take', async () => {
    const { run, choose } = await openRun(task);
    for (const node of ['S1', 'S2']) await choose({ do: 'crash', node });
    expect(await run.act({ do: 'request' }, 0)).toBe(true);
    await choose({ do: 'crash', node: 'S3' });
    expect(await run.act({ do: 'request' }, 0)).toBe(false);
  });

  test('loses a message whose link is cut on its way', async () => {
    const { choose, runUntil, index, arrow, arrowIndex, now } = await withEntryInFlight();
    await choose({ do: 'cut', node: index.diagram.nodes[arrow.receiver]?.id ?? '' });
    await runUntil(() => now() > (arrow.dueAt ?? 0), QUIET);
    expect(index.diagram.arrows[arrowIndex]).toMatchObject({ fate: 'lost' });
  });

  test("after a failed run, doesn't deliver the messages that the run never delivered", async () => {
    const { run: first, runUntil, frame } = await openRun(task);
    await runUntil(() => frame().messages.length === 2);
    const { run, index, update } = await openRun(task, { hasClock: true, failedSchedule: first.schedule });
    await run.replay(first.schedule.slice(run.schedule.length));
    for (let step = 0; step < 5; step++) await run.advance(QUIET);
    update();
    expect(index.diagram.arrows.slice(0, 2)).toMatchObject([{ fate: 'lost' }, { fate: 'lost' }]);
  });
});

describe('a Tendermint cluster', () => {
  const task = 'task-20-tendermint';
  const [fresh, earlier] = startingPointsOf(partOf(task), {});

  test.each([0, 20])('changes the round after a crash at %i ms, and lets the validator catch up', async (atMs) => {
    const { run, frame, update, choose, runUntilSentence, notice } = await openRun(task, {
      hasClock: true,
      runSetup: fresh.runSetup,
    });
    await run.advance(CALM, atMs);
    await run.act({ do: 'crash-next-proposer' }, atMs);
    update();
    const { id } = frame().nodes.find(({ condition }) => condition === 'down') ?? expect.fail();
    await runUntilSentence(/prevote\(height [23], round 0: nil/);
    await runUntilSentence(/starts round 1/);
    await runUntilSentence(/starts height 5/);
    await choose({ do: 'restart', node: id });
    await runUntilSentence(new RegExp(`^${id} .*starts height [7-9]`));
    expect(notice()).toBeUndefined();
  });

  test('still opens a run of one height, and says that it is over', async () => {
    const { run, notice } = await openRun(task, { hasClock: true, runSetup: earlier?.runSetup });
    await run.advance(CALM, 1000);
    expect(earlier?.successor).toBe(fresh);
    expect(notice()).toBe('This run is over: its last height, 1, is decided. Press Start over.');
  });
});

describe('a run without progress', () => {
  test.each([
    ['task-05-election-restriction', 'crash', ['S1', 'S2'], /2 of S1, S2, S3, but only 1 is up. Press Repair/],
    ['task-17-pbft', 'cut', ['S2', 'S1'], /3 of .* largest connected group has 2/],
    ['task-17-pbft', 'cut', ['S1'], /primary S1 .* no view change/],
    ['view-change', 'cut', ['S1', 'S2'], /largest connected group has 2/],
    ['task-20-tendermint', 'crash', ['S1', 'S2'], /only 2 are up/],
    ['viewstamped', 'crash', ['S1', 'S2'], /lost their memory.*Press Start over/],
    ['lock-service', 'crash', ['S1', 'S4'], /S4 is the only storage server/],
    ['membership', 'crash', ['S1', 'S2'], /a quorum is/],
  ] as const)('%s: explains the last %s of %j', async (task, fault, nodes, expected) => {
    const { choose, notice } = await openRun(task);
    for (const node of nodes) {
      expect(notice()).toBeUndefined();
      await choose({ do: fault, node });
    }
    expect(notice()).toMatch(expected);
  });

  test('says that Paxos is over once every proposer knows the value', async () => {
    const { runUntil, notice } = await openRun('task-12-paxos-accept');
    await runUntil(() => notice() !== undefined);
    expect(notice()).toMatch(/^This run is over.*Press Start over/);
  });

  test("doesn't blame lost messages for an unwritten view change", async () => {
    const reference = readFileSync(`${root}/solutions/electives/view-change/view-change.ts`, 'utf8');
    const code = reference.replace('export function onTimeout', '$&() {}\nfunction unused');
    const { runUntil, now, choose, notice } = await openRun('view-change', { hasClock: true }, code);
    await runUntil(() => now() >= 70);
    await choose({ do: 'cut', node: 'S1' });
    await runUntil(() => notice() !== undefined);
    expect(notice()).toMatch(/^The cluster makes no progress.*may be in your code/);
  });

  test.each([
    [0, 'your code made no progress before that either'],
    [900, 'no fault has caused that. Your code may be unfinished'],
  ])('points to unfinished code, despite a fault at %i ms', async (atMs, expected) => {
    const reference = readFileSync(`${root}/solutions/task-17-pbft/pbft.ts`, 'utf8');
    const code = reference.replace('export function onCommit', '$&() {}\nfunction unused');
    const { runUntil, now, choose, notice } = await openRun('task-17-pbft', { hasClock: true }, code);
    await runUntil(() => now() >= atMs);
    await choose({ do: 'cut', node: 'S1' });
    expect(notice()).toContain(expected);
  });
});
