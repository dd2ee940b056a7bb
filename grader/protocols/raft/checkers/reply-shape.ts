import type { Message } from '../../../harness/node/node.ts';
import { canonicalText } from '../../../harness/kernel/plain.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { RaftTypes } from '../trace-types.ts';

/** For each request type, the fields that its reply must have, with their `typeof`. */
const requiredFields: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  AppendEntries: { term: 'number', success: 'boolean' },
  RequestVote: { term: 'number', voteGranted: 'boolean' },
  InstallSnapshot: { term: 'number' },
};

/** Checks that each RPC reply has the required fields. Catches a client's result sent to a peer by mistake. */
export const replyShape = defineChecker<RaftTypes, null>({
  id: 'REPLIES',
  name: 'Each reply has the shape that its request requires',
  source: 'Raft Fig. 2 (results), Fig. 13 (results)',
  allowsStateMerging: false,
  initial: null,
  onReply(_memory, effect, node) {
    const { to, request, reply } = effect;
    const field = findMalformedField(request, reply);
    if (field === undefined) return null;
    return new Broken({
      summary: `${node} replied to ${to}'s ${request.type} with ${canonicalText(reply)}`,
      got: canonicalText(reply),
      expected: `{${Object.keys(requiredFields[request.type] ?? {}).join(', ')}}`,
      nodes: [node, to],
      wrong: wrong.effect(effect, field),
    });
  },
});

function findMalformedField({ type }: Message, reply: unknown): string | undefined {
  const fields = Object.entries(requiredFields[type] ?? {});
  return fields.find(
    ([name, kind]) => typeof (reply as Record<string, unknown> | null | undefined)?.[name] !== kind,
  )?.[0];
}
