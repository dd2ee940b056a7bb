import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { JAVASCRIPT_ERRORS, type JavaScriptError } from './javascript-errors.ts';

test("a slip's texts name only members of ctx that every task has", () => {
  const reference = readFileSync(new URL('../../../tasks/ctx.md', import.meta.url), 'utf8');
  const common = reference.split(/^## /m).find((section) => section.startsWith('Context\n')) ?? '';
  const texts = Object.values<JavaScriptError>(JAVASCRIPT_ERRORS)
    .filter(({ slip }) => slip)
    .map((one) => [one, one.slip?.describe({ line: 1 })]);
  const members = JSON.stringify(texts).match(/\bctx\.\w+/g) ?? [];
  expect(members).toContain('ctx.now');
  expect(members.filter((member) => !common.includes(`| \`${member}`))).toEqual([]);
});
