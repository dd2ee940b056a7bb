import { ofCorrect } from '../../harness/checkers/byzantine/correct.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { Broken } from '../../harness/trace/checker.ts';
import { defineChecker } from '../../harness/trace/define-checker.ts';
import { digestText, formatSlot, ownBallot } from '../pbft/accessors.ts';
import type { PbftConfig } from '../pbft/state.ts';
import { viewChangeRules } from './rules.ts';
import type { PbftTypes } from '../pbft/trace-types.ts';

interface Prepared {
  readonly view: number;
  readonly digest: string;
  readonly by: readonly NodeId[];
}

interface Memory {
  readonly f: number;
  /** The senders of commits, by sequence number and view. */
  readonly prepared: Readonly<Record<number, Readonly<Record<number, Prepared>>>>;
}

/** A request is committed once it has prepared at f + 1 correct replicas. No later view may then use its number for another. */
export const commitKept = ofCorrect(
  defineChecker<PbftTypes, Memory>({
    ...viewChangeRules.survival,
    initial: { f: 0, prepared: {} },
    onBegin: (memory, { states }) => ({
      ...memory,
      f: (Object.values(states)[0]?.['config'] as PbftConfig | undefined)?.f ?? 0,
    }),
    onSend(memory, { message }, node) {
      const ballot = ownBallot(message, node);
      if (!ballot) return memory;
      const { type, view, seq, digest } = ballot;
      const views = memory.prepared[seq] ?? {};
      const lost = Object.values(views).find(
        (old) => old.view < view && old.digest !== digest && old.by.length > memory.f,
      );
      if (lost)
        return new Broken({
          summary: `${node} sends a ${type} for ${formatSlot(ballot)}, but ${lost.by.join(', ')} prepared a different request for that sequence number in view ${lost.view}`,
          got: `digest ${digestText(digest)}`,
          expected: `digest ${digestText(lost.digest)}, which a replica may have executed`,
          nodes: [...new Set([...lost.by, node])],
        });
      const known = views[view] ?? { view, digest, by: [] };
      if (type !== 'commit' || known.digest !== digest || known.by.includes(node)) return memory;
      return {
        ...memory,
        prepared: { ...memory.prepared, [seq]: { ...views, [view]: { view, digest, by: [...known.by, node].sort() } } },
      };
    },
  }),
);
