import { ballotText, canonicalText, drawCluster, drawList, drawSubset, edgeValues, inSteps } from '#harness/suite';
import { isBelowBallot, orderOf, paxosRules, plainProblem, results, shuffled, wrong } from '#harness/suite';
import type { CheckResult, Random, RowStep } from '#harness/suite';
import type { Accept, AcceptorState, Ballot, From, Nack, NodeId } from '#tasks/task-11-paxos-prepare';
import type { Prepare, Promised, PromiseReply, ProposerState } from '#tasks/task-11-paxos-prepare';
import { acceptedState, makeBallot, preparesSentBy, startPrepare, type Outcome } from './calls.ts';
import { missingPrepare, returnedQuorum, wrongBallotSent } from './checks.ts';
import type { ProposerRow } from './rows.ts';

type Reply = From<Prepare | Accept, PromiseReply | Nack>;
type ProposerStep = RowStep<ProposerState>;

/** The replies that a proposer has received since it started its current ballot. */
interface Attempt {
  readonly n: Ballot;
  readonly majority: number;
  readonly promises: readonly Promised[];
  /** After a nack, a proposer may abandon its ballot or continue with it. */
  readonly isRejected: boolean;
  /** The index of the attempt's first call. */
  readonly firstCallIndex: number;
}

/**
 * Draws a row in which one proposer makes several attempts. Runs the solution for each attempt first, because the
 * replies must match the prepares that it sends.
 */
export async function drawAttemptsRow(random: Random, lastBallot: Ballot | null): Promise<ProposerRow> {
  const { servers } = drawCluster(random, random.pick([1, 1, 10]));
  const setup = {
    servers,
    self: `C${random.between(1, 4)}`,
    state: { proposal: { v: random.pick(edgeValues) }, lastBallot },
  };
  const majority = Math.floor(servers.length / 2) + 1;
  const vote = lastBallot === null ? acceptedState(null) : acceptedState(lastBallot, random.pick(edgeValues));
  const voters = drawSubset(random, servers);
  const steps: ProposerStep[] = [];
  const allReplies: Reply[] = [];
  let highest = lastBallot;
  for (let remaining = random.between(1, 4); remaining > 0; remaining--) {
    const calls = [...steps.flatMap((step) => step.calls), startPrepare];
    const outcomes = await results<ProposerState>({ rule: paxosRules.ballots, calls, ...setup });
    const { n, to } = preparesSentBy(outcomes.at(-1) as Outcome);
    // A solution may wait for the previous attempt's RPCs, which never time out in a table.
    if (n === undefined && steps.length > 0) break;
    steps.push(startStep(highest, majority));
    if (n === undefined) break;
    const newReplies = await drawReplies(random, n, to, (from) => (voters.includes(from) ? vote : acceptedState(null)));
    allReplies.push(...newReplies);
    const delivered = shuffled(
      [...newReplies.slice(random.chance(0.3) ? majority : 0), ...drawList(random, 6, () => random.pick(allReplies))],
      random,
    );
    steps.push(
      ...replySteps({ n, majority, promises: [], isRejected: false, firstCallIndex: steps.length }, delivered),
    );
    highest = delivered.reduce(
      (max, { reply }) => (reply.type === 'nack' && isBelowBallot(max, reply.promised) ? reply.promised : max),
      n,
    );
  }
  return {
    name: `${setup.self} makes a series of attempts with acceptors ${servers.join(', ')}`,
    tags: ['generated'],
    ...setup,
    ...inSteps(steps),
    because:
      'Each attempt needs a ballot above every ballot that the proposer has seen. Phase 2 starts exactly once, after a ' +
      'majority has promised the current ballot.',
  };
}

async function drawReplies(
  random: Random,
  n: Ballot,
  recipients: readonly NodeId[],
  voteOf: (from: NodeId) => Partial<AcceptorState>,
): Promise<readonly Reply[]> {
  const rejecting = random.chance(0.3) ? drawSubset(random, recipients) : [];
  const higherBallots: Ballot[] = [];
  while (rejecting.length > 0 && higherBallots.length < 4)
    higherBallots.push(await makeBallot(higherBallots.at(-1) ?? n, 'C6'));
  // An acceptor may reject a duplicate prepare too. By then it may have promised an even higher ballot.
  return shuffled([...recipients, ...drawSubset(random, rejecting)], random).map((from): Reply => ({
    from,
    request: { type: 'prepare', n },
    reply: rejecting.includes(from)
      ? { type: 'nack', n, promised: random.pick(higherBallots) }
      : ({ type: 'promise', n, ...voteOf(from) } as PromiseReply),
  }));
}

function startStep(highest: Ballot | null, majority: number): ProposerStep {
  return {
    calls: [startPrepare],
    check: (outcome) => {
      const { n, to } = preparesSentBy(outcome);
      if (n === undefined || to.length < majority)
        return plainProblem(
          `it sent a prepare to ${to.join(', ') || 'no acceptor'}; expected at least a majority`,
          missingPrepare,
        );
      return isBelowBallot(highest, n)
        ? undefined
        : plainProblem(
            `it began ballot ${ballotText(n)}; expected a ballot above ${ballotText(highest)}`,
            wrongBallotSent(n),
          );
    },
  };
}

function replySteps(initial: Attempt, replies: readonly Reply[]): readonly ProposerStep[] {
  let latest = initial;
  return replies.map((received): ProposerStep => {
    const attempt = afterReply(latest, received);
    latest = attempt;
    if (received.reply.type === 'nack') return { calls: [{ call: 'onNack', with: received, mayWait: true }] };
    return {
      calls: [{ call: 'onPromise', with: received, mayWait: true }],
      check: (outcome) =>
        checkQuorum(
          attempt,
          returnedQuorum(outcome),
          outcome.history.slice(attempt.firstCallIndex, -1).some(returnedQuorum),
        ),
    };
  });
}

function afterReply(attempt: Attempt, { from, reply }: Reply): Attempt {
  if (reply.type === 'nack') return { ...attempt, isRejected: true };
  const { n, acceptedN, acceptedV } = reply;
  if (orderOf(n, attempt.n) !== 0 || attempt.promises.some((promise) => promise.from === from)) return attempt;
  return { ...attempt, promises: [...attempt.promises, { from, acceptedN, acceptedV }] };
}

const promiseText = ({ from, acceptedN, acceptedV }: Promised): string => canonicalText({ from, acceptedN, acceptedV });

function checkQuorum(
  { n, majority, promises, isRejected }: Attempt,
  returned: readonly Promised[] | undefined,
  hasStartedPhase2: boolean,
): CheckResult {
  if (returned === undefined)
    return hasStartedPhase2 || isRejected || promises.length < majority
      ? undefined
      : plainProblem(`it did not start phase 2, although a majority has promised ${ballotText(n)}`, wrong.result());
  if (hasStartedPhase2) return plainProblem(`it started phase 2 of ${ballotText(n)} a second time`, wrong.result());
  const unknown = returned.map(promiseText).find((text) => !promises.map(promiseText).includes(text));
  if (unknown !== undefined)
    return plainProblem(
      `it returned ${unknown}, which is not among the promises for ${ballotText(n)}`,
      wrong.result(returned.map(promiseText).indexOf(unknown)),
    );
  const senders = returned.map(({ from }) => from);
  return new Set(senders).size >= majority
    ? undefined
    : plainProblem(
        `it started phase 2 with promises from [${senders.join(', ')}]; a majority is ${majority}`,
        wrong.result(),
      );
}
