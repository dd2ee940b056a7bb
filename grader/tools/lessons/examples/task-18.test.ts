import { expect, test } from 'vitest';
import type { EvidenceState } from '../../../protocols/pbft/evidence.ts';
import type { PbftPrepare } from '../../../protocols/pbft/messages.ts';
import { pbftMessages, requestOf, signedBy } from '../../../protocols/pbft/script.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { LessonRun } from '../lesson-run.ts';

const [requestA, requestB] = [requestOf('C1', 1), requestOf('C2', 1)];
const [a, b] = [pbftMessages(requestA), pbftMessages(requestB)];
const nameOf = (digest?: string) => (digest === a.digest ? 'A' : 'B');
const accusedBy = ({ reported }: EvidenceState) => reported.map(({ first }) => first.signer);

const startWithPuppet = (faulty: string) =>
  LessonRun.start<EvidenceState>('task-18-equivocation', {
    servers: 4,
    adversaries: { [faulty]: { do: 'puppet' } },
    checkers: [],
  });

test('a prepare for another request shows only that some replica is faulty', async () => {
  const run = await LessonRun.start<EvidenceState>('task-18-equivocation', {
    servers: 4,
    adversaries: { S1: { do: 'puppet' } },
    checkers: [],
    replace: { toEmbed: () => [] },
  });
  run.startDrawing({
    columns: { S1: 'S1, Byzantine\nprimary', S3: 'S3', S2: 'S2', S4: 'S4' },
    label: ({ message }) => `${message.type} ${nameOf((message as PbftPrepare).digest)}`,
  });
  for (const to of ['S3', 'S2']) await run.inject('S1', to, a.prePrepare());
  await run.inject('S1', 'S4', b.prePrepare());
  await run.deliver({ from: 'S4', to: 'S2' });
  run.note('Is S1 faulty,\nor S4?', { node: 'S2' });

  expect(accusedBy(run.state('S2'))).toEqual([]);
  await expectFigure('task-18-suspicion', run.figure("S2 can't tell which replica is faulty"));
});

test('an embedded pre-prepare exposes the primary', async () => {
  const run = await startWithPuppet('S1');
  run.startDrawing({
    columns: { S1: 'S1, Byzantine\nprimary', S3: 'S3', S2: 'S2', S4: 'S4' },
    label: ({ message }) => {
      if (message.type === 'evidence') return 'evidence';
      const { digest, embeds = [] } = message as PbftPrepare;
      const embedded = embeds.map((ballot) => `, embeds\n${ballot.type} ${nameOf(ballot.digest)} of ${ballot.signer}`);
      return `${message.type} ${nameOf(digest)}${embedded.join('')}`;
    },
    summary: (state, node) =>
      node === 'S1' || state.reported.length === 0 ? undefined : `accuses ${accusedBy(state).join(', ')}`,
  });
  for (const to of ['S3', 'S2']) await run.inject('S1', to, a.prePrepare());
  await run.inject('S1', 'S4', b.prePrepare());
  await run.deliver({ from: 'S4', to: 'S2' });
  for (const to of ['S3', 'S4']) await run.deliver({ from: 'S2', to, type: 'evidence' });

  for (const node of ['S2', 'S3', 'S4']) expect(accusedBy(run.state(node))).toEqual(['S1']);
  await expectFigure('task-18-evidence', run.figure('S2 finds evidence against the primary and spreads it'));
});

test('proposals in different views are no evidence', async () => {
  const run = await startWithPuppet('S1');
  await run.inject('S1', 'S2', a.prePrepare());
  await run.inject('S1', 'S2', pbftMessages(requestB, { view: 4 }).prePrepare());

  expect(accusedBy(run.state('S2'))).toEqual([]);
});

test('a ballot counts against its signer, not against the replica that it names', async () => {
  const run = await startWithPuppet('S4');
  await run.inject('S4', 'S2', a.prepare('S3'));
  await run.inject('S4', 'S2', signedBy('S4', b.prepare('S3')));
  expect(accusedBy(run.state('S2'))).toEqual([]);
  await run.inject('S4', 'S2', a.prepare('S4'));

  expect(accusedBy(run.state('S2'))).toEqual(['S4']);
});
