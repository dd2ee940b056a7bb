import { expect, test } from 'vitest';
import { planNewView } from '../../../../solutions/electives/view-change/view-change.ts';
import { primaryOf } from '../../../protocols/pbft/assemble.ts';
import { pbftMessages, digest, requestOf, signedBy } from '../../../protocols/pbft/script.ts';
import {
  isNewView,
  isViewChange,
  type PreparedCertificate,
  type ViewPrePrepare,
} from '../../../protocols/view-change/messages.ts';
import { initialCheckpoint, type Replica } from '../../../protocols/view-change/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure } from '../figures/grid-figure.ts';
import { LessonRun } from '../lesson-run.ts';

const requests = { A: requestOf('C1', 1), B: requestOf('C2', 1), C: requestOf('C3', 1), Z: requestOf('C4', 1) };
const { A, B, C, Z } = requests;
const nameOf = (request: ViewPrePrepare['request']) =>
  Object.entries(requests).find(([, known]) => known.signature === request?.signature)?.[0] ?? 'null';
const listOf = (prePrepares: readonly ViewPrePrepare[]) =>
  prePrepares.map(({ seq, request }) => `${nameOf(request)} at ${seq}`).join(', ') || 'empty';

const start = () =>
  LessonRun.start<Replica>('view-change', { servers: 4, clients: 2, adversaries: { S1: { do: 'puppet' } } });

const viewChange = (signer: string, view: number, seq = 0, prepared: readonly PreparedCertificate[] = []) =>
  signedBy(signer, { type: 'view-change' as const, view, checkpoint: { ...initialCheckpoint(), seq }, prepared });

test('the new primary keeps a request that it never saw', async () => {
  const run = await start();
  const correct = ['S2', 'S3', 'S4'];
  run.startDrawing({
    columns: { S1: 'S1, faulty\nprimary', S2: 'S2, next\nprimary', S3: 'S3', S4: 'S4' },
    label: ({ from, to, message }) => {
      if (from === 'S1') return `${message.type} A`;
      if (isViewChange(message) && to === 'S2')
        return `VIEW-CHANGE: ${listOf(message.prepared.map(({ prePrepare }) => prePrepare))}`;
      return isNewView(message) ? `NEW-VIEW: ${listOf(message.prePrepares)}` : null;
    },
    summary: ({ status, view }, node) => {
      if (node === 'S1' || view === 0) return undefined;
      if (status === 'changing') return 'times out';
      return node === primaryOf(view, 4) ? `joins, and starts view ${view}` : `enters view ${view}`;
    },
  });
  for (const node of ['S3', 'S4']) await run.inject('S1', node, pbftMessages(A).prePrepare());
  await run.deliverAll({ among: ['S3', 'S4'] });
  run.note('S3 and S4 exchange prepares and commits for A', { fill: 1 });
  await run.inject('S1', 'S4', pbftMessages(A).commit('S1'));
  await run.lose();
  for (const node of correct) await run.inject('C2', node, B);
  expect(correct.map((node) => run.state(node).lastExecuted)).toEqual([0, 0, 1]);
  run.note('has three commits,\nand executes A', { node: 'S4', fill: 'good' });
  run.note('goes silent', { node: 'S1', fill: 'bad' });
  for (const node of ['S3', 'S4']) await run.fire(node, 'view');
  await run.deliverAll({ among: correct, type: 'view-change' });
  await run.deliverAll({ among: correct, type: 'new-view' });
  await run.deliverAll({ among: correct });

  for (const node of correct) {
    const { lastExecuted, prepared } = run.state(node);
    expect(lastExecuted).toBe(2);
    expect(listOf(prepared.map(({ prePrepare }) => prePrepare).sort((a, b) => a.seq - b.seq))).toBe('A at 1, B at 2');
  }
  run.note('After prepares and commits, S2, S3 and S4 have executed A at 1 and B at 2', { fill: 'good' });
  await expectFigure('view-change-handover', run.figure('A view change keeps an executed request'));
});

test('the plan takes the highest view and fills gaps', async () => {
  // planNewView doesn't check its input, so the certificates need no prepares.
  const certificate = (view: number, seq: number, request: typeof A): PreparedCertificate => ({
    prePrepare: signedBy(primaryOf(view, 4), { type: 'pre-prepare', view, seq, digest: digest(request), request }),
    prepares: [],
  });
  const viewChanges = [
    viewChange('S1', 2, 0, [certificate(0, 4, Z), certificate(0, 5, A)]),
    viewChange('S3', 2, 4, [certificate(0, 5, A), certificate(0, 7, C)]),
    viewChange('S4', 2, 4, [certificate(1, 5, B)]),
  ];
  const plan = planNewView(viewChanges);
  expect(plan.map(({ seq, request }) => `${seq} ${nameOf(request)}`)).toEqual(['5 B', '6 null', '7 C']);

  const numbers = [4, 5, 6, 7];
  const headings = ['sequence number', ...numbers.map(String)];
  const rows = viewChanges.map(({ signer, checkpoint, prepared }) => ({
    label: `${signer}, checkpoint ${checkpoint.seq}`,
    cells: numbers.map((seq) => {
      const found = prepared.find(({ prePrepare }) => prePrepare.seq === seq)?.prePrepare;
      return found ? { text: `${nameOf(found.request)}, view ${found.view}`, fill: found.view + 1 } : null;
    }),
  }));
  const cells = numbers.map((seq) => {
    const found = plan.find((one) => one.seq === seq);
    return found ? { text: nameOf(found.request), fill: 'good' as const } : null;
  });
  await expectFigure(
    'view-change-plan',
    gridFigure('The plan for a new view', [
      { caption: 'The VIEW-CHANGEs for view 2', headings, rows },
      { caption: 'The plan', rows: [{ label: 'S3 proposes', cells }] },
    ]),
  );
});

test('a replica follows two signers, but not one', async () => {
  const run = await LessonRun.start<Replica>('view-change', { servers: 4, checkers: [] });
  for (const view of [1, 2, 900]) await run.inject('S1', 'S3', viewChange('S1', view));
  expect(run.state('S3').view).toBe(0);
  await run.inject('S2', 'S3', viewChange('S2', 3));
  expect(run.state('S3').view).toBe(3);
});
