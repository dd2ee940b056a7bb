import { checkFields, checkPersisted, drawCounter, drawEntries } from '#harness/suite';
import { drawIndex, drawLaterTerm, drawList, shuffled, wrong } from '#harness/suite';
import type { Call, Random, RowStep } from '#harness/suite';
import type { LogEnd, NodeId, RaftState, RequestVote } from '#tasks/task-05-election-restriction';
import type { RequestVoteReply, Term } from '#tasks/task-05-election-restriction';
import { campaign, deliverPreVoteReply, deliverRequest, logEndOf, voteRequest } from './calls.ts';
import { checkRequests, expectedVote } from './checks.ts';

type ModelState = Pick<RaftState, 'currentTerm' | 'votedFor' | 'role' | 'leaderId' | 'log' | 'commitIndex'>;

interface Election {
  readonly request: RequestVote;
  readonly replies: Map<NodeId, RequestVoteReply>;
}

interface ScriptSetup {
  readonly self: NodeId;
  readonly peers: readonly NodeId[];
  readonly hasPreVote: boolean;
}

/** The longest election timeout. Leader stickiness has expired by then. */
const TIMEOUT_MS = 300;

/** Draws a log end that is often equal or close to `other` in its term, its index or both. */
export function drawLogEnd(random: Random, other: LogEnd, termMax: Term = Infinity): LogEnd {
  const near = (value: number): number =>
    random.chance(0.25) ? drawCounter(random) : value + random.pick([0, 0, 1, -1]);
  const [lastLogTerm, lastLogIndex] = [Math.min(termMax, near(other.lastLogTerm)), near(other.lastLogIndex)];
  return lastLogTerm > 0 && lastLogIndex > 0 ? { lastLogTerm, lastLogIndex } : logEndOf([]);
}

/** Builds calls for one server and tracks its expected state. Skips events on which correct designs may disagree. */
export class ElectionScript {
  readonly steps: RowStep[] = [];
  readonly #random: Random;
  readonly #setup: ScriptSetup;
  readonly #state: ModelState;
  readonly #elections: Election[] = [];
  readonly #requests = new Map<string, RequestVote>();
  #sets: Partial<RaftState> | undefined;
  #nowMs = TIMEOUT_MS;

  constructor(random: Random, setup: ScriptSetup, state: Omit<ModelState, 'role' | 'leaderId'>) {
    this.#random = random;
    this.#setup = setup;
    this.#state = { role: 'follower', leaderId: null, ...state };
  }

  /** Delivers a candidate's vote request to this server. */
  receiveRequest(): void {
    const state = this.#state;
    const request = this.#drawRequest();
    if (this.#isAmbiguous(request)) return;
    if (this.#setup.hasPreVote && this.#random.chance(0.2))
      return this.#add([deliverRequest({ ...request, preVote: true })], 'a PreVote changes nothing at the voter');
    const isHigherTerm = this.#adopt(request.term);
    const rejectionReason = this.#rejectionReason(request);
    if (rejectionReason === undefined) state.votedFor = request.candidateId;
    const reply = { term: state.currentTerm, voteGranted: rejectionReason === undefined };
    const reason = `${isHigherTerm ? 'the request has a higher term, and ' : ''}${rejectionReason ?? "the candidate's log is up-to-date and this server has not voted for another candidate"}`;
    this.#add([deliverRequest(request)], reason, ({ result }) =>
      checkFields(wrong.result(), result, reply, reason, "the reply's "),
    );
  }

  /** Fires the election timer, and delivers replies from some of the peers. */
  startElection(): void {
    const [state, { self, peers, hasPreVote }] = [this.#state, this.#setup];
    if (state.role === 'leader') return;
    this.#nowMs += TIMEOUT_MS;
    this.#adopt(state.currentTerm + 1);
    Object.assign(state, { votedFor: self, role: peers.length === 0 ? 'leader' : 'candidate' });
    const election: Election = { request: voteRequest(self, state.currentTerm, state.log), replies: new Map() };
    this.#elections.unshift(election);
    const preVotes = hasPreVote ? peers.map((from) => deliverPreVoteReply(from, election.request)) : [];
    this.#add([campaign, ...preVotes], 'a candidate increments its term and votes for itself', (outcome) =>
      checkRequests(outcome, peers, election.request),
    );
    const voters = shuffled(peers, this.#random).slice(0, drawIndex(this.#random, 0, peers.length));
    for (const from of voters) {
      if (this.#random.chance(0.1)) this.receiveRequest();
      if (this.#random.chance(0.2)) this.receiveReplies();
      this.#receiveReply(election, from);
    }
    // The node ends this candidacy without a call, so the solution still has the votes when it campaigns again.
    if (state.role === 'candidate' && election.replies.size > 0 && this.#random.chance(0.6)) {
      this.followLeader();
      this.startElection();
    }
  }

  /** Delivers up to three replies, which may be duplicates or belong to earlier elections. */
  receiveReplies(): void {
    const random = this.#random;
    if (this.#elections.length === 0) return;
    drawList(random, 3, () => this.#receiveReply(random.pick(this.#elections), random.pick(this.#setup.peers)));
  }

  /**
   * A leader changes this server's log, and then sends no more messages. It has a higher term, or has won the election
   * in which this server is a candidate.
   */
  followLeader(): void {
    const [random, state] = [this.#random, this.#state];
    const rivalVoters = state.role === 'candidate' && random.chance(0.5) ? this.#loseElection() : undefined;
    if (!rivalVoters) this.#adopt(drawLaterTerm(random, state.currentTerm));
    const entries = drawEntries(random, state.currentTerm, 12);
    const kept = drawIndex(random, state.commitIndex, state.log.length);
    // Often keeps the log from growing, so that the entries can change while the length stays the same.
    const lengthMax = kept < state.log.length && random.chance(0.5) ? state.log.length : Infinity;
    if (entries.length > 0) state.log = [...state.log.slice(0, kept), ...entries].slice(0, lengthMax);
    state.leaderId = random.pick(rivalVoters ?? this.#setup.peers);
    this.#sets = { ...state, heardAtMs: this.#nowMs };
    this.#nowMs += random.pick([TIMEOUT_MS, 160]);
  }

  /** Lets the peers that have not voted for this server elect a rival. Returns them, or undefined if they are too few. */
  #loseElection(): readonly NodeId[] | undefined {
    const { peers } = this.#setup;
    const { request, replies } = this.#elections[0] as Election;
    const voters = peers.filter((peer) => !replies.get(peer)?.voteGranted);
    if (2 * voters.length <= peers.length + 1) return undefined;
    for (const voter of voters) replies.set(voter, { term: request.term, voteGranted: false });
    this.#state.role = 'follower';
    return voters;
  }

  #drawRequest(): RequestVote {
    const [random, { currentTerm, log }] = [this.#random, this.#state];
    const term = Math.max(
      1,
      random.chance(0.4) ? drawLaterTerm(random, currentTerm) : currentTerm - random.pick([0, 0, 0, 1]),
    );
    const candidateId = random.pick(this.#setup.peers);
    const key = `${candidateId} ${term}`;
    const request = this.#requests.get(key) ?? {
      ...voteRequest(candidateId, term, []),
      ...drawLogEnd(random, logEndOf(log), term - 1),
    };
    this.#requests.set(key, request);
    return request;
  }

  /**
   * Whether correct solutions may handle this request differently. With leader stickiness, a leader may ignore a higher
   * term. A server that knows the leader of the term need not vote. A server may grant a repeated request from the
   * candidate that it voted for, even if its own log is more up-to-date.
   */
  #isAmbiguous(request: RequestVote): boolean {
    const { role, currentTerm, leaderId, votedFor } = this.#state;
    if (request.term !== currentTerm) return request.term > currentTerm && role === 'leader';
    return this.#rejectionReason(request) === undefined ? leaderId !== null : votedFor === request.candidateId;
  }

  #rejectionReason(request: RequestVote): string | undefined {
    const { currentTerm, votedFor, log } = this.#state;
    if (request.term < currentTerm) return `term ${request.term} is stale`;
    if (votedFor !== null && votedFor !== request.candidateId)
      return `this server already voted for ${votedFor} in term ${currentTerm}`;
    const [isUpToDate] = expectedVote(request, logEndOf(log));
    return isUpToDate ? undefined : "the candidate's log is less up-to-date than this server's";
  }

  #receiveReply({ request, replies }: Election, from: NodeId): void {
    const [random, state] = [this.#random, this.#state];
    const servers = this.#setup.peers.length + 1;
    const count = (granted: boolean): number =>
      [...replies.values()].filter((reply) => reply.voteGranted === granted).length;
    const term = random.chance(0.4 / servers) ? drawLaterTerm(random, request.term) : request.term;
    // A correct candidate may give up once it can't win, so only a minority of the servers reject it.
    const mayReject = 2 * (count(false) + 1) < servers;
    const reply = replies.get(from) ?? {
      term,
      voteGranted: term === request.term && !(mayReject && random.chance(0.4)),
    };
    replies.set(from, reply);
    const calls = [{ call: 'onVoteReply', with: { from, request, reply } }];
    if (this.#adopt(reply.term)) return this.#add(calls, 'the reply has a higher term');
    if (request.term < state.currentTerm) return this.#add(calls, 'the reply belongs to an earlier election');
    const votes = count(true) + 1;
    if (2 * votes > servers) state.role = 'leader';
    this.#add(calls, `${votes} of ${servers} votes count for it in this term, including its own`);
  }

  #adopt(term: Term): boolean {
    if (term <= this.#state.currentTerm) return false;
    Object.assign(this.#state, { currentTerm: term, votedFor: null, role: 'follower', leaderId: null });
    return true;
  }

  #add(calls: readonly Call[], reason: string, check?: NonNullable<RowStep['check']>): void {
    const [{ leaderId, log, commitIndex, ...expected }, sets] = [this.#state, this.#sets];
    const knowsNoLeader = leaderId === null && expected.role !== 'leader';
    this.#sets = undefined;
    this.steps.push({
      calls: calls.map((call, i) => ({ atMs: this.#nowMs, mayWait: true, ...call, ...(i === 0 && sets && { sets }) })),
      check: (outcome) =>
        checkFields(wrong.state(), outcome.state, expected, reason) ??
        checkFields(
          wrong.state(),
          outcome.state,
          knowsNoLeader ? { leaderId } : {},
          'the leader of this term is unknown',
        ) ??
        checkFields(
          wrong.state(),
          outcome.state,
          { log, commitIndex },
          'elections change neither the log nor commitIndex',
        ) ??
        checkPersisted(outcome, ['currentTerm', 'votedFor']) ??
        check?.(outcome),
    });
  }
}
