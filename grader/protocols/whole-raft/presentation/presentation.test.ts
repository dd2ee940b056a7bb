import { expect, test } from 'vitest';
import { describeMessage, describeReply } from '../../../explain/transcript/describe.ts';
import { labelOf, voteOf } from '../../../explain/diagram/labels.ts';
import { fieldsOf } from '../../../explain/diagram/node-state.ts';
import { reachOf } from '../../../harness/suite/reach.ts';
import '../../index.ts';

test.each(['AppendEntries', 'RequestVote', 'prevote', 'proposal', 'prepare', 'commit', 'reply', 'read', 'GetState'])(
  'no other protocol interprets a message of type %s',
  (type) => {
    const message = { type, $message: { type, term: 2 } };
    const reply = { type: 'accepted', n: 1 };
    expect(describeMessage(message)).toBe(`${type}(term: 2)`);
    expect(describeReply(message, reply)).toBe(`{type: "accepted", n: 1} for ${type}(term: 2)`);
    expect(labelOf(message, String)).toBe(`${type}(term: 2)`);
    expect(
      reachOf([{ kind: 'leave', at: 0, node: 'S1', departure: { kind: 'send', to: 'S2', message, id: 1 } }]),
    ).toEqual({});
    const deliveries = [
      { kind: 'message', message },
      { kind: 'reply', request: message, reply, from: 'S2' },
    ];
    expect(deliveries.map((event) => voteOf({ kind: 'step', event } as never, String))).toEqual([undefined, undefined]);
  },
);

test("a diagram shows fields with other protocols' names as they are", () => {
  const state = { currentTerm: 1, log: 'none', own: { b: 1, a: 2 }, status: 'up', $status: null, $durable: [] };
  expect(fieldsOf(state, () => 0, String)).toEqual({
    currentTerm: '1',
    log: '"none"',
    own: '{b: 1, a: 2}',
    status: '"up"',
  });
});
