import type { NodeId } from '../../../harness/node/node.ts';
import { proposerOf, timerNameOf } from '../../../protocols/tendermint/accessors.ts';
import type { Step, TendermintMessage } from '../../../protocols/tendermint/messages.ts';
import type { ValidatorState } from '../../../protocols/tendermint/state.ts';
import type { MessageFilter } from '../../lessons/lesson-run.ts';
import { clause, Script } from './script.ts';

/** The messages of a round that arrive only after the script. Tendermint's gossip loses none. */
interface Delays {
  readonly proposalTo?: NodeId;
  readonly prevoteFrom?: NodeId;
  readonly precommitFrom?: NodeId;
}

export class TendermintScript extends Script<ValidatorState> {
  readonly #blocks: unknown[] = [];

  async playRound(round: number, { proposalTo, prevoteFrom, precommitFrom }: Delays = {}): Promise<void> {
    const { run, sentences } = this;
    const undecided = this.servers.filter((node) => !this.#hasDecided(node));
    const proposer = proposerOf(1, round, this.servers);
    const { value } = run.state(proposer).signed[`proposal ${round}`] as { readonly value: unknown };
    this.#blocks.push(value);
    const block = `block ${'ABCD'.charAt(this.#blocks.indexOf(value))}`;

    await this.#playStep(round, 'propose', ({ to }) => to === proposalTo);
    const lateProposal = proposalTo ? ` The proposal to ${proposalTo} is delayed.` : '';
    sentences.push(`In round ${round}, ${proposer} proposes ${block}.${lateProposal}`);

    await this.#playStep(round, 'prevote', ({ from }) => from === prevoteFrom);
    const locked = undecided.filter((node) => run.state(node).lockedRound === round);
    const latePrevote = prevoteFrom ? `The others time out before ${prevoteFrom}’s prevote reaches them, so only ` : '';
    sentences.push(
      `${latePrevote}${clause(locked, 'sees a prevote quorum and locks', 'see a prevote quorum and lock')} ${block}.`,
    );

    await this.#playStep(round, 'precommit', ({ from }) => from === precommitFrom);
    const decided = undecided.filter((node) => this.#hasDecided(node));
    const latePrecommit = precommitFrom
      ? `The others time out before ${precommitFrom}’s precommit reaches them, so only `
      : '';
    if (decided.length > 0) sentences.push(`${latePrecommit}${clause(decided, 'decides', 'decide')} ${block}.`);
    const unlocked = locked.filter((node) => !this.#hasDecided(node) && run.state(node).lockedRound < 0);
    if (unlocked.length > 0)
      sentences.push(`${clause(unlocked, 'moves on, and releases its lock', 'move on, and release their locks')}.`);
  }

  describeStall(): string | undefined {
    return this.servers.some((node) => this.#hasDecided(node)) ? undefined : 'every round ends without a decision';
  }

  /** Delivers a step's messages, and then lets the validators that still wait time out. */
  async #playStep(round: number, step: Step, isDelayed: (message: MessageFilter) => boolean): Promise<void> {
    const { run } = this;
    for (const envelope of run.inFlight({ type: step === 'propose' ? 'proposal' : step })) {
      const isDue = (envelope.message as TendermintMessage).round === round && !isDelayed(envelope);
      if (isDue && run.violatedRule === undefined) await run.deliver(envelope);
    }
    const timer = timerNameOf({ step, height: 1, round });
    for (const node of this.servers) if (run.deadlineOf(node, timer) !== undefined) await run.fire(node, timer);
  }

  #hasDecided(node: NodeId): boolean {
    return this.run.state(node).decisions[1] !== undefined;
  }
}
