import {
  ballotText,
  canonicalText,
  drawCluster,
  drawList,
  drawSubset,
  edgeValues,
  inSteps,
  isBelowBallot,
  orderOf,
  paxosRules,
  results,
  shuffled,
  type Random,
  type RowStep,
} from '#harness/suite';
import type {
  Accept,
  AcceptorState,
  Ballot,
  From,
  Nack,
  NodeId,
  Prepare,
  Promised,
  PromiseReply,
  ProposerState,
} from '#tasks/task-11-paxos-prepare';
import {
  accepted,
  makeBallot,
  preparesSentBy,
  returnedQuorum,
  start,
  type Outcome,
  type ProposerRow,
} from './calls.ts';

type Answer = From<Prepare | Accept, PromiseReply | Nack>;
type Step = RowStep<ProposerState>;

/** What a proposer has heard since its current ballot began. */
interface Attempt {
  readonly n: Ballot;
  readonly majority: number;
  readonly promises: readonly Promised[];
  /** After a nack, a proposer may abandon its ballot or continue with it. */
  readonly isRefused: boolean;
  /** The index of the attempt's first call. */
  readonly begunAt: number;
}

/** Draws attempts of one proposer. Each is run first, because the replies must fit the solution's own prepares. */
export async function drawAttemptsRow(random: Random, lastBallot: Ballot | null): Promise<ProposerRow> {
  const { servers } = drawCluster(random, random.pick([1, 1, 10]));
  const setup = {
    servers,
    self: `C${random.between(1, 4)}`,
    state: { proposal: { v: random.pick(edgeValues) }, lastBallot },
  };
  const majority = Math.floor(servers.length / 2) + 1;
  const vote = lastBallot === null ? accepted(null) : accepted(lastBallot, random.pick(edgeValues));
  const voters = drawSubset(random, servers);
  const steps: Step[] = [];
  const earlier: Answer[] = [];
  let highest = lastBallot;
  for (let left = random.between(1, 4); left > 0; left--) {
    const calls = [...steps.flatMap((step) => step.calls), start];
    const outcomes = await results<ProposerState>({ rule: paxosRules.ballots, calls, ...setup });
    const { n, to } = preparesSentBy(outcomes.at(-1) as Outcome);
    // A solution may wait for the previous attempt's RPCs, which never time out in a table.
    if (n === undefined && steps.length > 0) break;
    steps.push(startStep(highest, majority));
    if (n === undefined) break;
    const fresh = await drawAnswers(random, n, to, (from) => (voters.includes(from) ? vote : accepted(null)));
    earlier.push(...fresh);
    const delivered = shuffled(
      [...fresh.slice(random.chance(0.3) ? majority : 0), ...drawList(random, 6, () => random.pick(earlier))],
      random,
    );
    steps.push(...answerSteps({ n, majority, promises: [], isRefused: false, begunAt: steps.length }, delivered));
    highest = delivered.reduce(
      (top, { reply }) => (reply.type === 'nack' && isBelowBallot(top, reply.promised) ? reply.promised : top),
      n,
    );
  }
  return {
    name: `${setup.self} makes a series of attempts with acceptors ${servers.join(', ')}`,
    because:
      'Each attempt needs a ballot above every ballot that the proposer has seen. Phase 2 starts exactly once, after a ' +
      'majority has promised the current ballot.',
    ...setup,
    ...inSteps(steps),
  };
}

async function drawAnswers(
  random: Random,
  n: Ballot,
  asked: readonly NodeId[],
  voteOf: (from: NodeId) => Partial<AcceptorState>,
): Promise<readonly Answer[]> {
  const refusing = random.chance(0.3) ? drawSubset(random, asked) : [];
  const rivals: Ballot[] = [];
  while (refusing.length > 0 && rivals.length < 4) rivals.push(await makeBallot(rivals.at(-1) ?? n, 'C6'));
  // An acceptor may refuse a duplicated prepare again, having promised more in between.
  return shuffled([...asked, ...drawSubset(random, refusing)], random).map((from): Answer => ({
    from,
    request: { type: 'prepare', n },
    reply: refusing.includes(from)
      ? { type: 'nack', n, promised: random.pick(rivals) }
      : ({ type: 'promise', n, ...voteOf(from) } as PromiseReply),
  }));
}

function startStep(highest: Ballot | null, majority: number): Step {
  return {
    calls: [start],
    check: (outcome) => {
      const { n, to } = preparesSentBy(outcome);
      if (n === undefined || to.length < majority)
        return `it sent a prepare to ${to.join(', ') || 'no acceptor'}; expected at least a majority`;
      return isBelowBallot(highest, n)
        ? undefined
        : `it began ballot ${ballotText(n)}; expected a ballot above ${ballotText(highest)}`;
    },
  };
}

function answerSteps(begun: Attempt, answers: readonly Answer[]): readonly Step[] {
  let latest = begun;
  return answers.map((answer): Step => {
    const attempt = afterAnswer(latest, answer);
    latest = attempt;
    if (answer.reply.type === 'nack') return { calls: [{ call: 'onNack', with: answer, mayWait: true }] };
    return {
      calls: [{ call: 'onPromise', with: answer, mayWait: true }],
      check: (outcome) =>
        checkQuorum(attempt, returnedQuorum(outcome), outcome.history.slice(attempt.begunAt, -1).some(returnedQuorum)),
    };
  });
}

function afterAnswer(attempt: Attempt, { from, reply }: Answer): Attempt {
  if (reply.type === 'nack') return { ...attempt, isRefused: true };
  const { n, acceptedN, acceptedV } = reply;
  if (orderOf(n, attempt.n) !== 0 || attempt.promises.some((one) => one.from === from)) return attempt;
  return { ...attempt, promises: [...attempt.promises, { from, acceptedN, acceptedV }] };
}

const promiseText = ({ from, acceptedN, acceptedV }: Promised): string => canonicalText({ from, acceptedN, acceptedV });

function checkQuorum(
  { n, majority, promises, isRefused }: Attempt,
  returned: readonly Promised[] | undefined,
  hasBegun: boolean,
): string | undefined {
  if (returned === undefined)
    return hasBegun || isRefused || promises.length < majority
      ? undefined
      : `it did not start phase 2, although a majority has promised ${ballotText(n)}`;
  if (hasBegun) return `it started phase 2 of ${ballotText(n)} a second time`;
  const unknown = returned.map(promiseText).find((text) => !promises.map(promiseText).includes(text));
  if (unknown !== undefined) return `it returned ${unknown}, which is not among the promises for ${ballotText(n)}`;
  const senders = returned.map(({ from }) => from);
  return new Set(senders).size >= majority
    ? undefined
    : `it started phase 2 with promises from [${senders.join(', ')}]; a majority is ${majority}`;
}
