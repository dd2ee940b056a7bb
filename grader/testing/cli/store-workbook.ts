import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { emptyWorkbook, type FixtureWorkbook } from '../workbook.ts';

const reference = fileURLToPath(
  new URL('../../../solutions/task-10-linearizable-kv/linearizable-kv.ts', import.meta.url),
);
const tests = [{ name: 'a', suite: 'unit', points: 1, source: 'Raft §8' }];
const manifest = { title: 'A store', subtrack: 'Fixtures', difficulty: 'advanced', concepts: [], needs: [], tests };

/**
 * Creates a test workbook with two tasks: the key-value store (task 10), whose file is the reference solution
 * transformed by `edit`, and task 3, which has no runnable node.
 */
export function storeWorkbook(edit: (text: string) => string = (text) => text): FixtureWorkbook {
  const book = emptyWorkbook();
  const store = {
    ...manifest,
    file: 'linearizable-kv.ts',
    part: 'store',
    exports: ['onRequest', 'toReply', 'perform', 'specify'],
  };
  const other = { ...manifest, file: 'commitment.ts', part: 'commitment', exports: ['quorumMatch', 'nextCommitIndex'] };
  for (const [folder, task] of [
    ['task-10-linearizable-kv', store],
    ['task-03-commitment', other],
  ] as const) {
    book.write(`tasks/${folder}/task.json`, JSON.stringify(task));
    book.write(`tasks/${folder}/hidden/unit.test.ts`, 'export {};\n');
  }
  book.write('tasks/task-03-commitment/commitment.ts', 'export {};\n');
  book.write('tasks/task-10-linearizable-kv/linearizable-kv.ts', edit(readFileSync(reference, 'utf8')));
  return book;
}

/** Returns an edit that inserts statements at the start of `onRequest`. */
export function beforeRequest(statements: string): (text: string) => string {
  return (text) => text.replace(/(export (?:async )?function onRequest\([^]*?\{\n)/, `$1  ${statements}\n`);
}
