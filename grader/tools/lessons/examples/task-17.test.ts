import { expect, test } from 'vitest';
import { pbftMessages, invoke, put, requestOf, signedBy } from '../../../protocols/pbft/script.ts';
import type { PbftState } from '../../../protocols/pbft/state.ts';
import { initialCheckpoint, type Replica } from '../../../protocols/view-change/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, type GridRow } from '../figures/grid-figure.ts';
import { LessonRun } from '../lesson-run.ts';

/** The reference's record of a slot. */
interface Slot {
  readonly prepares: Readonly<Record<string, readonly string[]>>;
  readonly isPrepared: boolean;
}

const TASK = 'task-17-pbft';
const firstSlotOf = ({ log }: PbftState) => log['0/1'] as Slot | undefined;

test('three replicas serve a request, and the client needs two replies', async () => {
  const run = await LessonRun.start<PbftState>(TASK, { servers: 4, clients: 1, adversaries: { S4: { do: 'silent' } } });
  run.startDrawing({
    columns: { C1: 'client', S1: 'S1, primary', S2: 'S2, backup', S3: 'S3, backup', S4: 'S4, faulty' },
    label: ({ message }) => message.type,
  });
  const replicas = () => ['S1', 'S2', 'S3'].map((node) => run.state(node));
  await run.ask('C1', invoke(put('x', 1)));
  for (const type of ['request', 'pre-prepare']) await run.deliverAll({ type });
  run.note('stays silent', { node: 'S4', fill: 'bad' });
  await run.deliverAll({ type: 'prepare' });
  expect(replicas().map((state) => firstSlotOf(state)?.isPrepared)).toEqual([true, true, true]);
  run.note('S1, S2 and S3 have prepared the request', { fill: 1 });
  await run.deliverAll({ type: 'commit' });
  expect(replicas().map(({ lastExecuted }) => lastExecuted)).toEqual([1, 1, 1]);
  run.note('The request is committed, and all three execute it', { fill: 1 });
  await run.deliver({ from: 'S1', to: 'C1' });
  expect(run.clientReplies('C1')).toEqual([]);
  await run.deliver({ from: 'S2', to: 'C1' });
  expect(run.clientReplies('C1')).toHaveLength(1);
  run.note('accepts the result', { node: 'C1', fill: 'good' });

  await expectFigure('task-17-phases', run.figure('One request passes through the three phases of PBFT'));
});

test('a request that only one replica has prepared can lose its number', async () => {
  const run = await LessonRun.start<Replica>('view-change', {
    servers: 4,
    clients: 2,
    adversaries: { S1: { do: 'puppet' } },
  });
  const [requestA, requestB] = [requestOf('C1', 1), requestOf('C2', 1)];
  const [a, b] = [pbftMessages(requestA), pbftMessages(requestB, { view: 1 })];
  const connected = ['S2', 'S3'];
  run.startDrawing({
    columns: { S1: 'S1, Byzantine\nprimary', S2: 'S2, next\nprimary', S3: 'S3', S4: 'S4' },
    label: ({ to, message }) => {
      if (message.type === 'view-change') return to === 'S2' ? 'nothing prepared' : null;
      if (!('digest' in message) || message.type === 'commit') return null;
      return `${message.type} ${message.digest === a.digest ? 'A' : 'B'}`;
    },
  });
  for (const to of ['S3', 'S4']) await run.inject('S1', to, a.prePrepare());
  await run.deliver({ from: 'S3', to: 'S4' });
  await run.lose({ from: 'S4', to: 'S3' });
  run.note('has prepared A, and\nexecutes it as number 1', { node: 'S4', fill: 1 });
  await run.deliver({ from: 'S3', to: 'S2' });
  run.note('S4 is cut off. The others replace the primary, and report to S2.');
  for (const node of connected) {
    await run.inject('C2', node, requestB);
    await run.fire(node, 'view');
  }
  await run.inject(
    'S1',
    'S2',
    signedBy('S1', { type: 'view-change', view: 1, checkpoint: initialCheckpoint(), prepared: [] }),
  );
  await run.deliverAll({ among: connected });
  for (const to of connected) await run.inject('S1', to, b.prepare('S1'));
  run.note('S2 and S3 have prepared B, and execute it as number 1. They disagree with S4.', { fill: 'bad' });

  expect(['S2', 'S3', 'S4'].map((node) => run.state(node).prepared)).toMatchObject(
    [b, b, a].map(({ digest }) => [{ prePrepare: { seq: 1, digest } }]),
  );
  // The real replicas wait for commits, so the figure has no recording: it would contradict the notes.
  expect(run.state('S4').lastExecuted).toBe(0);
  await expectFigure('task-17-no-commits', run.figure('Without commits, replicas execute different requests').svg);
});

/** The Byzantine S1 supports A at three of six backups, and B at the others. Returns what each backup has seen. */
async function splitBackups(quorum: number): Promise<readonly GridRow[]> {
  const sides = [
    { name: 'A', fill: 1, backups: ['S2', 'S3', 'S4'], messages: pbftMessages(requestOf('C1', 1)) },
    { name: 'B', fill: 2, backups: ['S5', 'S6', 'S7'], messages: pbftMessages(requestOf('C2', 1)) },
  ];
  const servers = ['S1', ...sides.flatMap(({ backups }) => backups)];
  const run = await LessonRun.start<PbftState>(TASK, {
    servers: 7,
    clients: 2,
    checkers: [],
    adversaries: { S1: { do: 'puppet' } },
    start: Object.fromEntries(servers.map((node) => [node, { config: { n: 7, f: 2, quorum } }])),
  });
  for (const { backups, messages } of sides)
    for (const to of backups)
      for (const message of [messages.prePrepare(), messages.commit('S1')]) await run.inject('S1', to, message);
  await run.deliverAll({ among: servers });
  return sides.map(({ name, fill, backups, messages }) => {
    const states = backups.map((node) => run.state(node));
    const voters = ['S1', ...(states.map(firstSlotOf)[0]?.prepares[messages.digest] ?? [])];
    return {
      label: `votes for ${name}`,
      cells: servers.map((text) => (voters.includes(text) ? { text, fill: text === 'S1' ? 'bad' : fill } : null)),
      note: states.every(({ lastExecuted }) => lastExecuted === 1)
        ? `${backups.join(', ')} execute ${name}`
        : 'too few',
    };
  });
}

test('two majorities of seven can share only the Byzantine primary', async () => {
  const [majority, quorum] = [await splitBackups(4), await splitBackups(5)];

  expect(majority.map(({ note }) => note)).toEqual(['S2, S3, S4 execute A', 'S5, S6, S7 execute B']);
  expect(quorum.map(({ note }) => note)).toEqual(['too few', 'too few']);
  await expectFigure(
    'task-17-majorities',
    gridFigure('The Byzantine S1 votes for two requests', [
      { caption: 'S1 is Byzantine. With quorums of four:', rows: majority },
      { caption: 'With quorums of five:', rows: quorum },
    ]),
  );
});

test('a backup counts only matching prepares from different backups', async () => {
  const run = await LessonRun.start<PbftState>(TASK, {
    servers: 7,
    checkers: [],
    adversaries: { S1: { do: 'puppet' }, S4: { do: 'puppet' } },
  });
  const [a, b] = [pbftMessages(requestOf('C1', 1)), pbftMessages(requestOf('C2', 1))];
  const rows: GridRow[] = [];
  const counts: number[] = [];
  const record = (label: string, reason?: string) => {
    const slot = firstSlotOf(run.state('S2'));
    const voters = slot?.prepares[a.digest] ?? [];
    const cells = voters.map((text) => ({ text, fill: slot?.isPrepared ? ('good' as const) : 1 }));
    const note = slot?.isPrepared ? 'prepared' : reason;
    rows.push({ label, cells, ...(note !== undefined && { note }) });
    counts.push(voters.length);
  };
  for (const to of ['S2', 'S3', 'S5', 'S6']) await run.inject('S1', to, a.prePrepare());
  record('A from S2 itself');
  await run.inject('S1', 'S2', a.prepare('S1'));
  record('A from S1', 'S1 is the primary');
  const fromS3 = await run.deliver({ from: 'S3', to: 'S2' });
  record('A from S3');
  await run.inject('S4', 'S2', b.prepare('S4'));
  record('B from S4', 'another digest');
  await run.deliver(fromS3);
  record('A from S3', 'a duplicate');
  await run.deliver({ from: 'S5', to: 'S2' });
  record('A from S5');
  await run.inject('S4', 'S2', signedBy('S4', a.prepare('S6')));
  record('A "from S6", signed by S4', 'the wrong signer');
  expect(run.inFlight({ from: 'S2', type: 'commit' })).toEqual([]);
  await run.deliver({ from: 'S6', to: 'S2' });
  record('A from S6');

  expect(counts).toEqual([1, 1, 2, 2, 2, 3, 3, 4]);
  expect(run.inFlight({ from: 'S2', type: 'commit' })).toHaveLength(6);
  await expectFigure(
    'task-17-prepares',
    gridFigure('S2 counts prepares', [{ caption: 'Each prepare at S2, and the votes for request A so far', rows }]),
  );
});
