import type { NodeId } from '../../node/node.ts';
import type { Action, WrongFact } from '../../trace/wrong-fact.ts';
import type { RecordedAction } from '../path/recording.ts';
import { pathKeyOf } from '../path/state-paths.ts';
import { spansLine } from '../path/statements.ts';
import type { ExecutionGraph, Step } from './execution-graph.ts';
import { COST, type Link } from './link.ts';
import { stateLinks } from './links-of.ts';
import { goalOfAction, missedChances, performs, skippedBy, type SearchRange } from './missed-chances.ts';

/** Something to explain: a fact, or else whatever a turn did. */
export interface Lead {
  /** Where it comes from: the check, the comparison with the reference, or the story. A fallback is the last resort. */
  readonly source: 'check' | 'cause' | 'story' | 'fallback';
  readonly fact: WrongFact | undefined;
  readonly node: NodeId | undefined;
  /** The last turn that can have produced the fact. */
  readonly turn: number;
  /** The first such turn, if it is known. */
  readonly since?: number | undefined;
  /** Whether the fact is known to come from `turn` itself. */
  readonly isInTurn: boolean;
  /** The function that has the fact, or that behaves differently from the reference, if that is known. */
  readonly function?: string | undefined;
  /** For a throw: the line that threw or loops, if it is known. */
  readonly stoppingLine?: number | undefined;
}

/** The steps that a lead may start at. */
interface Scope extends SearchRange, Pick<Lead, 'stoppingLine'> {
  readonly steps: readonly Step[];
  /** The steps of the lead's own turn. */
  readonly ofTurn: readonly Step[];
}

/** Returns the steps that produced a lead's fact, or that kept the missing thing from happening. The best has cost 0. */
export function startLinks(graph: ExecutionGraph, lead: Lead): readonly Link[] {
  const { fact, node, turn, since = 0, isInTurn } = lead;
  const ofNode = graph.steps.filter((step) => step.node === node && since <= step.turn && step.turn <= turn);
  const inTurn = ofNode.filter((step) => step.turn === turn);
  const ofFunction = inTurn.filter((step) => graph.rootFunctionOf(step) === lead.function);
  const ofTurn = ofFunction.length > 0 ? ofFunction : inTurn;
  const steps = isInTurn ? ofTurn : ofNode;
  const [first, last] = [steps[0], steps.at(-1)];
  if (!first || !last) return [];
  const scope = {
    node,
    after: first.index - 1,
    before: last.index + 1,
    steps,
    ofTurn,
    stoppingLine: lead.stoppingLine,
  };
  const found = fact ? linksOfFact(graph, fact, scope) : outcomeLinks(graph, scope, lead.function);
  const links = found.filter(({ step }) => step.index > scope.after).sort((a, b) => a.cost - b.cost);
  const [best] = links;
  if (!best) return [];
  const checks = fact?.kind === 'action' || fact?.kind === 'state' ? passedCheckLinks(graph, best) : [];
  const answer = fact && lead.source === 'cause' ? helperResultLinks(scope, lead.function, best.step) : [];
  return [...links.map((link) => ({ ...link, cost: link.cost - best.cost })), ...answer, ...checks];
}

/** Returns the last result of a suspect helper before a step. Guards and variables may put it too far away to be shown. */
function helperResultLinks({ ofTurn }: Scope, suspect: string | undefined, before: Step): readonly Link[] {
  const step = ofTurn.findLast(
    ({ statement, depth, index, summary }) =>
      statement.kind === 'return' && statement.function === suspect && depth > 0 && index < before.index && summary,
  );
  return step ? [{ step, cost: 0 }] : [];
}

/** Returns the early exits that a handler passed before it acted. A check that the code lacks belongs among them. */
function passedCheckLinks(graph: ExecutionGraph, { step, note }: Link): readonly Link[] {
  let inHandler = step;
  while (inHandler.caller) inHandler = inHandler.caller;
  return (note === undefined ? [] : graph.guardsOf(inHandler))
    .filter(({ isTruthy, statement }) => isTruthy === false && statement.kind === 'condition')
    .map((guard, i) => ({ step: guard, cost: COST.passedCheck + i * COST.furtherCheck }));
}

function linksOfFact(graph: ExecutionGraph, fact: WrongFact, scope: Scope): readonly Link[] {
  const { node, before, steps } = scope;
  if (fact.kind === 'throw') {
    const step =
      steps.findLast(({ statement }) => statement.kind !== 'entry' && spansLine(statement, scope.stoppingLine)) ??
      steps.findLast(({ outcome, statement }) => outcome === 'throws' || statement.isThrow);
    return step ? [{ step, cost: 0 }] : [];
  }
  if (fact.kind === 'action' || fact.kind === 'missing') {
    const fields = fact.kind === 'action' ? fact.field?.split('.') : undefined;
    const links =
      fact.kind === 'action' ? actionLinks(steps, fact.action, fields) : missingLinks(graph, fact.action, scope);
    // A handler also replies by returning.
    return links.length === 0 && fact.action.kind === 'reply' ? resultLinks(scope, fields ?? []) : links;
  }
  const path = fact.path.map(pathKeyOf);
  if (fact.kind === 'result') {
    const links = resultLinks(scope, path);
    return links[0] ? [...links, ...skippedReturnLinks(graph, links[0].step)] : [];
  }
  const changes = path.length > 0 ? stateLinks(graph, node, path, before) : [];
  if (fact.kind === 'disk') return diskLinks(graph, changes, scope);
  const write = changes.find(({ note }) => note !== undefined)?.step;
  // A statement that left the field as it was matters only if it had the last chance, and has a value to show.
  const isLastChance = (step: Step): boolean => !write || (step.turn > write.turn && scope.ofTurn.includes(step));
  // After the write, its own call may skip many helpers that could have changed the field again.
  const isSkippedAfterWrite = ({ step, isIndirect }: Link): boolean =>
    isIndirect === true && step.root === write?.root && step.index > write.index;
  const relevant = changes
    .filter(({ note, skipped, step }) => note ?? skipped ?? (isLastChance(step) && step.summary))
    .filter((link) => !isSkippedAfterWrite(link));
  // If a later call skipped the write itself, the field is stuck, and its last change matters less.
  const isStuck = ({ step, skipped, isIndirect }: Link): boolean =>
    skipped !== undefined && !isIndirect && step.root !== changes[0]?.step.root;
  const stuck = relevant.find(isStuck);
  return relevant.map((link) => (link === stuck ? { ...link, cost: COST.result } : link));
}

/** Returns a field's last change, and the write to disk that missed it or the guard that skipped one. */
function diskLinks(graph: ExecutionGraph, changes: readonly Link[], scope: Scope): readonly Link[] {
  const { steps } = scope;
  const write = changes.find(({ note }) => note !== undefined)?.step;
  const persist: Action = { kind: 'persist', with: {} };
  const tooEarly = steps.filter(({ root, index }) => root === write?.root && index < write.index);
  const [saved] = [...actionLinks(tooEarly, persist), ...actionLinks(steps, persist)];
  const isSaved = saved !== undefined && saved.step.root === (write ?? steps.at(-1))?.root;
  const writes = isSaved ? [saved] : missingLinks(graph, persist, scope);
  // The order of the change, the write and a message between them matters, and not their values.
  const sent = steps.find(
    ({ index, actions }) =>
      isSaved && index > (write?.index ?? Infinity) && index < saved.step.index && actions.length > 0,
  );
  return [
    ...changes.filter(({ step }) => !write || step === write).map((link) => ({ ...link, isEnd: write !== undefined })),
    ...writes.map((link) => ({ ...link, cost: link.cost + COST.value, isEnd: isSaved })),
    ...(sent ? [{ step: sent, cost: COST.value, isEnd: true }] : []),
  ];
}

/** A handler's result is that of the first call that ends, because supplied code may then call others for a value. */
function resultLinks({ ofTurn }: Scope, fields: readonly string[]): readonly Link[] {
  const step = ofTurn.find(({ depth, statement: { kind } }) => depth === 0 && (kind === 'return' || kind === 'end'));
  if (!step) return [];
  // A closing brace says nothing, so what ran just before it is shown too.
  const before =
    step.statement.kind === 'end' ? ofTurn.filter(({ call, index }) => call === step.call && index < step.index) : [];
  return [
    { step, cost: 0, fields },
    ...before.toReversed().map((one, i) => ({ step: one, cost: COST.value + i * COST.further })),
  ];
}

/** Returns the guards at which a call came closest to an earlier `return`. */
function skippedReturnLinks(graph: ExecutionGraph, { statement, call, node, index }: Step): readonly Link[] {
  const statements = graph.statements.filter(
    (one) => one.kind === 'return' && one.function === statement.function && one.offset < statement.offset,
  );
  const range = { node, after: graph.stepsOfCall(call)[0]?.index ?? index, before: index };
  return missedChances(graph, { statements, keys: [] }, range)
    .filter(({ step, skipped }) => step.call === call && skipped && step.isTruthy)
    .map((chance) => ({ ...chance, cost: COST.missedWrite }));
}

function actionLinks(steps: readonly Step[], action: Action, fields?: readonly string[]): readonly Link[] {
  const identity = Object.entries(action.with).filter(([, value]) => value !== undefined);
  const matchesAction = (other: RecordedAction): boolean =>
    other.kind === action.kind &&
    identity.every(([name, value]) => !(name in other.with) || other.with[name] === value);
  // A call of the state machine emits no effect.
  const step = steps.findLast(({ actions, statement }) =>
    action.kind === 'execute' ? performs(statement, 'execute') : actions.some(matchesAction),
  );
  return step
    ? [
        {
          step,
          cost: 0,
          note: step.actions.find(matchesAction)?.text,
          ...(fields ? { fields } : { isOccurrence: true }),
        },
      ]
    : [];
}

function missingLinks(graph: ExecutionGraph, action: Action, scope: Scope): readonly Link[] {
  // What came before the last such action can't explain a later omission.
  const [last] = action.kind === 'execute' ? [] : actionLinks(scope.steps, action);
  const range = { ...scope, after: last?.step.index ?? scope.after };
  return missedChances(graph, goalOfAction(graph, action), range)
    .filter(({ step }, _, [best]) => step.turn >= (best?.step.turn ?? 0))
    .map((chance, i) => ({ ...chance, cost: i * COST.secondStart }));
}

/** Without a fact, starts at what a turn returned, changed and sent, and at the last guard that kept it from acting. */
function outcomeLinks(graph: ExecutionGraph, scope: Scope, suspect: string | undefined): readonly Link[] {
  const { ofTurn } = scope;
  const wait = ofTurn.findLast((step) => graph.isInterrupted(step));
  // What a handler does after other events have run is the likeliest to be outdated.
  const resumed = wait ? graph.steps.filter(({ root, turn }) => root === wait.root && turn > wait.turn) : [];
  const late = resumed.find(({ changes }) => changes.length > 0) ?? resumed.find(({ actions }) => actions.length > 0);
  if (late) return [{ step: late, cost: 0, isOccurrence: true }];
  const acting = ofTurn.filter(({ outcome }) => outcome !== 'none');
  const actions = graph.statements.filter(({ kind }) => kind === 'action');
  const guard = ofTurn.findLast((step) => skippedBy(graph, step, actions));
  // The suspect may be a helper of the handler, such as a comparison of logs.
  const answer = ofTurn.findLast(
    ({ statement, summary }) => statement.kind === 'return' && statement.function === suspect && summary,
  );
  const result = answer
    ? [{ step: answer, cost: 0 }]
    : resultLinks(scope, [])
        .slice(0, 1)
        .filter(({ step }) => step.summary);
  return [
    ...result,
    ...acting.toReversed().map((step): Link => ({ step, cost: COST.result })),
    ...(guard
      ? [{ step: guard, skipped: skippedBy(graph, guard, actions), cost: acting.length > 0 ? COST.value : 0 }]
      : []),
  ];
}
