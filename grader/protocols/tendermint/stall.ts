import { short } from '../../harness/kernel/short.ts';
import {
  listSenders,
  sinceRestart,
  withoutRepeats,
  type Content,
  type Delivery,
  type FinalNode,
  type StalledRun,
  type StuckNode,
} from '../../harness/protocol/stall.ts';
import { digest } from '../../harness/signing/digest.ts';
import { authenticated } from '../pbft/stall.ts';
import { idText } from './accessors.ts';
import { isPastLastHeight, messagesIn } from './gossip.ts';
import { isTendermintMessage } from './messages.ts';
import type { TendermintTypes } from './trace-types.ts';

const MESSAGE_ORDER: readonly unknown[] = ['proposal', 'prevote', 'precommit'];

/** Describes the validator's position and lock, and the messages of its latest round that has votes. */
export function explainTendermintStall({ waiting }: StalledRun<TendermintTypes>): StuckNode | undefined {
  const { id, state } = waiting;
  if (isPastLastHeight(state)) return undefined;
  const { height, round, step, lockedRound, lockedValue } = state;
  const ofHeight = messagesOf(waiting).filter(({ content }) => content['height'] === height);
  const hasVotes = ofHeight.some(({ content }) => content['round'] === round && content['type'] !== 'proposal');
  const shownRound = hasVotes || round === 0 ? round : round - 1;
  const messages = withoutRepeats(
    authenticated(
      id,
      ofHeight.filter(({ content }) => content['round'] === shownRound),
    )
      .toSorted((a, b) => MESSAGE_ORDER.indexOf(a.content['type']) - MESSAGE_ORDER.indexOf(b.content['type']))
      .map(({ number, from, content }) => ({ number, from, label: labelOf(content) })),
  );
  const lock = `lockedRound ${short(lockedRound)} and lockedValue ${lockedValue === null ? 'null' : idText(digest(lockedValue))}`;
  return {
    node: id,
    situation: [
      `${id} is at height ${short(height)}, round ${short(round)}, step ${short(step)}, with ${lock}.`,
      `For round ${shownRound}, it has sent or received ${listSenders(messages) || `nothing${sinceRestart(waiting.hasRestarted)}`}.`,
    ],
    evidence: messages.filter(({ from }) => from !== id),
  };
}

/** Returns the messages that the validator has received, directly or by gossip, and its own, which have number 0. */
function messagesOf({ id, received, sent }: FinalNode<TendermintTypes>): readonly Delivery[] {
  return [
    ...sent.map((content) => ({ number: 0, from: id, content })),
    ...received.flatMap(({ number, from, content, request }) =>
      (request ? messagesIn(content) : [content]).map((message) => ({ number, from, content: message as Content })),
    ),
  ].filter(({ content }) => isTendermintMessage(content));
}

function labelOf({ type, id, value }: Content): string {
  return `${short(type)} ${idText(type === 'proposal' ? digest(value) : (id as string | null))}`;
}
