import type { CodeHost } from '../../harness/cluster/code-host.ts';
import type { NodeInit } from '../../harness/cluster/hosted-node.ts';
import { frozenCopy, isRecord } from '../../harness/kernel/plain.ts';
import type { SuiteBinding } from '../../harness/suite/binding.ts';
import type { ContractTypes, Shapes, TypeName } from '../../harness/suite/contract/shapes.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { contracts, shapes } from '../../protocols/contracts.generated.ts';
import { taskOf } from '../../protocols/index.ts';

/** What a suite may put into the state of a task's nodes. */
export interface StateType {
  /** Each field's type. It has several if the task's roles, such as replica and client, differ in it. */
  readonly fields: ReadonlyMap<string, readonly TypeName[]>;
  readonly shapes: Shapes;
  /** The contract's functions, if its types have been generated. */
  readonly functions: ContractTypes['functions'];
}

/** The types that a first value suggests for its field. It doesn't tell whether the field may become null. */
const kindShapes: Shapes = {
  array: { items: 'unknown' },
  object: { fields: {}, otherFields: 'unknown' },
  ...Object.fromEntries(
    ['number', 'string', 'boolean', 'array', 'object'].map((kind) => [`${kind}?`, { oneOf: [kind, 'null'] }]),
  ),
};
const allShapes: Shapes = { ...shapes, ...kindShapes };

type TaskPart = Pick<SuiteBinding, 'task' | 'part'>;

function contractOf({ task, part }: TaskPart): ContractTypes | undefined {
  return contracts[task] ?? contracts[taskOf(part)];
}

/**
 * Returns the state's fields that the contract shows to learners, or undefined if it has no state. This runs no code,
 * but a node may have further fields.
 */
export function declaredStateType(taskPart: TaskPart): StateType | undefined {
  const { functions = {} } = contractOf(taskPart) ?? {};
  const fields = declaredFields(functions);
  return fields.size > 0 ? { fields, shapes: allShapes, functions } : undefined;
}

/** Whether only its fresh nodes tell the type of the task's state, as in a course's own protocol. */
export function hasUndeclaredState(taskPart: TaskPart): boolean {
  return taskOf(taskPart.part) !== '' && !contractOf(taskPart);
}

/**
 * Adds the fields of the reference's fresh nodes to the declared ones. Returns undefined if the task has no state, or
 * if the learner designs it. A part of no protocol runs on the default node, whose types say nothing of its rows.
 */
export async function readStateType(
  taskPart: TaskPart,
  reference: CodeHost | undefined,
): Promise<StateType | undefined> {
  const freshStates = await readFreshStates(reference);
  if (freshStates.length === 0) return declaredStateType(taskPart);
  const hasProtocol = taskOf(taskPart.part) !== '';
  const { functions = {} } = contractOf(taskPart) ?? {};
  const fields = declaredFields(functions);
  const fresh = Map.groupBy(freshStates.flatMap(Object.entries<unknown>), ([name]) => name);
  for (const [name, entries] of fresh)
    fields.getOrInsert(name, [...new Set(entries.map(([, value]) => (hasProtocol ? kindOf(value) : 'unknown')))]);
  return { fields, shapes: allShapes, functions };
}

function declaredFields(functions: ContractTypes['functions']): Map<string, TypeName[]> {
  const fields = new Map<string, TypeName[]>();
  for (const { state = 'unknown' } of Object.values(functions)) {
    const shape = shapes[state];
    for (const [name, type] of Object.entries(shape && 'fields' in shape ? shape.fields : {})) {
      const types = fields.getOrInsert(name, []);
      if (!types.includes(type)) types.push(type);
    }
  }
  return fields;
}

function kindOf(value: unknown): TypeName {
  if (Array.isArray(value)) return 'array?';
  if (isRecord(value)) return 'object?';
  return typeof value === 'object' || value === undefined ? 'unknown' : `${typeof value}?`;
}

/** Returns the initial states of a table's fixture, a server and a client, or none if the fixture has no state. */
async function readFreshStates(host: CodeHost | undefined): Promise<readonly StateCopy[]> {
  if (!host || (await host.load(0))) return [];
  const init: NodeInit = {
    node: 'S1',
    servers: ['S1', 'S2', 'S3', 'S4'],
    clients: ['C1'],
    life: 0,
    seed: 1,
    contents: frozenCopy({}),
  };
  const fixture = await host.openBench(0, init);
  if (Object.keys(fixture.born).length === 0) return [];
  const nodes = [fixture, await host.openNode(0, init), await host.openNode(0, { ...init, node: 'C1' })];
  return nodes.map(({ born }) => born);
}
