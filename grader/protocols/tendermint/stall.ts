import { short } from '../../harness/kernel/abridged-text.ts';
import type { Plain } from '../../harness/node/plain.ts';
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
import { digest } from '../../harness/signing/simulated-crypto.ts';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import { authenticated } from '../pbft/stall.ts';
import { idText, isQuorum, powerOf, proposerOf, timerNameOf } from './accessors.ts';
import { isValidValue, validatorsOf } from './assemble.ts';
import { isPastLastHeight, messagesIn } from './gossip.ts';
import { isTendermintMessage, type Step } from './messages.ts';
import type { TendermintTypes } from './state.ts';

const MESSAGE_ORDER: readonly unknown[] = ['proposal', 'prevote', 'precommit'];
/** The fields that a script tests to see progress. A run's final phase tests none. */
const PROGRESS_FIELDS: readonly unknown[] = [undefined, 'height', 'round', 'step', 'decisions'];

/** Describes the validator's position and lock, and the messages of its latest round that has votes. */
export function explainTendermintStall({ waiting, field }: StalledRun<TendermintTypes>): StuckNode | undefined {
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
    wrong: PROGRESS_FIELDS.includes(field)
      ? (findOwedAction(waiting, field, authenticated(id, ofHeight)) ?? (field ? undefined : wrong.state('height')))
      : undefined,
    evidence: messages.filter(({ from }) => from !== id),
  };
}

/** Returns the action that the messages of the validator's height call for, or else the timeout that it must start. */
function findOwedAction(
  { id, state, received, lastTimerAt = -1 }: FinalNode<TendermintTypes>,
  field: string | undefined,
  ofHeight: readonly Delivery[],
): WrongFact | undefined {
  const {
    height,
    round,
    config: { powers },
  } = state;
  const ofType = (type: string, inRound: unknown = round): readonly Delivery[] =>
    ofHeight.filter(({ content }) => content['type'] === type && content['round'] === inRound);
  const hasQuorum = (votes: readonly Delivery[]): boolean =>
    isQuorum(powerOf(powers, new Set(votes.map(({ from }) => from))), powerOf(powers, Object.keys(powers)));
  const hasQuorumFor = (type: string, valueId: string | null, inRound?: unknown): boolean =>
    hasQuorum(ofType(type, inRound).filter(({ content }) => content['id'] === valueId));
  const hasSent = (type: string): boolean => ofType(type).some(({ from }) => from === id);
  const send = (type: string): WrongFact => wrong.missing('send', { type, height, round });
  // A timer that has expired since the last message may be the timeout, which the validator then ignored.
  const timeout = (step: Step, ignored: WrongFact): WrongFact =>
    lastTimerAt >= (received.at(-1)?.at ?? 0)
      ? ignored
      : wrong.missing('timer', { name: timerNameOf({ step, height, round }) });

  const proposerIn = (inRound: number): string =>
    proposerOf(
      height,
      inRound,
      validatorsOf(
        id,
        Object.keys(powers).filter((one) => one !== id),
      ),
    );
  const proposals = ofHeight
    .filter(({ from, content }) => content['type'] === 'proposal' && from === proposerIn(Number(content['round'])))
    .map(({ content }) => content);
  const isBackedBy = (type: string, proposal: Content): boolean =>
    isValidValue(proposal['value'] as Plain) && hasQuorumFor(type, digest(proposal['value']), proposal['round']);
  if (proposals.some((proposal) => isBackedBy('precommit', proposal))) return wrong.missing('decide', { height });
  if (field !== 'step' && hasQuorum(ofType('precommit'))) return timeout('precommit', wrong.state('round'));
  // The validator may have to skip to a later round instead of finishing this one.
  if (field === 'round') return undefined;
  const current = proposals.filter((proposal) => proposal['round'] === round);
  if (proposerIn(round) === id && current.length === 0) return send('proposal');
  if (!hasSent('prevote'))
    return current.some(({ validRound }) => validRound === -1) ? send('prevote') : timeout('propose', send('prevote'));
  if (hasSent('precommit') || !hasQuorum(ofType('prevote'))) return undefined;
  return hasQuorumFor('prevote', null) || current.some((proposal) => isBackedBy('prevote', proposal))
    ? send('precommit')
    : timeout('prevote', send('precommit'));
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
