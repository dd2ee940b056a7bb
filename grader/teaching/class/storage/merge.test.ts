import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { gradeClass } from '../grading/grade-class.ts';
import { fingerprintEntrant } from './fingerprint.ts';
import { mergeShards, type ShardFolder } from './merge.ts';
import type { ClassSettings } from './settings.ts';
import { selectShard } from '../../../base/shard.ts';
import { writeSubmissions, requestFor } from '../../../testing/class/fake-class.ts';

const classFolder = scratchFolder();
writeSubmissions(classFolder, { ada: ['a'], bob: ['b'], cem: ['c'], dan: ['d'], eve: ['e'] });
const { suiteFingerprints: suites, entrants } = await requestFor(classFolder, '');
const whole: ClassSettings = {
  firstSeed: 7,
  seeds: null,
  tasks: ['task-01-one'],
  shard: null,
  submissions: entrants.map(({ id }) => id),
  refused: [],
  entrantPrints: entrants.map((entrant) => fingerprintEntrant(entrant, ['task-01-one', 'task-02-two'])),
};

async function gradeShard(index: number, of: number): Promise<ShardFolder> {
  const out = scratchFolder();
  const shard = { index, of };
  await gradeClass(
    { ...(await requestFor(classFolder, out)), entrants: selectShard(shard, entrants) },
    { signal: new AbortController().signal, onDone: () => undefined },
  );
  return { name: `part-${index}`, out, settings: { ...whole, shard } };
}

const parts = await Promise.all([1, 2, 3].map((index) => gradeShard(index, 3)));
const [one, two, three] = parts as [ShardFolder, ShardFolder, ShardFolder];

async function problemOf(shards: readonly ShardFolder[], fingerprints = suites): Promise<string> {
  const merged = await mergeShards(shards, () => Promise.resolve(fingerprints));
  return 'problems' in merged ? merged.problems.join('\n') : 'none';
}

test('merges shards in any order', async () => {
  const merged = await mergeShards([three, one, two], () => Promise.resolve(suites));
  if ('problems' in merged) throw new Error(merged.problems.join());
  expect(merged.settings).toEqual(whole);
  expect(merged.submissions.map(({ id }) => id).sort()).toEqual(whole.submissions);
});

test('refuses missing, duplicate, unfinished or mismatched shards and explains why', async () => {
  const other = (settings: Partial<ClassSettings>): ShardFolder => ({
    ...two,
    name: 'other',
    settings: { ...two.settings, ...settings },
  });
  expect(await problemOf([one, three])).toBe('Part 2/3 is missing: grade it with --shard 2/3.');
  expect(await problemOf([one, two, three, two])).toBe('Part 2/3 was given more than once: part-2, part-2.');
  expect(await problemOf([one, other({ shard: { index: 2, of: 4 } })])).toContain('part-1 is 1/3, other is 2/4');
  expect(await problemOf([one, other({ firstSeed: 8 })])).toContain('part-1 was graded from seed 7, other from seed 8');
  expect(await problemOf([one, other({ submissions: ['ada'] })])).toContain('graded from different submissions');
  const deadline = {
    due: '2026-12-20T18:00:00Z',
    zone: 'UTC',
    isZoneExplicit: false,
    latePenalty: null,
    extensions: [],
  };
  expect(await problemOf([one, other({ deadline })])).toContain('have different deadlines');
  const roster = { table: { header: ['Name'], rows: [['Ada']], firstRow: 2 }, teams: false, column: null };
  expect(await problemOf([one, other({ roster })])).toContain('graded with different --people');
  expect(await problemOf([one, other({ shard: null })])).toContain('other already contains the whole class.');
  expect(await problemOf([one, two, { ...three, out: scratchFolder() }])).toContain(
    'part-3 is not finished: cem has no result',
  );
  expect(await problemOf(parts, new Map([['task-01-one', 'mended']]))).toContain(
    'part-1 was graded by another version of the workbook (ada, dan), or on another major version of Node.js',
  );
});

test.each([null, two.settings.shard])(
  'gives no advice about seeds for another assignment with the shard %j',
  async (shard) => {
    const settings = { ...whole, shard, firstSeed: 8, tasks: ['task-02-two'] };
    const problem = await problemOf([one, { ...two, settings }]);
    expect(problem).toContain('different assignments: part-2 grades task-02 instead of task-01');
    expect(problem).not.toContain('--seed');
  },
);
