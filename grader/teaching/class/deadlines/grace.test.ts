import { expect, test } from 'vitest';
import { resolveDeadline, resolveIndividualDeadline } from '../planning/resolve-settings.ts';
import type { Deadline } from './deadline.ts';
import { appealOptions, describeSettings } from '../output/describe-settings.ts';
import { mergeShards } from '../storage/merge.ts';
import type { ClassSettings } from '../storage/settings.ts';
import { runClass } from '../../../testing/class/run-class.ts';

const due = '2026-12-20 18:00 UTC';
const plain: Deadline = {
  due: '2026-12-20T18:00:00Z',
  zone: 'UTC',
  isZoneExplicit: false,
  latePenalty: null,
  extensions: [],
};
const deadline: Deadline = { ...plain, graceMinutes: 15 };
const settings: ClassSettings = {
  firstSeed: 1,
  seeds: 1,
  tasks: [],
  shard: { index: 1, of: 2 },
  submissions: [],
  refused: [],
  entrantPrints: [],
  deadline,
};

test.each([
  ['2026-12-20 18:15:00,', { points: '10', lateness: '0:00:00', remark: 'Submitted within the grace period.' }],
  ['2026-12-20 18:15:01,', { points: '9', lateness: '0:15:01' }],
  ['2026-12-21 18:05,', { points: '8' }],
  ['2026-12-21 18:05,1 day', { points: '10' }],
  ['2026-12-21 18:16,1 day', { points: '9', lateness: '0:16:00' }],
])('applies 15 minutes of grace to %s', async (cells, row) => {
  const people = `Login,Submission Time,Extension\nada,${cells}`;
  const { scores } = await runClass({ 'ada/one.ts': 10 }, { people, due, grace: '15m', latePenalty: '10' });
  expect(scores).toMatchObject([row]);
});

test.each([
  ['20 minutes', 20],
  ['2h', 120],
  ['1.5 hours', 90],
  ['1h30m', 90],
  [undefined, 15],
])('reads --grace %s', (grace, minutes) => {
  expect(resolveDeadline({ grace }, deadline)?.graceMinutes).toBe(minutes);
});

test.each(['15', '', '-5m', '1d', '0.01h'])('refuses --grace “%s”', (grace) => {
  expect(() => resolveDeadline({ due, grace }, undefined)).toThrow('such as 15m');
});

test('a grace period needs a deadline, and leaves no field when it is removed', () => {
  expect(() => resolveDeadline({ grace: '15m' }, undefined)).toThrow('needs a deadline');
  expect(resolveDeadline({ grace: 'none' }, deadline)).toStrictEqual(plain);
});

test('--only may repeat the grace period, but not change it', () => {
  expect(resolveIndividualDeadline({ grace: '15m' }, deadline, ['ada'])).toEqual(deadline);
  for (const grace of ['1h', 'none'])
    expect(() => resolveIndividualDeadline({ grace }, deadline, ['ada'])).toThrow('whole class');
});

test('the grace period is described, repeated for appeals, and compared between shards', async () => {
  expect(describeSettings(settings).join()).toContain('Grace period: 15 minutes');
  expect(appealOptions(settings, [])).toContain('--grace 15m');
  const shards = [deadline, plain].map((one) => ({ name: 'part', out: '', settings: { ...settings, deadline: one } }));
  expect(await mergeShards(shards, () => Promise.resolve(new Map()))).toEqual({
    problems: [expect.stringContaining('--grace')],
  });
});
