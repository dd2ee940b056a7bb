import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readAllMutants } from '../../authoring/mutant-files.ts';
import { applyMutant } from '../../authoring/mutant.ts';
import { suiteOptionsForReplay } from '../../cli/options.ts';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import { gradeCode, root, sandbox } from '../../testing/grade-code.ts';
import { designsIn } from '../../workbook/designs-in.ts';

const WITH_PARTITIONS = 'applies the same entries everywhere under partitions and lost messages';
const WITH_CRASHES = 'applies the same entries everywhere under crashes and partitions';

const sourceOf = (design = 'reference') => readFileSync(designsIn(root, 'whole-raft')?.get(design) ?? '', 'utf8');

async function mutantThat(about: string) {
  const mutant = (await readAllMutants(root, 'whole-raft')).find(
    (one) => 'about' in one && one.about?.startsWith(about),
  );
  const mutated = mutant && (await applyMutant(sourceOf(mutant.design), mutant));
  if (!mutated || 'problem' in mutated) throw new Error(`No mutant ${about}.`);
  return mutated.code;
}

const grade = (code: string, testName: string, options: SuiteOptions) =>
  gradeCode('whole-raft', code, { wanted: (name) => name === testName, options });

test('a violation that the search finds is shrunk, and its seed replays just that run', async () => {
  const code = await mutantThat('repeats its vote of the last term');
  const { failure } = await grade(code, WITH_PARTITIONS, { firstSeed: 1, seeds: null });
  expect(failure?.during).toContain('run in changing groups');
  expect(failure?.events).toBeLessThan((failure?.shrunkFrom ?? 0) / 2);
  const replayed = await grade(code, WITH_PARTITIONS, suiteOptionsForReplay(failure?.seed));
  expect(replayed.failure).toMatchObject({ seed: failure?.seed, trace: failure?.trace });
  expect(replayed.result.tests.find(({ name }) => name === WITH_PARTITIONS)?.runs).toBeLessThanOrEqual(1);
});

test('a stall is shrunk by removing phases', async () => {
  const code = await mutantThat('learns of commits only along with new entries');
  const options = { firstSeed: 1, seeds: null, seedVersion: 3 } as const;
  const whole = await grade(code, WITH_CRASHES, { ...options, withoutShrinking: true });
  const { failure } = await grade(code, WITH_CRASHES, options);
  expect(failure?.rule?.id).toBe('LIVE');
  expect(failure?.events).toBeLessThan(whole.failure?.events ?? 0);
});

test('the search’s seeds keep their runs, also in the sandbox', async () => {
  const options = { firstSeed: 1, seeds: 5, seedVersion: 3 } as const;
  const { result } = await gradeCode('whole-raft', sourceOf(), { options, wanted: () => true });
  expect(result.tests.flatMap(({ verdict, events }) => (events > 0 ? `${verdict} ${events}` : [])))
    .toMatchInlineSnapshot(`
      [
        "pass 2229",
        "pass 5641",
        "pass 3970",
        "pass 2455",
        "pass 3998",
      ]
    `);
  const wanted = (name: string) => name === WITH_CRASHES;
  const isolated = await gradeCode('whole-raft', sourceOf(), { options, wanted, ...(sandbox && { host: sandbox }) });
  expect(isolated.result.tests.find(({ name }) => wanted(name))).toEqual(result.tests.find(({ name }) => wanted(name)));
});
