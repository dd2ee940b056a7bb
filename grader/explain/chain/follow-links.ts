import type { NodeId } from '../../harness/node/node.ts';
import type { RecordedAction } from '../recorder/recording.ts';
import type { StatePath } from '../recorder/state-paths.ts';
import {
  expressionsIn,
  MUTATORS,
  operandsOf,
  splitCall,
  type Expression,
  type Statement,
} from '../recorder/statements.ts';
import { operandOf, type ExecutionGraph, type StateWrite, type Step } from './execution-graph.ts';
import { inputsOf, type Input } from './inputs-of.ts';
import { passesOn, describeWait, isComputedCall, type Link, type ReachedLink } from './link.ts';
import { goalOfWrite, missedChance } from './missed-chances.ts';

/*
 * This is a dynamic slice, as in Whyline (Ko and Myers): from the statement that produced a wrong fact, or the guard that
 * prevented the right one, back along reads, writes, calls and messages. Supplied code is not recorded, so it ends there.
 */

const LINKS_MAX = 150;
const INDIRECT_DISTANCE = 3;

/** Lists what the `starts` depend on, the nearest first. It goes no further from a link that is not `isFollowed`. */
export function followLinks(
  graph: ExecutionGraph,
  starts: readonly Link[],
  isFollowed: (link: Link) => boolean = () => true,
): readonly ReachedLink[] {
  const open = starts.map((link): ReachedLink => ({ ...link, distance: 0 }));
  const found = new Map<string, ReachedLink>();
  while (found.size < LINKS_MAX) {
    const link = open.sort((a, b) => a.distance - b.distance).shift();
    if (!link) break;
    const key = [link.step.index, link.expression?.slot, link.isOccurrence === true, ...(link.fields ?? [])].join();
    if (found.has(key)) continue;
    found.set(key, link);
    for (const next of link.isEnd || !isFollowed(link) ? [] : linksOf(graph, link))
      open.push({
        ...next,
        parent: link,
        distance: link.distance + (next.isIndirect ? INDIRECT_DISTANCE : Number(!passesOn(next))),
      });
  }
  return [...found.values()];
}

/** How many writes of a collection are followed. */
const WRITES_MAX = 3;

/** Lists the steps that a link's step depends on. */
function linksOf(graph: ExecutionGraph, link: Link): readonly Link[] {
  const { step, fields = [], isOccurrence, expression = step.statement.expression } = link;
  const { kind } = step.statement;
  if (kind === 'entry') return argumentLinks(graph, link);
  if (kind === 'item') return collectionLinks(graph, link);
  const inputs = expression ? inputsOf(step, expression, fields, kind === 'condition') : [];
  // If it matters that an action ran, its values matter less. A constant says nothing itself, so its guard does.
  const isIndirect = isOccurrence === true && kind === 'action' && !isComputedCall(step);
  // That one field's helper ran doesn't depend on the other fields of a result.
  const isMerelyCaller = isOccurrence === true && kind === 'return' && link.note === undefined && hasFields(expression);
  const values = (isMerelyCaller ? [] : inputs)
    .flatMap((input) => inputLinks(graph, step, input))
    .map((one) => ({ ...one, isIndirect }));
  const control = controlLinks(graph, step, isOccurrence === true || inputs.length === 0);
  return isOccurrence && kind !== 'condition' ? [...control, ...values] : [...values, ...control];
}

function hasFields(expression: Expression | undefined): boolean {
  return expression !== undefined && operandsOf(expression).some(({ key }) => key !== undefined);
}

/** Returns the nearest guard or the call that let a step run, and a wait after which that may have been outdated. */
function controlLinks(graph: ExecutionGraph, step: Step, isDeciding: boolean): readonly Link[] {
  const reason = graph.guardsOf(step)[0] ?? step.caller;
  const wait = graph.interruptionBefore(step);
  const isOccurrence = isDeciding || reason === step.caller;
  return [
    ...(wait ? [{ step: wait, isOccurrence: true, note: describeWait(wait) }] : []),
    // A variable has the same value whatever led to its definition.
    ...(reason && step.statement.kind !== 'definition'
      ? [{ step: reason, isOccurrence, isIndirect: !isDeciding }]
      : []),
  ];
}

function inputLinks(graph: ExecutionGraph, reader: Step, input: Input): readonly Link[] {
  if (input.kind === 'variable') return variableLinks(graph, reader, input);
  if (input.kind === 'state') return readLinks(graph, reader, input);
  // Of a callback's results, an odd one says the most, and otherwise the last.
  const ends = input.calls.flatMap((call) => graph.endOf(call) ?? []);
  const step = ends.find(({ oddity, pitfall }) => oddity ?? pitfall) ?? ends.at(-1);
  return step ? [{ step, fields: input.fields }] : [];
}

function readLinks(graph: ExecutionGraph, reader: Step, input: Extract<Input, { kind: 'state' }>): readonly Link[] {
  const late = graph.lateWriteFor(reader, input.path);
  const earlier = stateLinks(graph, reader.node, input.path, reader.index, input.aliasDepth).filter(
    ({ note, skipped }) => note ?? skipped,
  );
  if (!late) return earlier;
  const note = `${late.change.text}, after another call has read it`;
  return [{ step: late.step, note, isEnd: true }, ...earlier];
}

function variableLinks(
  graph: ExecutionGraph,
  reader: Step,
  { name, fields, isAlias }: Extract<Input, { kind: 'variable' }>,
): readonly Link[] {
  const assignments = graph.assignmentsOf(reader, name);
  const [latest, declaration] = [assignments[0], assignments.at(-1)];
  if (!latest || !declaration) return [];
  const linkTo = (step: Step): Link => {
    const { kind, variables, declares } = step.statement;
    const isPattern = kind === 'entry' || (declares?.includes(name) && !variables);
    return { step, fields: isPattern ? [name, ...fields] : fields };
  };
  // Changes through an alias are writes of the state, which are followed by their paths.
  const replaces = ({ statement }: Step): boolean =>
    statement.expression?.operator === '=' && statement.writes.includes(name);
  if (isAlias) return [linkTo(assignments.find(replaces) ?? declaration)];
  const statements = graph.statements.filter(
    (one) => one.function === reader.statement.function && one.changes?.includes(name),
  );
  const range = { node: reader.node, after: latest.index, before: reader.index };
  return [
    linkTo(latest),
    ...(latest === declaration || replaces(latest) ? [] : [linkTo(declaration)]),
    ...(statements.length > 0 ? missedChance(graph, { statements, keys: [] }, range) : []),
  ];
}

/** Returns the steps that wrote a part of the state before an index, and the one that came closest to writing it since. */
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
    .slice(0, WRITES_MAX)
    .map(({ step, change }): Link => ({ step, fields: path.slice(change.path.length), note: change.text }));
  const range = { node, after: writes[0]?.step.index ?? -1, before };
  return [...written, ...(path.length > aliasDepth ? missedChance(graph, goalOfWrite(graph, path), range) : [])];
}

/** Whether a statement only creates a collection in order to use it, as `return (state.own.votes ??= new Map())` does. */
export function createsOnDemand({ kind, expression }: Statement): boolean {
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
  return collection ? [{ step: collection, fields }] : [];
}

/** Follows a parameter to the caller's argument, or to the node that sent the message. */
function argumentLinks(graph: ExecutionGraph, { step, fields: [name = '', ...inner] = [] }: Link): readonly Link[] {
  const { caller, statement } = step;
  const { variables = [], positions = [], reads } = statement;
  const fields = reads.includes(`.${name}`) ? [name, ...inner] : inner;
  if (!caller) return messageLinks(graph, step, graph.originOf(step.turn), fields);
  const calls = expressionsIn(caller.statement).filter(({ kind }) => kind === 'call');
  // A call that threw has no value.
  const call =
    calls.find((one) => operandOf(caller, one)?.calls?.includes(step.call)) ??
    calls.find((one) => !operandOf(caller, one));
  if (!call) return [];
  const { receivers, args } = splitCall(call);
  const expression = call.operator === '' ? args[positions[variables.indexOf(name)] ?? -1] : receivers[0];
  return expression ? [{ step: caller, expression, fields }] : [];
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
  return [{ step: sender, fields: fields.slice(-1), note: sender.actions.find(isDelivered)?.text }];
}
