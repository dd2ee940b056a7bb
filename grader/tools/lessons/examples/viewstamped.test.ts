import { expect, test } from 'vitest';
import { onStartViewChange } from '../../../../solutions/electives/viewstamped/viewstamped.ts';
import { put } from '../../../protocols/raft/script.ts';
import type { VrMessage } from '../../../protocols/viewstamped/messages.ts';
import type { VrState } from '../../../protocols/viewstamped/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

type Run = LessonRun<VrState>;

const keysOf = (log: VrState['log']) => `[${log.map((command) => (command as { key: string }).key).join(' ')}]`;

/** S1 commits `a` in view 0, together with the given replicas. */
async function commitA(among: readonly string[], setup: LessonSetup) {
  const run = await LessonRun.start<VrState>('viewstamped', setup);
  await run.ask('S1', put('a'));
  await run.deliverAll({ among });
  await run.lose();
  return run;
}

/** The given replicas start view 1 without S1, and S2 commits `x`. */
async function commitX(run: Run, among: readonly string[]) {
  await run.fire('S3', 'view');
  await run.deliverAll({ among });
  await run.ask('S2', put('x'));
  await run.deliverAll({ among });
  await run.lose();
  expect(run.state('S2')).toMatchObject({ view: 1, commitNumber: 2 });
}

async function restart(run: Run, node: string) {
  await run.play({ do: 'crash', node });
  await run.play({ do: 'restart', node });
}

test('the log from the later view beats the longer log', async () => {
  const run = await commitA(['S1', 'S2', 'S3'], { servers: 3 });
  for (const key of ['b', 'c', 'd']) await run.ask('S1', put(key));
  await run.lose();
  await commitX(run, ['S2', 'S3']);
  expect(run.state('S3').commitNumber).toBeLessThan(2);

  run.startDrawing({
    columns: { S1: 'S1', S3: 'S3, primary of view 2' },
    label: (envelope) => {
      const message = envelope.message as VrMessage;
      if (message.type === 'StartViewChange') return `StartViewChange, view ${message.view}`;
      if (message.type === 'StartView') return `StartView, log ${keysOf(message.log)}`;
      return message.type === 'DoViewChange'
        ? `DoViewChange, log ${keysOf(message.log)}, lastNormalView ${message.lastNormalView}`
        : null;
    },
    summary: ({ status, view, log, lastNormalView }) =>
      status === 'normal' ? `log ${keysOf(log)}\nlastNormalView ${lastNormalView}` : `changing to view ${view}`,
  });
  await run.fire('S3', 'view');
  await run.deliverAll({ among: ['S1', 'S3'] });

  expect(keysOf(run.state('S1').log)).toBe('[a x]');
  await expectFigure('viewstamped-view-change', run.figure('A view change chooses the most recent log'));
});

test('a replica that skips its recovery loses a committed operation', async () => {
  const skipRecovery: typeof onStartViewChange = (state, message, ctx) => {
    if (state.status === 'recovering') state.status = 'normal';
    onStartViewChange(state, message, ctx);
  };
  const setup = { servers: 3, checkers: ['OPERATION-KEPT'], replace: { onStartViewChange: skipRecovery } };
  const run = await commitA(['S1', 'S3'], setup);
  run.startDrawing({
    columns: { S1: 'S1\nprimary of view 0', S3: 'S3', S2: 'S2\nprimary of view 1' },
    label: (envelope) => {
      const message = envelope.message as VrMessage;
      if (message.type === 'StartViewChange') return `StartViewChange, view ${message.view}`;
      return message.type === 'DoViewChange' ? `DoViewChange, log ${keysOf(message.log)}` : null;
    },
    summary: ({ status, view, log, commitNumber }) => {
      if (status === 'view-change') return `changing to view ${view}`;
      const committed = commitNumber > 0 ? ', committed' : '';
      return `${status === 'normal' ? `view ${view}` : status}, log ${keysOf(log)}${committed}`;
    },
  });
  run.note('crashes and restarts', { node: 'S3' });
  await restart(run, 'S3');
  await run.lose();
  await run.fire('S2', 'view');
  await run.deliver({ from: 'S2', to: 'S3' });
  await run.deliver({ to: 'S2', type: 'DoViewChange' });

  expect(run.violatedRule).toBe('OPERATION-KEPT');
  await expectFigure('viewstamped-forgotten', run.figure('A restarted replica joins a view change too early'));
});

test('a recovery waits for the primary of the latest view', async () => {
  const others = ['S2', 'S3', 'S4', 'S5'];
  const run = await commitA(['S1', ...others], { servers: 5 });
  await commitX(run, others);
  await restart(run, 'S5');

  run.startDrawing({
    columns: { S1: 'S1\nold primary', S2: 'S2\nprimary', S3: 'S3', S4: 'S4', S5: 'S5' },
    label: (envelope) => {
      const message = envelope.message as VrMessage;
      if (message.type !== 'RecoveryResponse') return message.type;
      return `view ${message.view}${message.log ? `, log ${keysOf(message.log)}` : ''}`;
    },
    summary: ({ status, view, log }, node) => {
      if (node !== 'S5') return undefined;
      return status === 'normal' ? `view ${view}, log ${keysOf(log)}` : status;
    },
  });
  await run.deliverAll({ type: 'Recovery' });
  for (const from of ['S1', 'S3', 'S4']) await run.deliver({ from, to: 'S5' });
  expect(run.state('S5').status).toBe('recovering');
  run.note('3 responses,\nbut none from S2', { node: 'S5' });
  await run.deliver({ from: 'S2', to: 'S5' });

  expect(keysOf(run.state('S5').log)).toBe('[a x]');
  await expectFigure('viewstamped-recovery', run.figure('A restarted replica recovers'));
});

test('lastNormalView ignores views that never start', async () => {
  const run = await LessonRun.start<VrState>('viewstamped', { servers: 3 });
  for (let i = 0; i < 3; i++) await run.fire('S3', 'view');
  expect(run.state('S3')).toMatchObject({ view: 3, lastNormalView: 0 });
});

test('a restarted primary recovers only after a view change', async () => {
  const run = await commitA(['S1', 'S2', 'S3'], { servers: 3 });
  await restart(run, 'S1');
  await run.deliverAll();
  expect(run.state('S1').status).toBe('recovering');
  await run.fire('S2', 'view');
  await run.deliverAll();
  await run.fire('S1', 'view');
  await run.deliverAll();
  expect(run.state('S1')).toMatchObject({ status: 'normal', view: 1 });
});
