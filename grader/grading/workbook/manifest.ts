import { messageOf } from '../../base/text/message-of.ts';
import type { ManifestTest, TaskManifest, Task } from '../results/model.ts';
import { nameOfTest, titleOf } from '../results/test-title.ts';

/** The suites that an edition with only public tests includes. */
export function publicSuitesOf({ publicSuites = ['unit'] }: TaskManifest): readonly string[] {
  return publicSuites;
}

/**
 * Parses a task.json, whose fields are documented on `TaskManifest`. Returns the manifest, or one message per
 * validation error.
 */
export function parseManifest(text: string): TaskManifest | readonly string[] {
  const value = parseJson(text);
  if ('problem' in value) return [value.problem];
  const errors = [...validateManifest(value.json)];
  if (errors.length > 0) return errors;
  const manifest = value.json as TaskManifest;
  const steps = manifest.steps?.map((step) => ({
    ...step,
    ...(step.example !== undefined && { example: nameOfTest(step.example, manifest.tests) }),
    ...(manifest.checkpoints && { hasCheckpoint: true as const }),
  }));
  return { ...manifest, ...(steps && { steps }) };
}

/** Parses `hidden/<suite>.json`, which lists the tests of a suite that an instructor has added. */
export function parseAddedTests(
  text: string,
  suite: string,
): readonly ManifestTest[] | { readonly problems: readonly string[] } {
  const value = parseJson(text);
  if ('problem' in value) return { problems: [value.problem] };
  const tests = Array.isArray(value.json)
    ? value.json.map((test: unknown) => (isRecord(test) ? { ...test, suite, added: true } : test))
    : value.json;
  const problems = [...validateTests(tests)];
  return problems.length > 0 ? { problems } : (tests as readonly ManifestTest[]);
}

/**
 * Adds the contents of `steps/outcomes.json` to the tests. A damaged file counts as missing, so that it can be recorded
 * again.
 */
export function withOutcomes(tests: readonly ManifestTest[], text: string): readonly ManifestTest[] {
  const value = parseJson(text);
  const outcomes = 'json' in value && isRecord(value.json) ? value.json : {};
  return tests.map((test) => {
    // A course may have added the title after it recorded the outcomes.
    const outcome = [outcomes[titleOf(test)], outcomes[test.name]].find(isRecord);
    return outcome ? { ...test, beforeStep: outcome } : test;
  });
}

function parseJson(text: string): { readonly json: unknown } | { readonly problem: string } {
  try {
    return { json: JSON.parse(text.replace(/^\uFEFF/, '')) };
  } catch (error) {
    return { problem: `it is not JSON: ${messageOf(error)}` };
  }
}

function* validateManifest(value: unknown): Generator<string> {
  if (!isRecord(value)) {
    yield 'it must be a JSON object';
    return;
  }
  for (const key of ['title', 'subtrack', 'part'] as const) {
    if (!isNonEmptyString(value[key])) yield `\`${key}\` must be a non-empty string`;
  }
  for (const key of ['product', 'track'] as const) {
    if (value[key] !== undefined && !isNonEmptyString(value[key])) yield `\`${key}\` must be a non-empty string`;
  }
  if (!isNonEmptyString(value['file']) || /[/\\]/.test(value['file'])) {
    yield "`file` must be the name of a file in the task's folder";
  }
  if (value['difficulty'] !== 'intermediate' && value['difficulty'] !== 'advanced') {
    yield '`difficulty` must be "intermediate" or "advanced"';
  }
  for (const key of ['concepts', 'needs', 'exports'] as const) {
    if (!isStringList(value[key])) yield `\`${key}\` must be a list of strings`;
  }
  for (const key of ['reaches', 'own', 'publicSuites'] as const) {
    if (value[key] !== undefined && !isStringList(value[key])) yield `\`${key}\` must be a list of strings`;
  }
  for (const key of ['iterationsMax', 'messagesMax', 'withheldPoints'] as const) {
    const limit = value[key] === undefined ? 1 : value[key];
    if (!Number.isSafeInteger(limit) || (limit as number) < 1) yield `\`${key}\` must be a positive whole number`;
  }
  yield* validateSteps(value);
  yield* validateTests(value['tests']);
}

function* validateSteps({
  steps = [],
  tests,
  exports,
  checkpoints = false,
}: Record<string, unknown>): Generator<string> {
  const isListOfExports = (names: unknown): boolean =>
    Array.isArray(names) && Array.isArray(exports) && names.every((name) => exports.includes(name));
  if (!Array.isArray(steps)) {
    yield '`steps` must be a list';
    return;
  }
  if (typeof checkpoints !== 'boolean' || (checkpoints && steps.length === 0))
    yield '`checkpoints` must be true or false, and true needs `steps`';
  for (const [index, step] of (steps as unknown[]).entries()) {
    if (!isRecord(step) || !isNonEmptyString(step['title']) || !isListOfExports(step['functions']))
      yield `\`steps[${index}]\` must have a title, and \`functions\` with names from \`exports\``;
    else if (step['example'] !== undefined && !isNonEmptyString(step['example']))
      yield `\`steps[${index}].example\` must be the name of a test`;
    else if (step['question'] !== undefined && !(isNonEmptyString(step['question']) && step['example']))
      yield `\`steps[${index}].question\` must be a non-empty string, and needs an \`example\``;
    else if (!isStringList(step['plannedMistakes'] ?? []))
      yield `\`steps[${index}].plannedMistakes\` must be a list of mistakes' ids`;
    else if (!isListOfStepsUpTo(step['replaces'] ?? [], index))
      yield `\`steps[${index}].replaces\` must be a list of the numbers of earlier steps, counted from 1`;
  }
  for (const [index, test] of (Array.isArray(tests) ? (tests as unknown[]) : []).entries()) {
    const step = isRecord(test) ? test['step'] : undefined;
    if (step !== undefined && !steps.some((_, i) => step === i + 1))
      yield `\`tests[${index}].step\` must be the number of one of the ${steps.length} \`steps\`, counted from 1`;
  }
}

function isListOfStepsUpTo(value: unknown, last: number): boolean {
  return Array.isArray(value) && value.every((step) => Number.isInteger(step) && step >= 1 && step <= last);
}

function* validateTests(tests: unknown): Generator<string> {
  if (!Array.isArray(tests) || tests.length === 0) {
    yield '`tests` must be a list of at least one test';
    return;
  }
  const seen = new Set<string>();
  for (const [index, test] of (tests as unknown[]).entries()) {
    const label = `\`tests[${index}]\``;
    if (!isManifestTest(test)) {
      yield `${label} must have a name, a suite (a file in hidden/ without .test.ts), points (a whole number from 0) and a source`;
      continue;
    }
    if (test.title !== undefined && !isNonEmptyString(test.title)) yield `${label} has an empty or invalid title`;
    if (!isStringList(test.openRows ?? [])) yield `${label} must have a list of rows' names as \`openRows\``;
    // A suite may register a test by its name or its title, so neither may be another test's.
    for (const text of new Set([test.name, test.title ?? test.name])) {
      const key = `${test.suite}\n${text}`;
      if (seen.has(key)) yield `${label} repeats “${text}” of the suite ${test.suite}`;
      seen.add(key);
    }
  }
}

function isManifestTest(value: unknown): value is ManifestTest {
  return (
    isRecord(value) &&
    isNonEmptyString(value['name']) &&
    typeof value['suite'] === 'string' &&
    /^[a-z][a-z0-9-]*$/.test(value['suite']) &&
    Number.isInteger(value['points']) &&
    (value['points'] as number) >= 0 &&
    isNonEmptyString(value['source'])
  );
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isStringList(value: unknown): boolean {
  return Array.isArray(value) && value.every(isNonEmptyString);
}

function isNonEmptyString(value: unknown): value is string {
  return typeof value === 'string' && value.trim() !== '';
}

/** Returns the names of the tests that may simulate clusters. A task can name their suites freely. */
export function simulatedTestNames({ tests }: TaskManifest): readonly string[] {
  return tests.filter(({ suite }) => suite !== 'unit' && suite !== 'exhaustive').map(({ name }) => name);
}

const KEY_VALUE_PARTS = ['store', 'wholeRaft'];

/** Whether the task's module can serve Maelstrom's lin-kv workload. */
export function hasKeyValueNode({ manifest }: Task): boolean {
  return KEY_VALUE_PARTS.includes(manifest.part);
}

/** Resolves the manifest's `own`: the earlier tasks whose learner solutions this task's tests also run. */
export function withEarlierTasks(task: Task, tasks: readonly Task[]): Task {
  const { own } = task.manifest;
  return own ? { ...task, own: tasks.filter(({ id }) => own.includes(id)) } : task;
}
