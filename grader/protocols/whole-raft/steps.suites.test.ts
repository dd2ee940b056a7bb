import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gradeCode, root } from '../../testing/grade-code.ts';
import { discover } from '../../workbook/discover.ts';
import { referenceIn } from '../../workbook/reference-in.ts';

const reference = readFileSync(referenceIn(root, 'whole-raft') ?? '', 'utf8');
const { tasks } = await discover(root);
const tests = tasks.find(({ id }) => id === 'whole-raft')?.manifest.tests ?? [];

/** Edits of the reference that remove what a step adds. */
const removals = [
  { step: 2, find: /appendAndReplicate\(state, null, ctx\);/g, replace: '' },
  { step: 2, find: /return onClientRequest\(.*;/g, replace: 'return undefined;' },
  { step: 3, find: /void ctx\.persist\(\);/g, replace: '' },
  { step: 3, find: /return \['currentTerm'.*;/g, replace: "return notWritten('durableFields');" },
  { step: 3, find: /^import type \{ Context,/gm, replace: "import { notWritten } from '#harness';\n$&" },
  { step: 4, find: /executeOnce\(state\.machine,/g, replace: 'execute(state.machine.values,' },
  { step: 5, find: /SNAPSHOT_EVERY = \d+/g, replace: 'SNAPSHOT_EVERY = Infinity' },
];

function referenceThrough(lastStep: number) {
  let code = reference;
  for (const { find, replace } of removals.filter(({ step }) => step > lastStep)) {
    expect(code).toMatch(find);
    code = code.replace(find, replace);
  }
  return code;
}

test.each([1, 2, 3, 4])('step %i passes before the next is written, and the next fails', async (lastStep) => {
  const own = tests.filter(({ step = 0 }) => step <= lastStep).map(({ name }) => name);
  const next = tests.find(({ step }) => step === lastStep + 1)?.name;
  const wanted = (name: string) => own.includes(name) || name === next;
  const { result } = await gradeCode('whole-raft', referenceThrough(lastStep), { wanted });
  const passed = result.tests.filter(({ verdict }) => verdict === 'pass').map(({ name }) => name);
  expect(passed).toEqual(own);
});
