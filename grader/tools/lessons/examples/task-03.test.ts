import { expect, test } from 'vitest';
import { nextCommitIndex, quorumMatch } from '../../../../solutions/task-03-commitment/commitment.ts';
import type { CommitView, QuorumView } from '../../../protocols/raft/parts.ts';
import { put } from '../../../protocols/raft/script.ts';
import type { LogEntry, RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, indexHeadings, type Panel } from '../figures/grid-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

type Run = LessonRun<RaftState>;

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const HEADINGS = ['', 'index 1', 'index 2', 'index 3'];

function viewOf(lastDurableSelf: number, ...followers: readonly number[]): QuorumView {
  const matchIndex = Object.fromEntries(followers.map((index, i) => [`S${i + 2}`, index]));
  return { self: 'S1', voters: ['S1', ...Object.keys(matchIndex)], matchIndex, lastDurableSelf };
}

const keyOf = ({ command }: LogEntry) => ('key' in command ? command.key : '');
const keysOn = (run: Run) => SERVERS.map((node) => run.state(node).log.map(keyOf).join(''));

/** Draws all logs as they are now, with a thick border around `put x`. */
function panelOf(run: Run, caption: string, notes: Readonly<Record<string, string>>): Panel {
  const rows = SERVERS.map((node) => ({
    label: node,
    cells: run.state(node).log.map((entry) => ({
      text: `put ${keyOf(entry)}, term ${entry.term}`,
      fill: entry.term,
      isMarked: keyOf(entry) === 'x',
    })),
    note: notes[node] ?? '',
  }));
  return { caption, rows };
}

/** Lets `node` campaign until it reaches `term`. Only `voters` hear it. */
async function campaign(run: Run, node: string, term: number, voters: readonly string[]) {
  while (run.state(node).currentTerm < term) {
    await run.fire(node, 'election');
    await run.deliverAll({ among: [node, ...voters] });
    await run.lose();
  }
}

async function appendAndCrash(run: Run, node: string, key: string, followers: readonly string[]) {
  await run.ask(node, put(key));
  await run.deliverAll({ among: [node, ...followers] });
  await run.lose();
  await run.play({ do: 'crash', node });
}

/** Plays stages (a) to (c) of Raft's Figure 8, after which `put x` from term 2 is on a majority and S1 leads term 4. */
async function replicateOldEntry(setup: Partial<LessonSetup> = {}) {
  const log = [{ term: 1, command: { op: 'put', key: 'w', value: 'w' } }];
  const start = Object.fromEntries(SERVERS.map((node) => [node, { currentTerm: 1, log }]));
  const run = await LessonRun.start<RaftState>('task-03-commitment', { servers: 5, start, ...setup });
  await campaign(run, 'S1', 2, ['S2', 'S3']);
  await appendAndCrash(run, 'S1', 'x', ['S2']);
  const first = panelOf(run, '(a) S1 leads term 2', { S1: 'copies put x to S2, then crashes' });
  await campaign(run, 'S5', 3, ['S3', 'S4']);
  await appendAndCrash(run, 'S5', 'y', []);
  const second = panelOf(run, '(b) S5 leads term 3', {
    S1: 'down',
    S3: 'voted for S5',
    S4: 'voted for S5',
    S5: 'stores put y, then crashes',
  });
  await run.play({ do: 'restart', node: 'S1' });
  await campaign(run, 'S1', 4, ['S2', 'S3']);
  const third = panelOf(run, '(c) S1 leads term 4: put x is on a majority', {
    S1: 'copies put x to S3, then crashes',
    S2: 'voted for S1',
    S3: 'voted for S1',
    S5: 'down',
  });
  expect(keysOn(run)).toEqual(['wx', 'wx', 'wx', 'w', 'wy']);
  expect(run.state('S1')).toMatchObject({ role: 'leader', currentTerm: 4, matchIndex: { S2: 2, S3: 2 } });
  return { run, panels: [{ ...first, headings: HEADINGS.slice(0, 3) }, second, third] };
}

async function replaceS1ByS5(run: Run) {
  await run.play({ do: 'crash', node: 'S1' });
  await run.play({ do: 'restart', node: 'S5' });
  await campaign(run, 'S5', 4, []);
  await run.fire('S5', 'election');
  for (const voter of ['S4', 'S3']) {
    await run.deliver({ from: 'S5', to: voter });
    await run.deliver({ from: voter, to: 'S5' });
  }
}

test('entry 7 is the highest on a majority', async () => {
  const view = viewOf(8, 5, 8, 2, 7);
  const index = quorumMatch(view);
  const rows = view.voters.map((node) => {
    const length = view.matchIndex[node] ?? view.lastDurableSelf;
    return {
      label: node === view.self ? `${node}, leader` : node,
      cells: Array.from({ length }, (_, i) => ({ text: '', fill: i < index ? 1 : 0, isMarked: i + 1 === index })),
      note: node === view.self ? `${length} entries on disk` : `matchIndex ${length}`,
    };
  });

  expect(index).toBe(7);
  const panel = { caption: `Entry ${index} is the last entry on a majority`, headings: indexHeadings(8), rows };
  await expectFigure('task-03-majority', gridFigure('The entries that five servers have stored', [panel]));
});

test('a later leader replaces an old entry that is on a majority', async () => {
  const { run, panels } = await replicateOldEntry();
  expect(run.state('S1').commitIndex).toBeLessThan(2);
  await replaceS1ByS5(run);
  await run.play({ do: 'restart', node: 'S1' });
  await run.fire('S5', 'heartbeat');
  await run.deliverAll();

  expect(run.state('S5')).toMatchObject({ role: 'leader', currentTerm: 5 });
  expect(keysOn(run)).toEqual(['wy', 'wy', 'wy', 'wy', 'wy']);
  expect(run.violatedRule).toBeUndefined();
  const last = panelOf(run, '(d) S5 leads term 5: put x is lost', {
    S1: 'restarts later',
    S3: 'voted for S5',
    S4: 'voted for S5',
    S5: 'copies put y to the others',
  });
  await expectFigure('task-03-lost-entry', gridFigure('An entry on a majority is lost', [...panels, last]));
});

test('the rule of step 2 commits the entry that is lost', async () => {
  const replace = { nextCommitIndex: (view: CommitView) => Math.max(view.commitIndex, quorumMatch(view)) };
  const { run } = await replicateOldEntry({ replace, checkers: ['LC'] });
  expect(run.state('S1').commitIndex).toBe(2);
  await replaceS1ByS5(run);
  expect(run.violatedRule).toBe('LC');
});

test('an entry of the current term protects the old entry', async () => {
  const { run } = await replicateOldEntry();
  await run.ask('S1', put('z'));
  await run.deliverAll({ among: ['S1', 'S2', 'S3'] });
  await run.lose();
  const { commitIndex } = run.state('S1');
  await replaceS1ByS5(run);
  await run.deliverAll({ among: SERVERS.slice(1) });

  expect(commitIndex).toBe(3);
  expect(run.state('S5')).toMatchObject({ role: 'candidate', currentTerm: 5, votesGranted: ['S5', 'S4'] });
  const panel = panelOf(run, '(e) An entry from term 4 is on a majority: put x is safe', {
    S1: `commits up to index ${commitIndex}, then crashes`,
    S2: 'rejects S5',
    S3: 'rejects S5',
    S4: 'votes for S5',
    S5: 'restarts, but loses the election',
  });
  const figure = gridFigure('A new entry protects an old entry', [{ ...panel, headings: HEADINGS }]);
  await expectFigure('task-03-safe-entry', figure);
});

test('the answers to the questions', () => {
  expect(quorumMatch(viewOf(4, 4, 3, 0))).toBe(3);
  expect(quorumMatch(viewOf(4, 5, 4))).toBe(4);
  const termAt = (index: number) => [0, 2, 2, 2, 2, 2, 4][index];
  expect(nextCommitIndex({ ...viewOf(6, 6, 6), commitIndex: 0, currentTerm: 4, termAt })).toBe(6);
});
