import { expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import type { RequestVote } from '../messages.ts';
import { termDurability } from './durability.ts';

const request: RequestVote = { type: 'RequestVote', term: 2, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 };
const preVote: RequestVote = { ...request, preVote: true };

test.each([
  ['rejects a refusal in an unwritten term', 1, 2, true],
  ['allows a refusal in a written term', 2, 2, false],
  ['allows a refusal that does not adopt the term', 1, 1, false],
])('%s', (_, currentTerm, term, isViolation) => {
  const trace = new TraceBuilder({ S2: { currentTerm } }).reply('S2', 'S1', request, { term, voteGranted: false });
  expect(trace.violation(termDurability) !== undefined).toBe(isViolation);
});

test.each([
  ['rejects a request before the term is written', { currentTerm: 1, votedFor: 'S1' }, request, true],
  ['rejects a request before the vote is written', { currentTerm: 2 }, request, true],
  ['allows a request after the write', { currentTerm: 2, votedFor: 'S1' }, request, false],
  ['allows a request of a term that is over', { currentTerm: 3 }, request, false],
  ['allows a PreVote without a write', { currentTerm: 1 }, preVote, false],
])('%s', (_, disk, message, isViolation) => {
  const trace = new TraceBuilder({ S1: disk }).send('S1', 'S2', message);
  expect(trace.violation(termDurability) !== undefined).toBe(isViolation);
});
