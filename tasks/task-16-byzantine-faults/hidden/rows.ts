import { canonicalText, classRow, plainProblem, repliesRow, sendsRow, wrong, type Row } from '#harness/suite';
import type { Adversaries, Message, System } from '#tasks/task-16-byzantine-faults';
import { append, bitFlipper, putA, requestVote } from './calls.ts';

/**
 * Like `classRow`, but the witness must also include the message that is missed after a restart. `classRow` checks a
 * witness apart from the other observations, so it can't see that a restart excuses part of it.
 */
export function excusedWitnessRow({
  missedAfterRestartAt: position,
  ...example
}: Parameters<typeof classRow>[0] & { readonly missedAfterRestartAt: number }): Row {
  const row = classRow(example);
  return {
    ...row,
    check: (outcomes) => {
      const problem = row.check?.(outcomes);
      if (problem !== undefined) return problem;
      const { witness } = outcomes.at(-1)?.result as { readonly witness: readonly number[] };
      return witness.includes(position)
        ? undefined
        : plainProblem(
            `its witness [${witness.join(', ')}] lacks position ${position}, the message missed after the restart`,
            wrong.result('witness'),
          );
    },
  };
}

interface ToleranceExample extends Pick<Row, 'name' | 'tags' | 'because'> {
  readonly system: System;
  readonly faulty: Adversaries;
  readonly isTolerated: boolean;
}

/** `withstands` must return `isTolerated`. The system's protocol is the row's first tag. */
export function toleranceRow({ tags = [], system, faulty, isTolerated, ...row }: ToleranceExample): Row {
  return {
    ...row,
    tags: [system.protocol, ...tags],
    calls: [{ call: 'withstands', args: [system, faulty] }],
    returns: isTolerated,
  };
}

/**
 * Builds a row that requires the flipped bit to vary with `count`. The index passed to `flip` wraps around, so
 * different counts may hit the same value in one message. The row uses three messages, with 4, 5 and 7 values, because
 * such a collision is unlikely in all three.
 */
export function flipsVaryRow(handler: 'sends' | 'replies'): Row {
  const common = {
    name: `bit-flip: ${handler} does not always flip the same bit`,
    protocol: 'raft',
    behaviour: bitFlipper,
    to: 'S1',
    leaves: 'a flip',
    because: 'The number that you pass to `flip` must change as `count` grows.',
  } as const;
  const rowOf = (message: Message, count: number): Row =>
    handler === 'sends' ? sendsRow({ ...common, message, count }) : repliesRow({ ...common, reply: message, count });
  const messages = [requestVote, append, putA.prePrepare('S4')];
  return {
    ...rowOf(requestVote, 0),
    calls: messages.flatMap((message) => [0, 1, 2, 3].flatMap((count) => rowOf(message, count).calls)),
    shown: [`byzantine.${handler} with bit-flip: three messages, each with count 0, 1, 2 and 3`],
    check: (outcomes) =>
      new Set(outcomes.map(({ result }) => canonicalText(result))).size > messages.length
        ? undefined
        : plainProblem('the output does not vary with count', wrong.result()),
  };
}
