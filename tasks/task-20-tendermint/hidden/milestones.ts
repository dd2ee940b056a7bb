// Event patterns for the scenarios' situations.

import type { NodeId, Step, TendermintMessage, ValidatorState } from '#tasks/task-20-tendermint';

type Message = Partial<TendermintMessage>;

export const sends = (node: NodeId, message: Message) => ({ node, departure: { message } });

export const receives = (node: NodeId, message: Message, before: Partial<ValidatorState> = {}) => ({
  node,
  event: { message },
  before,
});

export const receivesWhileWriting = (node: NodeId, message: Message) => ({
  ...receives(node, message),
  isWriting: true,
});

export const timerFires = (node: NodeId, step: Step, round: number) => ({
  node,
  event: { name: `${step} 1/${round}` },
});

export const crashes = (node: NodeId) => ({ node, kind: 'crash' });
