import * as v from 'valibot';
import type { TaskResult, TestResult } from '../../../grading/results/model.ts';
import { playableRun } from '../played-run.ts';
import { getOwn } from '../task-records.ts';
import { migrateResult } from './migrate-result.ts';
import { migrateFailure, type StoredFailure } from './migrate-failure.ts';
import { renameResultFields } from './rename-fields.ts';

/*
 * A saved result may have been edited or damaged, so the fields that reports use are validated. Reports can do without
 * each of the optional parts, so an invalid one is left out and the rest of the result is kept.
 */

type OptionalParts<Whole> = { readonly [Part in keyof Whole]?: v.GenericSchema };

const [text, number] = [v.string(), v.number()];
const texts = v.array(text);
const records = v.array(v.object({}));

const requiredFields = v.object({
  task: text,
  title: text,
  file: text,
  points: number,
  maxPoints: number,
  problem: v.optional(v.object({ kind: text, message: text })),
  tests: v.array(
    v.object({
      name: text,
      suite: text,
      source: text,
      points: number,
      verdict: text,
      failure: v.optional(v.object({ summary: text })),
    }),
  ),
});

const measurement = v.object({
  label: text,
  value: v.nullable(number),
  reference: v.nullable(number),
  systems: v.optional(texts),
  relation: v.optional(text),
});

const contrast = v.object({ fields: texts, did: text, should: text });
const cause = v.object({ function: text, contrasts: v.optional(v.array(contrast)) });
const pathLine = v.object({ line: number, text, notes: texts });
const calls = v.array(v.object({ functions: texts, lines: v.array(pathLine) }));
const diagnoses = v.array(
  v.object({ mistake: text, title: text, signals: v.array(v.object({ kind: text, says: text })) }),
);
const rows = v.array(
  v.object({ label: text, effect: v.optional(text), lines: texts, outcomes: v.optional(v.array(v.unknown())) }),
);
const loggedEvent = v.partial(
  v.object({
    at: number,
    text,
    changes: texts,
    prints: texts,
    gap: v.object({ nodes: v.optional(texts) }),
    story: v.object({ sentence: text, details: texts, notes: texts }),
  }),
);

const resultParts: OptionalParts<TaskResult> = {
  cause,
  scorecard: v.array(measurement),
  diagnoses,
  unconfirmedMistakes: diagnoses,
  typeErrors: v.array(v.object({ line: number, message: text })),
  steps: v.array(v.object({ title: text, functions: texts })),
  standIns: v.array(v.object({ task: text })),
  ignored: texts,
  remark: text,
};

const testParts: OptionalParts<TestResult> = {
  title: text,
  step: number,
  output: texts,
  suiteFaults: v.array(v.object({ seed: number })),
  diagram: v.object({ nodes: records, eras: texts, rows, arrows: records, partitions: records }),
};

const failureParts: OptionalParts<StoredFailure> = {
  rule: v.object({ id: text, name: text, statement: v.optional(text), source: text }),
  seed: number,
  scenario: text,
  playable: playableRun,
  cause,
  place: v.object({ kind: v.picklist(['line', 'call', 'function']), proof: text, line: v.optional(number) }),
  path: v.object({ excerpt: calls, calls, uncalled: texts, usedFields: texts }),
  stoppingLine: pathLine,
  frame: v.object({
    marks: v.array(v.object({ line: number, notes: texts })),
    source: v.array(v.object({ line: number, text })),
  }),
  location: v.object({ file: text, line: number }),
  rows: v.array(v.object({ name: text })),
  example: v.array(
    v.object({
      text,
      fields: v.optional(texts),
      state: v.optional(v.object({ lead: text, fields: v.array(v.object({ text })) })),
    }),
  ),
  eventLog: v.array(loggedEvent),
  keyEvents: v.array(
    v.object({ text, more: texts, sentence: v.optional(text), details: v.optional(texts), notes: v.optional(texts) }),
  ),
  schedule: texts,
  premises: texts,
  stalledState: texts,
  output: texts,
  nodes: texts,
  tags: texts,
  culprits: texts,
  linesRun: v.array(number),
  picture: v.object({ header: texts, rows: v.array(texts), legend: text }),
  valueNames: v.array(texts),
  history: v.object({ sentence: text, shown: records }),
  wrong: v.object({ kind: text }),
  error: v.object({ name: text }),
  violation: text,
  finding: text,
  purpose: text,
  unwritten: text,
  during: text,
  got: text,
  expected: text,
};

/**
 * Reads a result that any release has stored, in `.grade/`, a class or a browser. Returns it in today's shape and without
 * its invalid optional parts, or undefined if a required field is invalid.
 */
export function loadResult(stored: unknown): TaskResult | undefined {
  const saved = renameResultFields(stored);
  if (!v.is(requiredFields, saved)) return undefined;
  const result = withValidParts(saved as unknown as TaskResult, resultParts);
  const tests = result.tests.map((test) => ({
    ...withValidParts(test, testParts),
    ...(test.failure && { failure: migrateFailure(withValidParts<StoredFailure>(test.failure, failureParts)) }),
  }));
  return migrateResult({ ...result, tests });
}

function withValidParts<Whole extends object>(whole: Whole, parts: OptionalParts<Whole>): Whole {
  const schemas: Readonly<Record<string, v.GenericSchema | undefined>> = parts;
  return Object.fromEntries(
    Object.entries(whole).filter(([name, value]) => {
      const schema = getOwn(schemas, name);
      return schema === undefined || v.is(schema, value);
    }),
  ) as Whole;
}
