import type { NodeId } from '../../node/node.ts';
import type { RecordedAction } from '../path/recording.ts';
import type { StatePath } from '../path/state-paths.ts';
import { inEvaluationOrder, MUTATORS, operandsOf, splitCall, variableOf, type Statement } from '../path/statements.ts';
import { operandOf, type ExecutionGraph, type StateWrite, type Step } from './execution-graph.ts';
import { inputsOf, type Input } from './inputs-of.ts';
import { COST, type Link } from './link.ts';
import { goalOfWrite, missedChances, type SearchRange } from './missed-chances.ts';

/** How many writes of a collection, and how many guards of a statement are followed. */
const BRANCHES_MAX = 3;
const WAIT_CHANGES_MAX = 2;

/** Returns the turn that sent the message which a turn handles. */
export type OriginOf = (turn: number) => number | undefined;

/** Lists the steps that a link's step depends on. */
export function linksOf(graph: ExecutionGraph, link: Link, originOf: OriginOf): readonly Link[] {
  const { step, fields = [], isOccurrence, expression = step.statement.expression } = link;
  const { kind } = step.statement;
  if (kind === 'entry') return argumentLinks(graph, link, originOf);
  if (kind === 'item') return collectionLinks(graph, link);
  const inputs = expression ? inputsOf(step, expression, fields, kind === 'condition') : [];
  const values = inputs.flatMap((input) => {
    const extra = input.isKey || isOccurrence ? COST.indirect : 0;
    return inputLinks(graph, step, input).map((one) => ({ ...one, cost: one.cost + extra }));
  });
  // A constant, a jump or a copied variable says nothing itself, so the condition that chose it does.
  const isChosen =
    isOccurrence === true || (inputs.length === 0 && kind !== 'definition') || copiesVariable(step.statement);
  return [...values, ...controlLinks(graph, link, isChosen)];
}

/** Whether a statement only assigns one variable to another, as `best = other` does. */
function copiesVariable({ expression }: Statement): boolean {
  return expression?.operator === '=' && operandsOf(expression).every(variableOf);
}

/** Returns the guards and the call that let a step run, and a wait after which they may have been outdated. */
function controlLinks(
  graph: ExecutionGraph,
  { step, fields = [], isOccurrence }: Link,
  isChosen: boolean,
): readonly Link[] {
  const { caller, changes, actions, statement } = step;
  const isWhole =
    (statement.kind === 'action' || statement.kind === 'return') && (fields.length === 0 || changes.length > 0);
  const cost = isChosen ? COST.decidingGuard : isWhole ? COST.actionGuard : COST.guard;
  const links = graph
    .guardsOf(step)
    .slice(0, BRANCHES_MAX)
    .map((guard, i): Link => ({ step: guard, cost: cost + i * COST.further + (guard.isTruthy ? 0 : COST.exit) }));
  if (caller && (isOccurrence || changes.length + actions.length > 0))
    links.push({ step: caller, cost: isOccurrence ? COST.decidingCaller : COST.caller, isOccurrence: true });
  const wait = graph.interruptionBefore(step);
  if (wait) links.push({ step: wait, cost: COST.wait, isOccurrence: true, isWait: true, note: describeWait(wait) });
  return links;
}

function describeWait({ changesMeanwhile }: Step): string {
  const texts = new Set(changesMeanwhile.map(({ text }) => text));
  return `while it waits, ${[...texts].slice(0, WAIT_CHANGES_MAX).join(' and ')}`;
}

function inputLinks(graph: ExecutionGraph, reader: Step, input: Input): readonly Link[] {
  if (input.kind === 'variable') return variableLinks(graph, reader, input);
  if (input.kind === 'state') return readLinks(graph, reader, input);
  // Of a callback's results, an odd one says the most, and otherwise the last.
  const ends = input.calls.flatMap((call) => graph.endOf(call) ?? []);
  const step = ends.find(({ oddity, pitfall }) => oddity ?? pitfall) ?? ends.at(-1);
  return step ? [{ step, cost: COST.result, fields: input.fields }] : [];
}

function readLinks(graph: ExecutionGraph, reader: Step, input: Extract<Input, { kind: 'state' }>): readonly Link[] {
  const late = graph.lateWriteFor(reader, input.path);
  const earlier = stateLinks(graph, reader.node, input.path, reader.index, input.aliasDepth).map((link, i) => {
    const { step, note, skipped, isIndirect } = link;
    // A statement that changed nothing, or a skipped call that only might have, rarely explains a value.
    const isWeak = late !== undefined || isIndirect === true || (note === undefined && !skipped);
    const isEarlier = step.root !== reader.root || step.nth < reader.nth;
    return {
      ...link,
      cost: link.cost + (isWeak ? COST.weakChance : 0),
      isFromEarlierEvent: isEarlier && i < 2 && !isWeak && !input.isKey,
    };
  });
  if (!late) return earlier;
  const note = `${late.change.text}, after another call has read it on line ${reader.statement.line}`;
  return [{ step: late.step, cost: COST.wait, note, isLateWrite: true, isEnd: true }, ...earlier];
}

function variableLinks(
  graph: ExecutionGraph,
  reader: Step,
  input: Extract<Input, { kind: 'variable' }>,
): readonly Link[] {
  const { name, fields, isAlias } = input;
  const assignments = graph.assignmentsOf(reader, name);
  const [latest, declaration] = [assignments[0], assignments.at(-1)];
  if (!latest || !declaration) return [];
  const linkTo = (step: Step, cost: number): Link => {
    const { kind, variables, declares } = step.statement;
    const isPattern = kind === 'entry' || (declares?.includes(name) && !variables);
    return { step, cost, fields: isPattern ? [name, ...fields] : fields };
  };
  // Changes through an alias are writes of the state, which are followed by their paths.
  const replaces = ({ statement }: Step): boolean =>
    statement.expression?.operator === '=' && statement.writes.includes(name);
  if (isAlias) return [linkTo(assignments.find(replaces) ?? declaration, COST.value)];
  const isReplaced = latest === declaration || replaces(latest);
  const statements = graph.statements.filter(
    (one) => one.function === reader.statement.function && one.changes?.includes(name),
  );
  const range = { node: reader.node, after: latest.index, before: reader.index };
  const missed = statements.length > 0 ? missedChances(graph, { statements, keys: [] }, range).slice(0, 1) : [];
  return [
    linkTo(latest, COST.value),
    ...(isReplaced ? [] : [linkTo(declaration, COST.value + COST.result)]),
    ...missed.map((chance) => ({ ...chance, cost: COST.missedAssignment })),
  ];
}

/** Returns the steps that wrote a part of the state before an index, and those that came closest to writing it since. */
export function stateLinks(
  graph: ExecutionGraph,
  node: NodeId | undefined,
  path: StatePath,
  before: number,
  aliasDepth = 0,
): readonly Link[] {
  const writes = graph.writesOf(node, path, before);
  const changesItems = ({ step, change }: StateWrite): boolean =>
    change.path.length > path.length || (change.path.length === path.length && callsMutator(step.statement));
  // `??=` may recreate an object that was removed, so the search goes on to that removal.
  const whole = writes.findIndex(
    (write) => !changesItems(write) && write.step.statement.expression?.operator !== '??=',
  );
  // A collection's value comes from all the writes of its items since it was last replaced.
  const written = writes
    .slice(0, whole < 0 ? undefined : whole + 1)
    // Storing a variable's object in the state gives the variable no new value.
    .filter(
      (write) =>
        write.change.path.length > aliasDepth ||
        changesItems(write) ||
        write.step.statement.expression?.operator === 'delete',
    )
    .filter(({ step }) => !createsOnDemand(step.statement))
    .filter(({ step }, i, list) => list.findIndex((other) => other.step.statement === step.statement) === i)
    .slice(0, BRANCHES_MAX)
    .map(({ step, change }, i): Link => ({
      step,
      cost: COST.value + i * COST.further,
      fields: path.slice(change.path.length),
      note: change.text,
    }));
  const range = { node, after: writes[0]?.step.index ?? -1, before };
  const missed = (path.length > aliasDepth ? missedChances(graph, goalOfWrite(graph, path), range) : []).map(
    (chance, i): Link => ({ ...chance, cost: (writes.length > 0 ? COST.missedWrite : COST.value) + i * COST.further }),
  );
  const additions = writes.slice(0, whole < 0 ? undefined : whole).map(({ step }) => step.statement);
  const dropped = droppedItemLinks(graph, additions, {
    node,
    after: writes[whole]?.step.index ?? -1,
    before: range.after,
  });
  return [...written, ...missed, ...dropped].sort((a, b) => a.cost - b.cost);
}

/** Returns the guards at which earlier events were ignored, although they could have added to a collection. */
function droppedItemLinks(
  graph: ExecutionGraph,
  statements: readonly Statement[],
  range: SearchRange,
): readonly Link[] {
  const chances =
    statements.length > 0 ? missedChances(graph, { statements, keys: [] }, { ...range, isIdleOnly: true }) : [];
  return chances.flatMap(({ step, skipped }, i) =>
    skipped ? { step, skipped, cost: COST.droppedItem + i * COST.further } : [],
  );
}

/** Whether a statement only creates a collection in order to use it, as `return (state.own.votes ??= new Map())` does. */
function createsOnDemand({ kind, expression }: Statement): boolean {
  return kind !== 'action' && expression?.operator === '??=';
}

function callsMutator({ expression }: Statement): boolean {
  return expression?.kind === 'call' && MUTATORS.includes(expression.operator ?? '');
}

/** Follows a loop's item to the collection. */
function collectionLinks(graph: ExecutionGraph, { step, fields = [] }: Link): readonly Link[] {
  const collection = graph
    .stepsOfCall(step.call)
    .findLast(
      ({ index, statement: { kind, offset } }) =>
        index < step.index && kind === 'subject' && offset === step.statement.offset,
    );
  return collection ? [{ step: collection, cost: 0, fields }] : [];
}

/** Follows a parameter to the caller's argument, or to the node that sent the message. */
function argumentLinks(
  graph: ExecutionGraph,
  { step, fields: [name = '', ...inner] = [] }: Link,
  originOf: OriginOf,
): readonly Link[] {
  const { caller, statement } = step;
  const { variables = [], positions = [], reads } = statement;
  const fields = reads.includes(`.${name}`) ? [name, ...inner] : inner;
  if (!caller) return messageLinks(graph, step, originOf(step.turn), fields);
  const { expression: whole } = caller.statement;
  const calls = whole ? inEvaluationOrder(whole).filter(({ kind }) => kind === 'call') : [];
  // A call that threw has no value.
  const call =
    calls.find((one) => operandOf(caller, one)?.calls?.includes(step.call)) ??
    calls.find((one) => !operandOf(caller, one));
  if (!call) return [];
  const { receivers, args } = splitCall(call);
  const expression = call.operator === '' ? args[positions[variables.indexOf(name)] ?? -1] : receivers[0];
  return expression ? [{ step: caller, cost: 0, expression, fields }] : [];
}

function messageLinks(
  graph: ExecutionGraph,
  receiver: Step,
  origin: number | undefined,
  fields: readonly string[],
): readonly Link[] {
  // A handler of replies also gets the sender, and its own request.
  if (origin === undefined || fields[0] === 'request' || fields[0] === 'from') return [];
  const steps = graph.steps.filter(({ turn }) => turn === origin);
  const isDelivered = (action: RecordedAction): boolean =>
    action.kind === 'reply' || action.with['to'] === receiver.node;
  const sender =
    steps.findLast(({ actions }) => actions.some(isDelivered)) ??
    steps.find(({ depth, statement, summary }) => depth === 0 && statement.kind === 'return' && summary !== undefined);
  if (!sender) return [];
  return [{ step: sender, cost: COST.value, fields: fields.slice(-1), note: sender.actions.find(isDelivered)?.text }];
}
