import { expect, test } from 'vitest';
import { starterFromReference } from './starter-from-reference.ts';

const task = { id: 'task-09-snapshots', title: 'Snapshots' };

test('removes function bodies and unexported code, and keeps signatures and comments', () => {
  const starter = starterFromReference(
    `import type { LogAccess, RaftState, Term } from '#harness';
function secret(): Term { return 1; }
/** What it does. */
export async function restore(state: RaftState): Promise<void> { state.currentTerm = secret(); }
`,
    task,
  );
  expect(starter)
    .toBe(`// Task 9: Snapshots. The statement is in README.md beside this file; \`npx grade task-09\` grades it.

import { notWritten, type RaftState } from '#harness';

/** What it does. */
export async function restore(state: RaftState): Promise<void> {
  return notWritten('restore');
}
`);
});

test('removes the method bodies of an exported object', () => {
  const starter = starterFromReference(
    `import type { LogAccess } from '#harness';
/** The log. */
export const log: LogAccess = {
  /** Where it ends. */
  lastIndex(state) {
    return state.log.length;
  },
};
`,
    task,
  );
  expect(starter).toContain(`/** The log. */
export const log: LogAccess = {
  /** Where it ends. */
  lastIndex(state) {
    return notWritten('log.lastIndex');
  },
};
`);
});

test('wraps an import only if it is too long for one line', () => {
  const names = (count: number): string[] => Array.from({ length: count }, (_, i) => `TypeNumber${i}`);
  const reference = (count: number): string => `import {
  type Unused,
${names(count)
  .map((name) => `  type ${name},\n`)
  .join('')}} from '#harness';
interface Own {}
export function restore(a: [${names(count).join()}]): void {}
`;
  expect(starterFromReference(reference(1), task)).toContain(
    "import { notWritten, type TypeNumber0 } from '#harness';\n\nexport function",
  );
  expect(starterFromReference(reference(9), task)).toContain('import {\n  notWritten,\n  type TypeNumber0,\n');
  expect(starterFromReference(reference(9), task)).toContain(
    "  type TypeNumber8,\n} from '#harness';\n\nexport function",
  );
});

test('omits the header that explains the solution, but keeps any other leading comment', () => {
  const code = "import type { Term } from '#harness';\nexport function next(term: Term): Term { return term + 1; }\n";
  expect(starterFromReference(`// Reference solution for task 9.\n//\n// Adds one.\n\n${code}`, task)).toBe(
    starterFromReference(code, task),
  );
  expect(starterFromReference(`// Copyright of the course.\n${code}`, task)).toContain('// Copyright of the course.');
});

test('empties an unexported interface that a signature names, and removes other interfaces and section headings', () => {
  const starter = starterFromReference(
    `import type { NodeId, Term } from '#harness';
import type { Status } from '#tasks/electives/whole-raft';

/** A server's state. */
interface State {
  // Persistent.
  votedFor: NodeId;
  log: Entry[];
}

interface Entry { term: Term }

export function status(state: State): Status { const last: Entry = state.log[0]; return report(last); }

// Leader election.

function report(entry: Entry): Status { return entry; }
`,
    task,
  );
  expect(starter.slice(starter.indexOf('import'))).toBe(`import { notWritten } from '#harness';
import type { Status } from '#tasks/electives/whole-raft';

/** A server's state. */
interface State {
  // Add your fields.
}

export function status(state: State): Status {
  return notWritten('status');
}
`);
});

test('imports notWritten if the reference imports nothing', () => {
  expect(starterFromReference('export function one(): number { return 1; }', task)).toContain('import { notWritten }');
});
