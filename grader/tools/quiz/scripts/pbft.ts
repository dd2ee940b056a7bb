import type { NodeId } from '../../../harness/node/node.ts';
import { pbftMessages, invoke, put, requestOf } from '../../../protocols/pbft/script.ts';
import type { PbftState } from '../../../protocols/pbft/state.ts';
import { formatList } from '../../../base/text/grammar.ts';
import { clause, Script } from './script.ts';

export class PbftScript extends Script<PbftState> {
  /** The Byzantine primary S1 supports a client's request at some backups, which hear only each other. */
  async equivocate(client: NodeId, backups: readonly NodeId[]): Promise<void> {
    const messages = pbftMessages(requestOf(client, 1));
    for (const to of backups)
      for (const message of [messages.prePrepare(), messages.commit('S1')]) await this.run.inject('S1', to, message);
    this.sentences.push(
      `The Byzantine primary S1 sends ${formatList(backups)} a pre-prepare and a commit for ${client}’s request, with sequence number 1.`,
    );
    await this.#exchangeVotes(backups);
  }

  async request(): Promise<void> {
    await this.run.ask('C1', invoke(put('x', 1)));
    await this.run.deliver({ type: 'request' });
    this.sentences.push(`The primary S1 gives a client’s request the sequence number ${this.run.state('S1').seq}.`);
    await this.#exchangeVotes(this.runningServers);
  }

  describeStall(): string | undefined {
    return this.run.clientReplies('C1').length > 0 ? undefined : 'the client retries forever without a result';
  }

  async #exchangeVotes(among: readonly NodeId[]): Promise<void> {
    await this.run.deliverAll({ among });
    const executors = among.filter((node) => this.run.state(node).lastExecuted > 0);
    this.sentences.push(
      `${formatList(among)} exchange their votes; ${clause(executors, 'executes', 'execute')} that request.`,
    );
  }
}
