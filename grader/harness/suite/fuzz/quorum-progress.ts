import type { ObservedRun, Reaction } from '../../cluster/reactions.ts';
import type { DirectRequest } from '../../cluster/search/request-log.ts';
import type { ServerReport } from '../../cluster/search/search-target.ts';
import type { Steps } from '../../cluster/search/steered-cluster.ts';
import type { Milliseconds, NodeId } from '../../node/node.ts';
import type { Rule } from '../../trace/checker.ts';
import { wrong } from '../../trace/wrong-fact.ts';
import type { SearchLoad } from './search-load.ts';

/** What a quorum owes, and how to see it. */
export interface ProgressTerms {
  readonly run: ObservedRun;
  readonly load: SearchLoad;
  readonly reportOf: (server: NodeId) => ServerReport;
  readonly isQuorum: (group: readonly NodeId[]) => boolean;
  readonly withinMs: Milliseconds;
  /** The rule that a retried request breaks if it gets no result. */
  readonly retryRule: Rule | undefined;
}

/** How often a client repeats its request. */
const RETRY_MS = 500;
/** Extends the deadline, because a leader may repair a log by one entry per heartbeat, backwards and then forwards. */
const MS_PER_REQUEST = 200;

/** Fails the run unless the members, a quorum without faults, serve new requests and those that are still open. */
export function* requireQuorumProgress(terms: ProgressTerms, members: readonly NodeId[]): Steps {
  if (!terms.isQuorum(members)) return;
  const withinMs = terms.withinMs + MS_PER_REQUEST * terms.load.count;
  const probe = new QuorumProbe(terms, members, withinMs);
  yield* terms.load.isIndirect ? probe.requireClientResults() : probe.requireNewEntry();
}

class QuorumProbe {
  readonly #terms: ProgressTerms;
  readonly #members: readonly NodeId[];
  readonly #withinMs: Milliseconds;
  readonly #endMs: Milliseconds;

  constructor(terms: ProgressTerms, members: readonly NodeId[], withinMs: Milliseconds) {
    this.#terms = terms;
    this.#members = members;
    this.#withinMs = withinMs;
    this.#endMs = terms.run.now() + withinMs;
  }

  /** Every client node must end its operation, and then one must complete a new one. */
  *requireClientResults(): Steps {
    const { run, load } = this.#terms;
    const findBusy = (): NodeId | undefined => load.clients.find((client) => !run.isFree(client));
    for (const next of [run.random.pick(load.clients), undefined]) {
      yield { do: 'await', isReached: () => findBusy() === undefined, withinMs: this.#endMs - run.now() };
      const busy = findBusy();
      if (busy !== undefined)
        return yield this.#failure(
          `${busy}'s operation ${this.#operationOf(busy)} never got a result`,
          busy,
          'a result',
        );
      if (next !== undefined) yield* load.begin(next);
    }
  }

  #operationOf(client: NodeId): string {
    const step = this.#terms.run.events
      .filter((event) => event.kind === 'step')
      .findLast(({ node, event }) => node === client && event.kind === 'client');
    return JSON.stringify(step?.event.kind === 'client' ? step.event.message : undefined);
  }

  /** The members must apply a new entry. Their leader must answer the open requests, and then a read. */
  *requireNewEntry(): Steps {
    const { run, load, reportOf, isQuorum } = this.#terms;
    const goal = Math.max(...this.#members.map((server) => reportOf(server).lastApplied)) + 1;
    const hasApplied = (server: NodeId): boolean => reportOf(server).lastApplied >= goal;
    const isApplied = (): boolean => isQuorum(this.#members.filter(hasApplied));
    const { open } = load;
    const reads: DirectRequest[] = [];
    const findUnanswered = (): DirectRequest | undefined =>
      open.find((one) => !one.hasResult()) ?? (reads.some((one) => one.hasResult()) ? undefined : reads.at(-1));
    // A change of membership may need servers that are cut off.
    const isDone = (): boolean => (isApplied() && !findUnanswered()) || !isQuorum(this.#members);
    while (!isDone() && run.now() < this.#endMs) {
      const leader = this.#findLeader();
      if (leader !== undefined) {
        yield* load.resubmit(leader, open);
        // Without a no-op, a new leader commits nothing until it gets a request.
        if (!hasApplied(leader)) yield* load.write(leader);
        const read = reads.some((one) => one.hasResult()) ? undefined : yield* load.read(leader);
        if (read) reads.push(read);
      }
      yield { do: 'await', isReached: () => isDone() || this.#findLeader() !== leader, withinMs: RETRY_MS };
    }
    if (isDone()) return;
    const [leader, unanswered] = [this.#findLeader(), findUnanswered()];
    if (isApplied() && unanswered) return yield this.#failureOfRetries(unanswered.message, leader);
    yield this.#failureOfEntry(
      leader,
      this.#members.filter((server) => !hasApplied(server)),
    );
  }

  /** Others' terms don't count, because a server that was removed from the cluster may campaign in vain. */
  #findLeader(): NodeId | undefined {
    return this.#membersByTerm().find((server) => this.#terms.reportOf(server).isLeader);
  }

  #membersByTerm(): readonly NodeId[] {
    const { reportOf } = this.#terms;
    return this.#members.toSorted((a, b) => reportOf(b).term - reportOf(a).term);
  }

  #failureOfRetries(request: unknown, leader: NodeId | undefined): Reaction {
    const summary = `the request ${JSON.stringify(request)} never got a result, although its client kept retrying`;
    const failure = this.#failure(summary, leader, 'a result');
    return { ...failure, rule: this.#terms.retryRule, unanswered: request, wrong: wrong.missing('reply') };
  }

  /** Blames the member that is furthest behind or, if none leads, has campaigned most. */
  #failureOfEntry(leader: NodeId | undefined, lagging: readonly NodeId[]): Reaction {
    const { load, reportOf } = this.#terms;
    const [last] = lagging.toSorted((a, b) => reportOf(a).lastApplied - reportOf(b).lastApplied);
    if (!load.takesRequests) return this.#failure(`${last} decides nothing more`, last, 'a new decision');
    if (leader !== undefined)
      return this.#failure(
        `${last} applies no new command, although ${leader} leads`,
        last,
        'a new command is applied',
      );
    const [candidate] = this.#membersByTerm();
    return this.#failure('there is no leader', candidate, 'a leader, and a new command that is applied');
  }

  #failure(summary: string, node: NodeId | undefined, expected: string): Extract<Reaction, { do: 'fail' }> {
    return {
      do: 'fail',
      summary,
      nodes: node === undefined ? [] : [node],
      expected: `within ${this.#withinMs} ms, ${expected}, because ${this.#members.join(', ')} are a connected quorum`,
    };
  }
}
