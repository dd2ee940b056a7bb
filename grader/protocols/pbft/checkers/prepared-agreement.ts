import { digestText, ownBallot, formatSlot } from '../accessors.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { ofCorrect } from '../../../harness/checkers/byzantine/correct.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import type { PbftTypes } from '../trace-types.ts';
import { presenceOf } from '../../../harness/trace/subject.ts';

/** For each view and sequence number, the first digest prepared and the replica that prepared it. */
type CheckerState = Readonly<Record<string, { readonly digest: string; readonly by: NodeId }>>;

/**
 * Checks that correct replicas never prepare different digests for one view and sequence number. Sending a commit shows
 * that a replica is prepared. This is stricter than agreement, because neither digest has to be committed.
 */
export const preparedAgreement = ofCorrect(
  defineChecker<PbftTypes, CheckerState>({
    id: 'PREP-AGREE',
    name: 'At most one digest is prepared for each view and sequence number',
    source: 'Castro & Liskov 1999, §4.2',
    initial: {},
    onSend(memory, { message }, node) {
      const vote = ownBallot(message, node);
      if (vote?.type !== 'commit') return memory;
      const slot = formatSlot(vote);
      const first = memory[slot];
      if (first === undefined) return { ...memory, [slot]: { digest: vote.digest, by: node } };
      if (first.digest === vote.digest) return memory;
      return new Broken({
        summary: `${node} prepared ${digestText(vote.digest)} for ${formatSlot(vote)}, but ${first.by} prepared ${digestText(first.digest)}`,
        got: 'two digests prepared for the same view and sequence number',
        expected: 'one digest, because any two certificates of 2f + 1 replicas share a correct replica',
        nodes: [...new Set([first.by, node])],
        subjects: [
          { nodes: [node], ...presenceOf(vote.digest) },
          { nodes: [first.by], ...presenceOf(first.digest) },
        ],
      });
    },
  }),
);
