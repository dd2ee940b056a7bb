import { expect, test } from 'vitest';
import { makeStarter, type StarterSource } from './make-starter.ts';

const task = { id: 'task-21-example', title: 'Example' };

function starterOf(contract: string, manifest: Partial<StarterSource['manifest']> = {}): string {
  return makeStarter({ id: task.id, manifest: { title: task.title, exports: [], ...manifest }, contract });
}

function stepsOf(...steps: readonly string[][]): Partial<StarterSource['manifest']> {
  return { steps: steps.map((functions) => ({ title: '', functions })) };
}

test("writes the contract's signatures and comments in step order, at 80 columns", () => {
  const contract = `/**
 * About the contract.
 *
 * Messages may be lost.
 */
export interface Exports {
  /** In no step. */
  readonly last: <T>(value: T) => T;

  /** Step 2. The log. */
  readonly log: {
    termAt(index: Index): Term | undefined;
    /** Appends. */
    append(...entries: readonly Entry[]): void;
  };

  /**
   * Steps 1 and 3. Called with each reply that arrives, which is sent with \`ctx.reply(outcome, request)\`.
   * It may be late.
   *
   * - One case, which needs so many words that its description can't fit on one line.
   * - Another.
   */
  onReply(state: RaftState, answer: Answer<AppendEntries, AppendEntriesReply>): void | Promise<void>;

  /** Optional. */
  onTimer?(name: Unused): void;
}
export interface Entry {}
import type { Answer, AppendEntries, AppendEntriesReply, Index, RaftState, Term, Unused } from '#harness';
`;
  const steps = stepsOf(['onReply'], ['log.append', 'log.termAt'], ['onReply']);
  expect(starterOf(contract, { exports: ['log.termAt'], ...steps })).toMatchInlineSnapshot(`
    "// Task 21: Example
    //
    // Follow the lesson's steps, and grade after each one. contract.ts lists the
    // types that you can import, and says which functions may be async.
    //
    // Messages may be lost.

    import {
      notWritten,
      type Answer,
      type AppendEntries,
      type AppendEntriesReply,
      type Index,
      type RaftState,
      type Term,
    } from '#harness';
    import type { Entry } from '#tasks/task-21-example';

    /**
     * Steps 1 and 3. Called with each reply that arrives, which is sent with
     * \`ctx.reply(outcome, request)\`. It may be late.
     *
     * - One case, which needs so many words that its description can't fit on one
     *   line.
     * - Another.
     */
    export function onReply(
      state: RaftState,
      answer: Answer<AppendEntries, AppendEntriesReply>,
    ): void {
      return notWritten('onReply'); // Replace this line.
    }

    /** Step 2. The log. */
    export const log = {
      /** Appends. */
      append(...entries: readonly Entry[]): void {
        return notWritten('log.append'); // Replace this line.
      },

      termAt(index: Index): Term | undefined {
        return notWritten('log.termAt'); // Replace this line.
      },
    };

    /** In no step. */
    export function last<T>(value: T): T {
      return notWritten('last'); // Replace this line.
    }

    // You may also export \`onTimer\`: see contract.ts.
    "
  `);
});

test.each([
  ['void | Promise<void>', 'function f(): void'],
  ['Reply | undefined | Promise<Reply | undefined>', 'function f(): Reply | undefined'],
  ['void | Reply | Promise<void>', 'function f(): void'],
  ['Promise<Reply> | Reply', 'async function f(): Promise<Reply>'],
])('the result %s becomes %s', (result, signature) => {
  expect(starterOf(`export interface Exports { /** F. */ f(): ${result}; }`)).toContain(`export ${signature} {`);
});

test('stubs an optional function that task.json requires', () => {
  const starter = starterOf('export interface Exports { /** F. */ f?(): void; }', { exports: ['f'] });
  expect(starter).toContain("notWritten('f')");
  expect(starter).not.toContain('may also export');
});

test("declares the learner's types and the contract's private types, and imports what those need", () => {
  const starter = starterOf(`import { type Ballot as N, type NodeId } from '#harness';
type Voters = NodeId[];
interface Tally { voters: Voters }
export interface Exports</** Yours. */ State = object> { /** F. */ f(state: State, n: N): Tally; }`);
  expect(starter).toContain(`import { notWritten, type Ballot as N, type NodeId } from '#harness';

type Voters = NodeId[];

interface Tally { voters: Voters }

/** Yours. */
interface State {
  // Add your fields.
}
`);
});

test('breaks a long type between its members, but not inside a string', () => {
  const type = `{
    readonly firstOfTheFields: number; // a comment
    readonly secondOfTheFields: 'a, b, c, d, e, f';
  }`;
  expect(starterOf(`export interface Exports { /** F. */ f(options: ${type}): void; }`)).toContain(`f(
  options: { readonly firstOfTheFields: number;
    readonly secondOfTheFields: 'a, b, c, d, e, f' },
): void {`);
});

test('a contract with Windows line endings gives the same starter', () => {
  const contract = '/**\n * A.\n *\n * B.\n */\nexport interface Exports {\n  /**\n   * F.\n   */\n  f(): void;\n}\n';
  expect(starterOf(contract.replaceAll('\n', '\r\n'))).toBe(starterOf(contract));
});

test.each([
  ['is missing', ''],
  ['is an alias', 'export type Exports = NextPart;'],
  ['extends a type', 'export interface Exports extends NextPart { /** Next. */ next(): void; }'],
  ['has a constant', 'export interface Exports { /** Next. */ next(): void; /** Size. */ size: number; }'],
  ['has overloads', 'export interface Exports { /** Next. */ next(): void; next(term: Term): void; }'],
])('asks for a plain interface if Exports %s', (_, contract) => {
  expect(() => starterOf(contract, { exports: ['next'] })).toThrow(
    'tasks/task-21-example/contract.ts. Declare `Exports` there as an interface',
  );
});

test('names the exports that the contract lacks, or declares without a comment', () => {
  const contract = 'export interface Exports { /** First. */ first(): void; readonly next: () => void; }';
  expect(() => starterOf(contract, { exports: ['first', 'next', 'last'] })).toThrow(
    'tasks/task-21-example/contract.ts. In `Exports`, declare `next` and `last` with a doc comment',
  );
});

test('supplies a type that only a comment links to', () => {
  const starter = starterOf(`export interface Exports {
  /** Returns a {@link Store}, not a Draft. */
  create(): unknown;
}
type Store = Map<string, Plain>;
type Draft = string;
import type { Plain } from '#harness';
`);
  expect(starter).toContain("type Plain } from '#harness';\n\ntype Store = Map<string, Plain>;");
  expect(starter).not.toContain('type Draft');
});
