import type { Budget, EnabledInput } from './budget-tracker.ts';
import type { InputId, LocalStateId, MessageId } from './ids.ts';
import type { LocalStateGraph } from './local-state-graph.ts';
import { budgetsOf, isPossible, type Model, type Possibility } from './model.ts';

/** Lists what a model allows to happen to a node in each local state. The caller checks the budgets. */
export class EnabledInputs {
  readonly #model: Model;
  readonly #graph: LocalStateGraph;
  // Caches, indexed by local state.
  readonly #spontaneous: (readonly EnabledInput[] | undefined)[] = [];
  readonly #crashes: (readonly (readonly Budget[])[] | undefined)[] = [];

  constructor(model: Model, graph: LocalStateGraph) {
    this.#model = model;
    this.#graph = graph;
  }

  /** The arrivals of those messages that the node can receive. */
  arrivalsIn(localStateId: LocalStateId, messageIds: readonly MessageId[]): EnabledInput[] {
    return messageIds.flatMap((id) =>
      this.#graph.canReceive(localStateId, id) ? { inputId: this.#graph.arrivalOf(id), budgets: [] } : [],
    );
  }

  /** The inputs enabled in a local state, other than arrivals of sent messages. */
  spontaneousIn(localStateId: LocalStateId): readonly EnabledInput[] {
    return (this.#spontaneous[localStateId] ??= this.#findSpontaneous(localStateId));
  }

  /** The budgets charged for a crash in this state: one list per model entry that allows the crash. */
  crashesIn(localStateId: LocalStateId): readonly (readonly Budget[])[] {
    return (this.#crashes[localStateId] ??= this.#model.may.flatMap((possibility) => {
      const budgets = possibility.do === 'crash' ? this.#budgetsIfPossible(localStateId, possibility) : undefined;
      return budgets ? [budgets] : [];
    }));
  }

  #findSpontaneous(localStateId: LocalStateId): EnabledInput[] {
    const named = this.#model.may.flatMap((possibility) => {
      const budgets = this.#budgetsIfPossible(localStateId, possibility);
      const inputId = this.#inputIdAt(localStateId, possibility);
      return budgets === undefined || inputId === undefined ? [] : [{ inputId, budgets }];
    });
    return [...named, ...this.#customTimers(localStateId)];
  }

  /** Expiries of timers that the learner's code added, if the model allows them (`anyTimerBut`). */
  #customTimers(localStateId: LocalStateId): EnabledInput[] {
    const custom = this.#graph.states.item(localStateId).timers.filter(this.#graph.isCustomTimer);
    return custom.map((timer) => ({ inputId: this.#graph.inputIdOf({ kind: 'fire', timer }), budgets: [] }));
  }

  #budgetsIfPossible(localStateId: LocalStateId, possibility: Possibility): readonly Budget[] | undefined {
    const { nodeIndex, state, disk, isUp } = this.#graph.states.item(localStateId);
    const visibleState = isUp ? state : disk;
    if (!isPossible(possibility, this.#graph.nodeAt(nodeIndex), visibleState)) return undefined;
    return budgetsOf(this.#model, possibility, visibleState);
  }

  #inputIdAt(localStateId: LocalStateId, possibility: Possibility): InputId | undefined {
    const graph = this.#graph;
    const { nodeIndex, timers, isUp } = graph.states.item(localStateId);
    if (isUp === (possibility.do === 'restart')) return undefined;
    const to = graph.nodeAt(nodeIndex);
    switch (possibility.do) {
      case 'fire':
        return timers.includes(possibility.timer)
          ? graph.inputIdOf({ kind: 'fire', timer: possibility.timer })
          : undefined;
      case 'ask':
        return this.#ifReceivable(localStateId, graph.arrival({ kind: 'client', to, message: possibility.message }));
      case 'inject':
        return possibility.to === to ? this.#ifReceivable(localStateId, graph.injection(possibility)) : undefined;
      case 'crash':
      case 'restart':
        return graph.inputIdOf({ kind: possibility.do });
    }
  }

  #ifReceivable(localStateId: LocalStateId, inputId: InputId): InputId | undefined {
    const details = this.#graph.inputs.item(inputId);
    return details.kind === 'arrive' && this.#graph.canReceive(localStateId, details.messageId) ? inputId : undefined;
  }
}
