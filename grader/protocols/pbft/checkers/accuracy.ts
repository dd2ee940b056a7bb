import { isRecord } from '../../../harness/kernel/plain.ts';
import { digestText, formatSlot } from '../accessors.ts';
import { isEvidence, type Evidence } from '../evidence.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { simulatedSigner } from '../../../harness/signing/simulated-crypto.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { presenceOf } from '../../../harness/trace/subject.ts';
import { wrong, type PathKey } from '../../../harness/trace/wrong-fact.ts';
import type { PbftTypes } from '../trace-types.ts';

/** The faulty nodes. */
type CheckerState = readonly NodeId[];

/** Any signer can verify any signature, so the name is arbitrary. */
const { verify } = simulatedSigner('nobody');

/**
 * Checks that correct nodes report only valid evidence: two conflicting ballots (pre-prepares, prepares or commits)
 * from one signer. Valid evidence against a correct node means that it equivocated, which the `NO-EQUIV` checker
 * detects.
 */
export const accuracy = defineChecker<PbftTypes, CheckerState>({
  id: 'ACCURACY',
  name: 'A replica is accused only if it equivocated, with evidence that any replica can verify',
  source: 'Haeberlen, Kouznetsov & Druschel 2007',
  initial: [],
  onBegin: (_faulty, { adversaries }) => Object.keys(adversaries ?? {}),
  onStep(faulty, { node, before, after: { reported } }) {
    if (faulty.includes(node) || reported === before['reported']) return faulty;
    if (!Array.isArray(reported))
      return createViolation(node, [], 'reports a value that is not a list of evidence', typeof reported);
    const checked: readonly unknown[] = Array.isArray(before['reported']) ? before['reported'] : [];
    for (let i = 0; i < reported.length; i++) {
      const evidence: unknown = reported[i];
      // Code that never drops duplicates reports thousands of items in every step.
      if (i < checked.length && evidence === checked[i]) continue;
      if (!isEvidence(evidence))
        return createViolation(
          node,
          [i],
          'reports a value that does not have the shape of evidence',
          isRecord(evidence) ? `fields ${Object.keys(evidence).join(', ')}` : typeof evidence,
        );
      const { signer } = evidence.first;
      const flaw = findFlaw(evidence);
      if (flaw !== undefined)
        return createViolation(
          node,
          [i],
          faulty.includes(signer)
            ? `accuses ${signer} with evidence that proves nothing`
            : `accuses ${signer}, but ${signer} is a correct replica`,
          flaw,
          evidence,
        );
    }
    return faulty;
  },
});

/** `path` leads into the result of `report`, which the node stores as `reported` after each step. */
function createViolation(
  node: NodeId,
  path: readonly PathKey[],
  summary: string,
  got: string,
  evidence?: Evidence,
): Broken {
  const forged = evidence ? [evidence.first, evidence.second].filter((ballot) => !verify(ballot)) : [];
  return new Broken({
    summary: `${node} ${summary}`,
    got,
    expected: 'two messages signed by one replica, with the same type, view and sequence number but different digests',
    nodes: [...new Set([node, evidence?.first.signer ?? node])],
    subjects: forged.map((ballot) => ({ nodes: [node], ...presenceOf(ballot) })),
    wrong: { ...wrong.result(...path), function: 'report' },
  });
}

/** Returns the reason that evidence is invalid, or undefined if it is valid. */
function findFlaw({ first, second }: Evidence): string | undefined {
  if (!verify(first) || !verify(second)) return 'a message with an invalid signature';
  if (first.signer !== second.signer) return `messages from different signers, ${first.signer} and ${second.signer}`;
  if (first.type !== second.type) return `a ${first.type} and a ${second.type}`;
  if (formatSlot(first) !== formatSlot(second))
    return `messages for ${formatSlot(first)} and for ${formatSlot(second)}`;
  return first.digest === second.digest ? `the same digest in both messages, ${digestText(first.digest)}` : undefined;
}
