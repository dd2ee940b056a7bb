import { canonicalText, isEqual } from '../../../harness/kernel/plain.ts';
import type { Command } from '../state.ts';
import { Broken, type Checker } from '../../../harness/trace/checker.ts';
import { emptyHistory, isOutcome, isOver, isWhole, learn, outcomeText, type History } from './committed-history.ts';
import { isLeaving } from './raft-events.ts';

/**
 * When a client hears ok, its command has been committed by then, and the value is the one that this
 * command comes to in the committed log. Of a command that lies there several times, a retry, any result will do; and so
 * will any answer to a request whose client has gone on to the next.
 */
export const answer: Checker<History> = {
  id: 'ANSWER',
  name: 'A client gets the result of its own command, and only once that is committed',
  source: 'Raft §5.3, §8',
  hears: ['begin', 'step', 'leave'],
  start: emptyHistory,
  step(history, event) {
    const known = learn(history, event);
    if (!isLeaving(event, 'answer')) return known;
    const {
      node,
      departure: { request, reply },
    } = event;
    const command = (request as { readonly command?: Command } | null | undefined)?.command;
    if (command === undefined || (reply as { readonly ok?: unknown } | null)?.ok !== true) return known;
    // What a snapshot hides may hold the command as well.
    const own = known.executed.filter((executed) => isEqual(executed.command, command));
    if (own.some(({ outcome }) => isOutcome(reply, outcome)) || isOver(known, command) || !isWhole(known)) return known;
    const [first] = own;
    if (!first) {
      return new Broken({
        summary: `${node} answered its client ok for ${canonicalText(command)}, which is not committed; a crash now could lose it`,
        got: canonicalText(reply),
        expected: 'no answer before the entry is committed and applied',
        nodes: [node],
      });
    }
    return new Broken({
      summary: `${node} gave its client a result for ${canonicalText(command)} that no such entry in the log has`,
      got: canonicalText(reply),
      expected: outcomeText(first.outcome),
      nodes: [node],
    });
  },
};
