import type { Action, WrongFact } from '../../harness/trace/wrong-fact.ts';
import type { RecordedAction } from '../recorder/recording.ts';
import { pathKeyOf } from '../recorder/state-paths.ts';
import type { ExecutionGraph, Step } from './execution-graph.ts';
import type { Link } from './link.ts';
import { stateLinks } from './links-of.ts';
import { goalOfAction, missedChance, performs, skippedBy, type SearchRange } from './missed-chances.ts';

/** Returns those of one node's `steps` that produced a fact, or that kept the missing thing from happening. */
export function startLinks(graph: ExecutionGraph, fact: WrongFact, steps: readonly Step[]): readonly Link[] {
  const [first, last] = [steps[0], steps.at(-1)];
  if (!first || !last) return [];
  const range = { node: first.node, after: first.index - 1, before: last.index + 1 };
  return linksOfFact(graph, fact, steps, range).filter(({ step }) => steps.includes(step));
}

function linksOfFact(
  graph: ExecutionGraph,
  fact: WrongFact,
  steps: readonly Step[],
  range: SearchRange,
): readonly Link[] {
  if (fact.kind === 'throw') {
    const step = steps.findLast(({ outcome, statement }) => outcome === 'throws' || statement.isThrow);
    return step ? [{ step }] : [];
  }
  if (fact.kind === 'action' || fact.kind === 'missing') {
    const fields = fact.kind === 'action' ? fact.field?.split('.') : undefined;
    const links =
      fact.kind === 'action' ? actionLinks(steps, fact.action, fields) : missingLinks(graph, fact.action, steps, range);
    // A handler also replies by returning.
    return links.length === 0 && fact.action.kind === 'reply' ? resultLinks(steps, fields) : links;
  }
  const path = fact.path.map(pathKeyOf);
  if (fact.kind === 'result') return resultLinks(steps, path);
  const changes = path.length > 0 ? stateLinks(graph, range.node, path, range.before) : [];
  if (fact.kind === 'state') return changes;
  // The order of a change and the write to disk matters, and not their values.
  const change = changes.find(({ note }) => note !== undefined);
  const persist: Action = { kind: 'persist', with: {} };
  const ofCall = steps.filter(({ root }) => root === (change?.step ?? steps.at(-1))?.root);
  const saved = actionLinks(ofCall, persist).map((link) => ({ ...link, isEnd: true }));
  return [
    ...(change ? [{ ...change, isEnd: true }] : changes),
    ...(saved.length > 0 ? saved : missingLinks(graph, persist, steps, range)),
  ];
}

/** The last turn's result is that of the first outermost call that ends, because supplied code may then call others. */
function resultLinks(steps: readonly Step[], fields: readonly string[] = []): readonly Link[] {
  const step = steps.find(
    ({ turn, depth, statement: { kind } }) =>
      turn === steps.at(-1)?.turn && depth <= (steps[0]?.depth ?? 0) && (kind === 'return' || kind === 'end'),
  );
  if (!step) return [];
  // A closing brace says nothing, so what ran just before it counts instead.
  const before = steps.findLast(({ call, index }) => call === step.call && index < step.index);
  return step.statement.kind === 'end' && before ? [{ step: before }] : [{ step, fields }];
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
  if (!step) return [];
  return [{ step, note: step.actions.find(matchesAction)?.text, ...(fields ? { fields } : { isOccurrence: true }) }];
}

function missingLinks(
  graph: ExecutionGraph,
  action: Action,
  steps: readonly Step[],
  range: SearchRange,
): readonly Link[] {
  // What came before the last such action can't explain a later omission.
  const [last] = action.kind === 'execute' ? [] : actionLinks(steps, action);
  return missedChance(graph, goalOfAction(graph, action), { ...range, after: last?.step.index ?? range.after });
}

/** Returns what some steps returned, changed and sent, and the last guard that kept them from acting. */
export function outcomeLinks(graph: ExecutionGraph, steps: readonly Step[]): readonly Link[] {
  const actions = graph.statements.filter(({ kind }) => kind === 'action');
  const guard = steps.findLast((step) => skippedBy(graph, step, actions));
  // Of a repeated statement, the last execution stands for all.
  const acting = new Map(steps.filter(({ outcome }) => outcome !== 'none').map((step) => [step.statement, step]));
  return [
    ...resultLinks(steps).filter(({ step }) => step.statement.kind === 'return' && step.summary),
    ...[...acting.values()].reverse().map((step) => ({ step })),
    ...(guard ? [{ step: guard, skipped: skippedBy(graph, guard, actions) }] : []),
  ];
}
