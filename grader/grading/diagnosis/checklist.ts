import * as v from 'valibot';

/**
 * A course's mistake that has no mutant, so the grader can't recognize it. If no mistake is named, the hints list it as
 * a thing to check, after the mistakes that fit the failure.
 */
export interface ChecklistItem {
  /** One sentence on what the code does wrong, in the form of a mistake's title: lower case, without a full stop. */
  readonly title: string;
  /** The first step whose text forbids the mistake. It is not listed in an earlier step. */
  readonly step?: number;
  /** The exported functions in which it can be made; defaults to all. It is ruled out if another is proven faulty. */
  readonly affects?: readonly string[];
  /**
   * The names or titles of the tests that it can fail, also in later steps. It is listed if the shown failure is in one
   * of them. Defaults to all tests of its step.
   */
  readonly tests?: readonly string[];
}

/** What a file in a task's `mistakes/` folder exports as `checklist`. The first items that apply are listed. */
export type Checklist = readonly ChecklistItem[];

const text = v.pipe(v.string(), v.regex(/\S/));
const names = v.optional(v.pipe(v.array(text), v.nonEmpty()));
const item = v.strictObject({
  title: text,
  step: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1))),
  affects: names,
  tests: names,
});

const REQUIREMENTS: Readonly<Record<keyof ChecklistItem, string>> = {
  title: 'must be a non-empty string',
  step: 'must be the number of a step, from 1',
  affects: 'must name functions of the contract, or be omitted',
  tests: 'must name tests, or be omitted',
};

/** Returns what is wrong with the shape of a loaded checklist. */
export function validateChecklist(checklist: unknown): readonly string[] {
  if (!Array.isArray(checklist)) return ['`checklist` must be an array.'];
  const problems = checklist.flatMap((one: unknown, i) =>
    (v.safeParse(item, one).issues ?? []).map(
      ({ path }) => `item ${i + 1} of \`checklist\`: ${describe(path?.[0].key)}.`,
    ),
  );
  return [...new Set(problems)];
}

function describe(field: unknown): string {
  if (typeof field !== 'string') return 'write an object with a `title`';
  return Object.hasOwn(REQUIREMENTS, field)
    ? `\`${field}\` ${REQUIREMENTS[field as keyof ChecklistItem]}`
    : `\`${field}\` is unknown; the fields are ${Object.keys(REQUIREMENTS).join(', ')}`;
}
