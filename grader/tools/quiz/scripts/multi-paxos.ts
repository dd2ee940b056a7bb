import type { NodeId } from '../../../harness/node/node.ts';
import { write } from '../../../protocols/multi-paxos/script.ts';
import type { ReplicaState } from '../../../protocols/multi-paxos/state.ts';
import { formatList } from '../../../base/text/grammar.ts';
import { clause, Script } from './script.ts';

/** Messages to the servers that a step doesn't name are lost. */
export class MultiPaxosScript extends Script<ReplicaState> {
  /** Each write has its own client, so that none is taken for a retry. */
  #clientCount = 0;

  async campaign(node: NodeId, acceptor: NodeId): Promise<void> {
    const { run } = this;
    await run.fire(node, 'election');
    await run.deliverAll({ type: 'prepare', among: [node, acceptor] });
    await run.lose();
    const { role, votes } = run.state(node);
    const slots = formatList(Object.keys(votes).map((slot) => `slot ${slot}`)) || 'no slot';
    this.sentences.push(`${node} runs phase 1 with ${acceptor}, becomes ${role}, and finds ${slots} to complete.`);
  }

  async write(leader: NodeId, value: string, ...acceptors: readonly NodeId[]): Promise<void> {
    const { run } = this;
    const among = [leader, ...acceptors];
    const slot = run.state(leader).nextSlot;
    const waiting = among.filter((node) => run.state(node).lastApplied < slot);
    this.#clientCount += 1;
    await run.ask(leader, { command: write(value, `c${this.#clientCount}`) });
    await run.deliverAll({ among });
    await run.lose();
    const voters = among.filter((node) => {
      const command = run.state(node).accepted[slot]?.v;
      return command?.op === 'put' && command.value === value;
    });
    const executors = waiting.filter((node) => run.state(node).lastApplied >= slot);
    const outcome = voters.length > this.servers.length / 2 ? 'so it is chosen' : 'but the messages are lost';
    const execution = executors.length === 0 ? '' : ` ${clause(executors, 'executes', 'execute')} it.`;
    this.sentences.push(
      `${leader} proposes ${value} for slot ${slot}. ${clause(voters, 'accepts', 'accept')}, ${outcome}.${execution}`,
    );
  }

  override describeViolation(): string {
    return 'Two different commands are now chosen for one slot.';
  }

  describeStall(): string | undefined {
    if (this.runningServers.some((node) => this.run.state(node).lastApplied > 0)) return undefined;
    return 'no server ever executes slot 1 or any later slot';
  }
}
