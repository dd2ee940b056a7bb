import type { Envelope } from '../../../harness/cluster/fleet-environment.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { put } from '../../../protocols/raft/script.ts';
import type { LogEntry, RaftState } from '../../../protocols/raft/state.ts';
import { formatList } from '../../../base/text/grammar.ts';
import { Script } from './script.ts';

/** The command that a cluster without faults must commit. */
const NEW_KEY = 'new';

/** Messages to the servers that a step doesn't name are lost. */
export class RaftScript extends Script<RaftState> {
  /** Lets `node` time out until it reaches `term`. */
  async campaign(node: NodeId, term: number, voter: NodeId): Promise<void> {
    const { run } = this;
    const retry = term - run.state(node).currentTerm > 1 ? 'After a failed attempt, ' : '';
    while (run.state(node).currentTerm < term) {
      await run.fire(node, 'election');
      await run.deliverAll({ type: 'RequestVote', among: [node, voter] });
      await run.lose();
    }
    const [candidate, other] = [node, voter].map((one) => this.#nameWithLog(one));
    this.sentences.push(
      run.state(node).role === 'leader'
        ? `${retry}${candidate} wins term ${term} with the vote of ${other}.`
        : `${candidate} campaigns in term ${term}, but ${other} refuses its vote.`,
    );
  }

  async splitVote(): Promise<void> {
    const { run, servers } = this;
    for (const node of servers) await run.fire(node, 'election');
    await run.deliverAll();
    const candidates = servers.filter((node) => run.state(node).votedFor === node);
    this.sentences.push(`${formatList(candidates)} time out together, and each votes for itself.`);
  }

  /** Submits a command. Returns the AppendEntries that `follower` got first. */
  async write(leader: NodeId, key: string, follower?: NodeId): Promise<Envelope | undefined> {
    const { run } = this;
    await run.ask(leader, put(key));
    const request = run.inFlight().find(({ to }) => to === follower);
    const append = `${leader} appends ${key} at index ${run.state(leader).log.length}`;
    if (follower) await this.#replicate(leader, follower, `${append} and replicates to ${follower}`);
    else {
      await run.lose();
      this.sentences.push(`${append}, but its messages are lost.`);
    }
    return request;
  }

  async heartbeat(leader: NodeId, follower: NodeId): Promise<void> {
    await this.run.fire(leader, 'heartbeat');
    await this.#replicate(leader, follower, `${leader}’s next AppendEntries reaches ${follower}`);
  }

  async duplicate(request: Envelope | undefined): Promise<void> {
    if (!request) throw new Error('The message was never sent.');
    const { to } = await this.run.deliver(request);
    this.sentences.push(
      `A late copy of an earlier AppendEntries reaches ${to} (log afterwards: ${this.#describeLog(to)}).`,
    );
  }

  describeStall(): string | undefined {
    const nodes = this.runningServers;
    if (nodes.some((node) => this.#committedKeys(node).includes(NEW_KEY))) return undefined;
    const leader = nodes.find((node) => this.run.state(node).role === 'leader');
    if (leader) return `${leader} remains leader and never commits a new command`;
    return `${formatList(nodes.map((node) => this.#nameWithLog(node)))} never elect a leader`;
  }

  protected override async submitWork(): Promise<void> {
    for (const node of this.runningServers) {
      const { role, log, currentTerm } = this.run.state(node);
      if (role === 'leader' && !log.some((entry) => keyOf(entry) === NEW_KEY && entry.term === currentTerm))
        await this.run.ask(node, put(NEW_KEY));
    }
  }

  async #replicate(leader: NodeId, follower: NodeId, action: string): Promise<void> {
    const among = [leader, follower];
    const before = among.map((node) => this.run.state(node).commitIndex);
    await this.run.deliverAll({ among });
    await this.run.lose();
    const commits = among.flatMap((node, i) => {
      const keys = this.#committedKeys(node).slice(before[i]);
      return keys.length === 0 ? [] : [`${node} commits ${formatList(keys)}`];
    });
    const outcome = commits.join(', and ') || 'Nothing is committed';
    const { log, matchIndex } = this.run.state(leader);
    const reply = matchIndex[follower] === log.length ? 'acknowledges' : 'refuses';
    this.sentences.push(`${action}, which ${reply} (log afterwards: ${this.#describeLog(follower)}). ${outcome}.`);
  }

  #committedKeys(node: NodeId): readonly string[] {
    const { log, commitIndex } = this.run.state(node);
    return log.slice(0, commitIndex).map(keyOf);
  }

  #nameWithLog(node: NodeId): string {
    const hasEntries = this.servers.some((one) => this.run.state(one).log.length > 0);
    return hasEntries ? `${node} (log: ${this.#describeLog(node)})` : node;
  }

  #describeLog(node: NodeId): string {
    const { log } = this.run.state(node);
    return log.length === 0 ? 'empty' : log.map(keyOf).join(', ');
  }
}

function keyOf({ command }: LogEntry): string {
  return 'key' in command ? command.key : command.op;
}
