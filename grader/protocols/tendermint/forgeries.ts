import type { Lies } from '../../harness/node/behaviour.ts';
import type { Message } from '../../harness/node/node.ts';
import { digest } from '../../harness/signing/digest.ts';
import { isTendermintMessage, type Precommit, type Prevote, type Proposal } from './messages.ts';

/**
 * The conflicting messages that a Byzantine validator can send: two proposals, or votes for two values or for a value
 * and nil.
 */
export const tendermintForgeries: Lies = {
  contradict: (message, received) => {
    if (!isTendermintMessage(message)) return undefined;
    if (message.type === 'proposal')
      return {
        ...message,
        value: `another block ${message.height}, round ${message.round}`,
        validRound: -1,
      } satisfies Proposal;
    const proposed = received.find(
      (one) => isTendermintMessage(one) && one.type === 'proposal' && one.height === message.height,
    ) as Proposal | undefined;
    return { ...message, id: message.id === null && proposed ? digest(proposed.value) : null };
  },
  votesFor,
  // Votes for the message's value without checking it.
  acknowledge: (message) => votesFor(message).map((vote) => ({ message: vote })),
};

function votesFor(message: Message): readonly (Prevote | Precommit)[] {
  if (!isTendermintMessage(message)) return [];
  const { height, round } = message;
  const id = message.type === 'proposal' ? digest(message.value) : message.id;
  return [
    { type: 'prevote', height, round, id },
    { type: 'precommit', height, round, id },
  ];
}
