import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../testing/scratch.ts';
import { inspectSource } from '../../../grading/workbook/inspect-source.ts';
import { FIRST_COMMITMENT_REFERENCE } from '../../../testing/class/first-commitment-reference.ts';
import { readReleasedSolutions, RELEASED_SOLUTIONS_PATH } from './released-solutions.ts';

const REMEDY = `The parser or the code hash has changed, so the hashes in ${RELEASED_SOLUTIONS_PATH} match nothing now. Don't change this test: make \`serialize\` in grader/grading/workbook/inspect-source.ts give its earlier text, such as by mapping the new kinds of nodes to their earlier numbers.`;

/** Uses the kinds of syntax that solutions have. */
const SAMPLE = `
export interface A<T extends object = {}> extends B { readonly a?: T[] | null; [key: string]: unknown; f(x: 1): void }
type C<T> = T extends readonly [infer U, ...string[]] ? { [K in keyof U]-?: U[K] } : typeof x & (() => never);
export class D extends E implements F { #a = 1n; static b?: \`x\${string}\`; constructor() { super(); } get c() { return this.#a; } }
export async function* f({ a = 1, b: [c, , ...d], ...e }: A<B>, g?: number): AsyncGenerator<number> {
  let h = a?.b!.c?.[0]?.(...d) ?? (-1 as const) satisfies number;
  outer: for (var i = 0; i < 2; i++) for (const j of d) for (const k in e) if (!j) continue outer; else break;
  do { h ||= void delete e.x; } while (typeof h === 'string' && h instanceof D);
  while (true) switch (--h) { case 1: yield* await f(); default: throw new Error(\`a\${h}b\${g}c\`); }
  try { return { a, ...e, [c]: /x/g, m() {}, n: function () {} }; } catch (error) {} finally { h = g ? null : false; }
}
export const is = <T>(x: unknown): x is T => [x].length >= 2 ** 3;
const z: boolean | undefined | any = (a + b - c * d / e % f << 1 >>> 2 ^ 3 | 4 & 5) <= 6 || (a !== b) > ('a' in b);
z += z -= z ??= \`a\`;
export { is as isT };`;

test('a released solution still has the hash that its release recorded', () => {
  const released = readReleasedSolutions(join(import.meta.dirname, '../../../..'));
  expect(released['solutions/task-03-commitment/commitment.ts'], REMEDY).toContain(
    inspectSource(FIRST_COMMITMENT_REFERENCE).codeHash,
  );
});

test('the parser still builds the trees, and numbers the kinds of nodes, as it did for the recorded hashes', () => {
  expect(inspectSource(SAMPLE).codeHash, REMEDY).toBe(
    '723804024fb992314065aff7bf25c725352ae1ccd90958745c5ff51872b724c9',
  );
});

test('a missing table has no solutions, and a damaged one is an error', () => {
  const root = scratchFolder();
  expect(readReleasedSolutions(root)).toEqual({});
  mkdirSync(dirname(join(root, RELEASED_SOLUTIONS_PATH)), { recursive: true });
  for (const text of ['<<<<<<< HEAD', '{ "solutions/task-41-f/f.ts": "hash" }']) {
    writeFileSync(join(root, RELEASED_SOLUTIONS_PATH), text);
    expect(() => readReleasedSolutions(root)).toThrow(`${RELEASED_SOLUTIONS_PATH} is damaged`);
  }
});
