import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { SlipKind } from '../../../explain/slips/slip.ts';
import { SLIP_TEXTS } from './slip-texts.ts';

test("a slip's texts name only members of ctx that every task has", () => {
  const reference = readFileSync(new URL('../../../../tasks/ctx.md', import.meta.url), 'utf8');
  const common = reference.split(/^## /m).find((section) => section.startsWith('Context\n')) ?? '';
  const texts = Object.entries(SLIP_TEXTS).map(([kind, one]) => [
    one,
    one.describe({ kind: kind as SlipKind, line: 1 }),
  ]);
  const members = JSON.stringify(texts).match(/\bctx\.\w+/g) ?? [];
  expect(members).toContain('ctx.now');
  expect(members.filter((member) => !common.includes(`| \`${member}`))).toEqual([]);
});
