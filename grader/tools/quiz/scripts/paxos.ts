import type { Envelope } from '../../../harness/cluster/fleet-environment.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { paxosHistory } from '../../../protocols/paxos/history.ts';
import type { Accept } from '../../../protocols/paxos/messages.ts';
import { propose } from '../../../protocols/paxos/script.ts';
import type { ProposerState } from '../../../protocols/paxos/state.ts';
import { formatList } from '../../../base/text/grammar.ts';
import { clause, Script } from './script.ts';

/** Each proposer starts one ballot, in the order C1, C2, C3. Messages wait until a step delivers or loses them. */
export class PaxosScript extends Script<ProposerState> {
  readonly #proposers: NodeId[] = [];

  async prepare(proposer: NodeId, value: string, acceptors: readonly NodeId[]): Promise<void> {
    const { run } = this;
    const ballot = this.#proposers.push(proposer) === 1 ? 'a ballot' : 'a higher ballot';
    await run.ask(proposer, propose(value));
    await run.deliverAll({ type: 'prepare', among: [proposer, ...acceptors] });
    await run.lose({ type: 'prepare' });
    const promises = Object.values(run.state(proposer).promises);
    const promisers = promises.map(({ from }) => from);
    const reports = promises.flatMap(({ from, acceptedN, acceptedV }) =>
      acceptedN === null ? [] : [`${from} reports ${acceptedV as string}`],
    );
    const outcome = [clause(promisers, 'promises', 'promise'), formatList(reports) || 'nobody reports a value'];
    this.sentences.push(`Proposer ${proposer} wants ${value} and prepares ${ballot}. ${outcome.join('; ')}.`);
  }

  /** Delivers the proposer's accept requests to `acceptors`, and loses the others. */
  async accept(proposer: NodeId, acceptors: readonly NodeId[]): Promise<void> {
    const { run } = this;
    const [request] = run.inFlight({ from: proposer, type: 'accept' });
    if (!request) throw new Error(`${proposer} has sent no accept request.`);
    const earlierCount = this.#voters().length;
    await run.deliverAll({ type: 'accept', among: [proposer, ...acceptors] });
    await run.lose({ from: proposer });
    const voters = this.#voters().slice(earlierCount);
    const outcome = voters.length > this.servers.length / 2 ? `, so ${valueOf(request)} is chosen` : '';
    const delay = proposer === this.#proposers.at(-1) ? '' : 'delayed ';
    const reaction =
      voters.length === acceptors.length
        ? `, which ${voters.length > 1 ? 'accept' : 'accepts'} it`
        : `, but only ${clause(voters, 'accepts', 'accept')} it`;
    this.sentences.push(
      `${proposer}’s ${delay}accept request for ${valueOf(request)} reaches ${formatList(acceptors)}${reaction}${outcome}.`,
    );
  }

  override describeViolation(): string {
    return 'Two different values are now chosen.';
  }

  describeStall(): string | undefined {
    if (this.#proposers.some((node) => this.run.state(node).chosen !== null)) return undefined;
    return `${this.#proposers.at(-1) ?? ''} tries higher and higher ballots without getting a value chosen`;
  }

  #voters(): readonly NodeId[] {
    return paxosHistory(this.run.events).events.flatMap((event) => (event.type === 'accepted' ? [event.from] : []));
  }
}

function valueOf({ message }: Envelope): string {
  return (message as Accept).v as string;
}
