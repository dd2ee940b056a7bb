import { lookUp, withEntry, type LayeredRecord } from '../../../harness/trace/layered-record.ts';
import { canonicalText, isEqual } from '../../../harness/kernel/plain.ts';
import { ballotText } from '../ballots.ts';
import type { Plain } from '../../../harness/node/plain.ts';
import { Broken } from '../../../harness/trace/checker.ts';
import { defineChecker } from '../../../harness/trace/define-checker.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';
import type { PaxosTypes } from '../trace-types.ts';

/** For each ballot, the value that was proposed under it. */
type CheckerState = LayeredRecord<{ readonly v: Plain }>;

/** Checks that at most one value is proposed under each ballot. */
export const oneValue = defineChecker<PaxosTypes, CheckerState>({
  id: 'ONE-VALUE',
  name: 'Only one value is proposed under each ballot',
  source: 'Paxos Made Simple §2.2',
  initial: [],
  onSend(memory, { to, message }, node) {
    if (message.type !== 'accept') return memory;
    const { n, v } = message;
    const key = canonicalText(n);
    const earlier = lookUp(memory, key);
    if (earlier === undefined) return withEntry(memory, key, { v });
    if (isEqual(earlier.v, v)) return memory;
    return new Broken({
      summary: `${node} proposes ${canonicalText(v)} under ballot ${ballotText(n)}, but ${canonicalText(earlier.v)} was already proposed under that ballot`,
      got: `two values under ballot ${ballotText(n)}`,
      expected: 'the same value in every accept request of a ballot',
      nodes: [node],
      wrong: wrong.effect({ to, message }, 'v'),
    });
  },
});
