import { isEqual } from '../../harness/kernel/plain.ts';
import {
  describeReceived,
  describeSent,
  withoutRepeats,
  type Content,
  type Delivery,
  type FinalNode,
  type LabelledMessage,
  type StalledRun,
  type StuckNode,
} from '../../harness/protocol/stall.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';
import { ballotText } from './ballots.ts';
import type { PaxosTypes } from './trace-types.ts';

/** Describes a proposer's last ballot. Acceptors only respond, so they never wait for anything. */
export function explainPaxosStall({ waiting, field, serverCount }: StalledRun<PaxosTypes>): StuckNode | undefined {
  const { id, state, sent } = waiting;
  if (!('chosen' in state)) return undefined;
  const learned = `${id} has learned ${state.chosen ? `the value ${inlineValue(state.chosen.v)}` : 'no value'}.`;
  const prepare = sent.findLast(({ type }) => type === 'prepare');
  const isLearning = !state.chosen && (field === undefined || field === 'chosen');
  if (!prepare)
    return {
      node: id,
      situation: [learned, describeSent(waiting, ['prepare'], sent)],
      wrong: isLearning ? wrong.missing('send', { type: 'prepare' }) : undefined,
    };
  const isOfBallot = ({ n }: Content): boolean => isEqual(n, prepare['n']);
  const replies = repliesTo(waiting, isOfBallot);
  const owesAccept =
    2 * replies.filter(({ label }) => label === 'promise').length > serverCount &&
    !sent.some((message) => message['type'] === 'accept' && isOfBallot(message));
  const fact = owesAccept ? wrong.missing('send', { type: 'accept' }) : wrong.state('chosen');
  return {
    node: id,
    situation: [
      learned,
      describeReceived(waiting, `its last ballot, ${ballotText(prepare['n'])}`, replies),
      describeSent(waiting, ['prepare', 'accept'], sent.filter(isOfBallot)),
      `A majority is ${(serverCount >> 1) + 1} acceptors.`,
    ],
    evidence: replies,
    wrong: isLearning ? fact : undefined,
  };
}

/** Returns the replies to the requests that `isWanted` selects, labelled with their types. */
export function repliesTo(
  { received }: Pick<FinalNode, 'received'>,
  isWanted: (request: Content) => boolean,
): readonly (LabelledMessage & Pick<Delivery, 'number'>)[] {
  return withoutRepeats(
    received.flatMap(({ number, from, content: { type }, request }) =>
      request && isWanted({ ...request }) ? [{ number, from, label: typeof type === 'string' ? type : 'a reply' }] : [],
    ),
  );
}
