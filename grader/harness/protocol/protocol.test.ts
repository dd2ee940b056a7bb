import { expect, test } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { normalizeProtocol } from './protocol.ts';

test('accepts a protocol with the deprecated field names', () => {
  const { factories: kits, presentation, ...rest } = raft;
  const { recognizes: knows, formatter: lore, diagram: look, observe: read } = presentation;
  expect(normalizeProtocol({ ...rest, kits, telling: { knows, lore, look, read } })).toEqual({
    ...raft,
    presentation: { ...presentation, explainStall: undefined },
  });
  expect(normalizeProtocol({ ...rest, kits })).toEqual({ ...rest, factories: kits });
});
