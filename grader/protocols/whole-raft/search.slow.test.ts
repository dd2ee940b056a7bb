import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readAllMutants } from '../../teaching/authoring/mutant-files.ts';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import { suiteOptionsForReplay } from '../../apps/cli/options.ts';
import type { SuiteOptions } from '../../harness/suite/binding.ts';
import { readRealBugs } from '../../tools/measurements/real-bugs.ts';
import { gradeCode, root, sandbox } from '../../testing/grade-code.ts';
import { designsIn } from '../../grading/workbook/solutions.ts';

const WITH_ELECTIONS = 'has one leader per term under partitions and lost messages';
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

async function realBugThat(about: string) {
  const { bugs } = await readRealBugs(root, 'whole-raft');
  return bugs.find(({ name }) => name.startsWith(about))?.code ?? '';
}

const grade = (code: string, testName: string, options: SuiteOptions) =>
  gradeCode('whole-raft', code, { wanted: (name) => name === testName, options });

test('a violation that the search finds is shrunk, and its seed and scenario replay just that run', async () => {
  const code = await mutantThat('repeats its vote of the last term');
  const { failure } = await grade(code, WITH_PARTITIONS, { firstSeed: 1, seeds: null });
  expect(failure?.during).toContain('two candidates compete');
  expect(failure?.events).toBeLessThan(failure?.shrunkFrom ?? 0);
  const replayed = await grade(code, WITH_PARTITIONS, suiteOptionsForReplay(failure));
  expect(replayed.failure).toMatchObject({ seed: failure?.seed, trace: failure?.trace });
  expect(replayed.result.tests.find(({ name }) => name === WITH_PARTITIONS)?.runs).toBeLessThanOrEqual(1);
});

test('a stall is shrunk by removing phases', async () => {
  const code = await mutantThat('learns of commits only along with new entries');
  const options = { firstSeed: 1, seeds: null, onlySearches: true } as const;
  const whole = await grade(code, WITH_CRASHES, { ...options, withoutShrinking: true });
  const { failure } = await grade(code, WITH_CRASHES, options);
  expect(failure?.rule?.id).toBe('LIVE');
  expect(failure?.events).toBeLessThan(whole.failure?.events ?? 0);
});

test.each([
  ['starting a pre-vote clears the vote', 'ES'],
  ['a voter compares the logs, waits for its disk', 'SMS'],
])('the server that two majorities share shows this bug: %s', async (about, rule) => {
  const code = await realBugThat(about);
  const wanted = (name: string) => name === (rule === 'ES' ? WITH_ELECTIONS : WITH_PARTITIONS);
  const { failure } = await gradeCode('whole-raft', code, {
    wanted,
    options: { firstSeed: 1, seeds: rule === 'ES' ? null : 5, onlySearches: true, untilFailure: true },
  });
  expect(failure?.rule?.id).toBe(rule);
  expect(failure?.during).toContain('through the same server');
});

test('a term that falls is reported before it does harm', async () => {
  const code = await realBugThat('while it campaigns, returns to an old leader');
  const options = { firstSeed: 1, seeds: 5, onlySearches: true, untilFailure: true } as const;
  const { failure } = await grade(code, WITH_PARTITIONS, options);
  expect(failure?.rule?.id).toBe('TERM-MONO');
});

test('a candidate whose election was lost must rejoin the others', async () => {
  const code = await realBugThat('a server with a higher term ignores');
  const { failure } = await grade(code, WITH_ELECTIONS, {
    firstSeed: 1,
    seeds: 1,
    onlySearches: true,
    untilFailure: true,
  });
  expect(failure?.rule?.id).toBe('LIVE');
  expect(failure?.during).toContain('requests are lost');
});

test('a number of seeds adds no scenario to those of a grading', async () => {
  const scenariosOf = async (seeds: number | null) => {
    // No scenario matches, so all are listed and none runs.
    const { result } = await grade(sourceOf(), WITH_CRASHES, { firstSeed: 1, seeds, scenario: { query: '?' } });
    return result.tests.flatMap(({ cases = [] }) => cases.map(({ name }) => name));
  };
  const graded = await scenariosOf(null);
  expect(graded).not.toEqual([]);
  expect(await scenariosOf(1)).toEqual(graded);
});

test("a search's seeds give the same runs in the sandbox", async () => {
  const options = { firstSeed: 1, seeds: 5, onlySearches: true } as const;
  const wanted = (name: string) => name === WITH_CRASHES;
  const { result } = await gradeCode('whole-raft', sourceOf(), { options, wanted });
  expect(result.tests.find(({ name }) => wanted(name))).toMatchObject({ verdict: 'pass', runs: 35 });
  const isolated = await gradeCode('whole-raft', sourceOf(), { options, wanted, ...(sandbox && { host: sandbox }) });
  expect(isolated.result.tests.find(({ name }) => wanted(name))).toEqual(result.tests.find(({ name }) => wanted(name)));
});
