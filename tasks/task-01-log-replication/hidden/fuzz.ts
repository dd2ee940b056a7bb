// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { checkFields, drawCluster, drawEntries, drawFollowerLog, drawIndex, drawLaterTerm } from '#harness/suite';
import { drawList, drawLogCommand, inSteps, property, raftCoreSpace, raftRules, swarm, wrong } from '#harness/suite';
import type { Call, ConfigurationSpace, FuzzTarget, Random, Row, RowStep } from '#harness/suite';
import type { AppendEntriesReply, LogEntry, NodeId, Term } from '#tasks/task-01-log-replication';
import { countsSuccess, isFollowerIn, keepsMatchIndex, probesBefore } from './leader-checks.ts';
import { resetsProgress, sendsNewEntry, staysLeader } from './leader-checks.ts';
import type { StepCheck } from './leader-checks.ts';
import { sizes } from './sizes.ts';

/**
 * A follower's reply to the request that call number `sentAt` returned. The reply may arrive at any later time, and
 * more than once.
 */
interface Reply {
  readonly from: NodeId;
  readonly sentAt: number;
  readonly reply: AppendEntriesReply;
}

const deliver = ({ from, sentAt, reply }: Reply): Call => ({
  call: 'onAppendEntriesReply',
  resultOf: { request: sentAt },
  with: { from, reply },
});

/**
 * Builds the calls for a server that is the leader in several terms. Its followers lack at most the last entry and
 * receive every request in order, so every correct leader gets the same replies. The cluster simulations cover the
 * other cases.
 */
class LeaderScript {
  readonly steps: RowStep[] = [];
  readonly #replies: Reply[] = [];
  readonly #random: Random;
  readonly #self: NodeId;
  readonly #peers: readonly NodeId[];
  #term: Term = 0;
  #log: readonly LogEntry[] = [];
  #nowMs = 0;

  constructor(random: Random, self: NodeId, peers: readonly NodeId[]) {
    this.#random = random;
    this.#self = self;
    this.#peers = peers;
  }

  lead(previousTerm: Term, log: readonly LogEntry[]): void {
    this.#term = drawLaterTerm(this.#random, previousTerm);
    this.#log = log;
    const sets = { role: 'leader', currentTerm: this.#term, votedFor: this.#self, leaderId: this.#self, log };
    this.#addAsLeader({ call: 'becomeLeader', sets }, resetsProgress(this.#peers));
    for (const peer of this.#peers) this.#firstHeartbeat(peer);
    drawList(this.#random, 10, () => (this.#peers.length === 0 ? this.#command() : this.#randomEvent()));
  }

  /** Re-elects the server. Another server was the leader in between, and may have replaced the uncommitted entries. */
  leadAgain(commitIndex: number): void {
    const random = this.#random;
    const term = drawLaterTerm(random, this.#term);
    if (random.chance(0.7)) this.#depose(term);
    const entries = drawEntries(random, term);
    const kept =
      entries.length === 0 ? this.#log : this.#log.slice(0, drawIndex(random, commitIndex, this.#log.length));
    this.lead(term, [...kept, ...entries]);
  }

  #depose(term: Term): void {
    const random = this.#random;
    const rejection = (): Reply => ({ ...random.pick(this.#replies), reply: { term, success: false } });
    this.#add(deliver(rejection()), isFollowerIn(term, null, 'the reply has a higher term'));
    const votedFor = random.pick([null, ...this.#peers]);
    drawList(random, 3, () => {
      const lateReply = deliver(random.chance(0.4) ? rejection() : random.pick(this.#replies));
      this.#add(
        { ...lateReply, sets: { votedFor } },
        isFollowerIn(term, votedFor, "the reply's term is not higher than currentTerm"),
      );
    });
  }

  #randomEvent(): void {
    const kind = this.#random.pick(['command', 'heartbeat', 'round trip', 'reply', 'reply']);
    if (kind === 'command') return this.#command();
    if (kind === 'reply') return this.#receive(this.#random.pick(this.#replies.toReversed()));
    const peer = this.#random.pick(this.#peers);
    const reply = this.#heartbeat(peer);
    if (kind === 'heartbeat') return;
    this.#receive(reply);
    if (!this.#random.chance(0.5)) return;
    this.#command();
    this.#heartbeat(peer, sendsNewEntry(peer, this.#log.length));
  }

  #firstHeartbeat(peer: NodeId): void {
    const { length } = this.#log;
    if (length === 0 || !this.#random.chance(0.3)) return void this.#heartbeat(peer);
    const hint = this.#random.chance(0.5) && { conflictIndex: length };
    this.#receive(this.#heartbeat(peer, undefined, { success: false, ...hint }));
    this.#heartbeat(peer, probesBefore(peer, length));
  }

  #heartbeat(
    from: NodeId,
    check?: StepCheck,
    replyFields: Omit<AppendEntriesReply, 'term'> = { success: true },
  ): Reply {
    const reply = { from, sentAt: this.steps.length, reply: { term: this.#term, ...replyFields } };
    if (this.#replies.some((earlier) => earlier.from === from)) this.#nowMs += 50;
    this.#replies.push(reply);
    this.#addAsLeader(
      { call: 'makeAppendEntries', with: from },
      (outcome) =>
        checkFields(
          wrong.result(),
          outcome.result,
          { type: 'AppendEntries' },
          'every heartbeat needs a message',
          "the result's ",
        ) ??
        keepsMatchIndex(this.#peers)(outcome) ??
        check?.(outcome),
    );
    return reply;
  }

  #command(): void {
    const random = this.#random;
    const command = {
      ...drawLogCommand(random),
      ...(random.chance(0.2) && { clientId: 'C1', seq: this.steps.length }),
    };
    const hint = random.chance(0.3) && { term: random.pick([0, this.#term - 1, this.#term, this.#term + 1]) };
    this.#log = [...this.#log, { term: this.#term, command }];
    this.#addAsLeader({ call: 'onClientCommand', with: { command, ...hint } }, keepsMatchIndex(this.#peers));
  }

  #receive(incoming: Reply): void {
    const { from, sentAt, reply } = incoming;
    if (!reply.success || reply.term !== this.#term)
      return this.#addAsLeader(deliver(incoming), keepsMatchIndex(this.#peers));
    const others = this.#peers.filter((peer) => peer !== from);
    this.#addAsLeader(
      deliver(incoming),
      (outcome) => countsSuccess(from, sentAt)(outcome) ?? keepsMatchIndex(others)(outcome),
    );
  }

  #addAsLeader(call: Call, check: StepCheck): void {
    const invariants = staysLeader(this.#self, this.#term, this.#log);
    this.#add(call, (outcome) => invariants(outcome) ?? check(outcome));
  }

  #add(call: Call, check: StepCheck): void {
    this.steps.push({ calls: [{ atMs: this.#nowMs, ...call }], check });
  }
}

function drawLeaderRow(random: Random): Row {
  const { servers, self, peers } = drawCluster(random);
  const { currentTerm, log, commitIndex } = drawFollowerLog(random);
  const script = new LeaderScript(random, self, peers);
  script.lead(currentTerm, log);
  if (peers.length > 0) drawList(random, 2, () => script.leadAgain(commitIndex));
  return {
    name: `${self} leads a cluster of ${servers.length}`,
    self,
    servers,
    state: { commitIndex },
    ...inSteps(script.steps),
    because:
      'The leader must follow its rules after every command, heartbeat and reply, even if a reply is late or duplicated.',
  };
}

export const leaderCalls: FuzzTarget = property({ rule: raftRules.replication, row: drawLeaderRow });
const core: ConfigurationSpace = raftCoreSpace(['MATCH-SOUND', 'PROGRESS']);

/**
 * A correct leader may send a new request after every reply. Its traffic would grow exponentially on links that
 * duplicate more messages than they lose, so these links also lose messages.
 */
export const space: ConfigurationSpace = {
  ...core,
  servers: core.servers.filter((count) => count <= 7),
  dimensions: {
    ...core.dimensions,
    links: {
      ...core.dimensions['links'],
      'unreliable links': { network: { loss: 0.1, duplication: 0.1, late: 0.1 }, stabilizes: true },
      'many duplicates': { network: { loss: 0.25, duplication: 0.3, lateMsMax: 80 }, stabilizes: true },
      'very late messages': { network: { loss: 0.1, duplication: 0.1, late: 0.3, lateMsMax: 1200 }, stabilizes: true },
    },
  },
};

export const targets: readonly FuzzTarget[] = [
  leaderCalls,
  swarm(space, { converges: true, outlasts: true, sizes: [sizes] }),
];
