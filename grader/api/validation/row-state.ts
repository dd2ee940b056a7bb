import { describeUnknownField, nearest } from '../../base/text/typos.ts';
import { isRecord } from '../../harness/kernel/plain.ts';
import { abridgedValue } from '../../harness/protocol/value-text.ts';
import {
  describeType,
  findTypeMismatch,
  type Shapes,
  type TypeMismatch,
  type TypeName,
} from '../../harness/suite/contract/shapes.ts';
import type { Call } from '../../harness/suite/fixture.ts';
import type { Row } from '../../harness/suite/row.ts';
import type { Context } from './schema.ts';
import type { StateType } from './state-type.ts';

type StatefulRow = Pick<Row, 'state' | 'leaves' | 'calls' | 'hasOddState'>;

/** Some fields of a state that a row writes or expects. */
interface StatePart {
  readonly path: string;
  readonly fields: object;
  readonly isExpected?: true;
}

const ODD_STATE_ADVICE = 'If it is meant to be so, give the row `hasOddState: true`.';

/** Lists the unknown fields and wrong types in a row's `state`, `sets` and `leaves`. */
export function rowStateProblems(row: StatefulRow, { path, stateType }: Context): readonly string[] {
  const parts = statePartsOf(row, path);
  if (row.state === undefined)
    return parts.map((part) => `${part.path} needs a \`state\` in the row. For a fresh server, add \`state: {}\`.`);
  if (!stateType || row.hasOddState || !isNodeState(row.calls, parts, stateType)) return [];
  const problems = parts.flatMap((part) => partProblems(part, stateType));
  return problems.map((problem) => `${problem} ${ODD_STATE_ADVICE}`);
}

function statePartsOf({ state, calls, leaves }: StatefulRow, path: string): readonly StatePart[] {
  const parts: StatePart[] = state ? [{ path: `${path}.state`, fields: state }] : [];
  for (const [i, { sets }] of calls.entries()) if (sets) parts.push({ path: `${path}.calls[${i}].sets`, fields: sets });
  if (leaves && Object.keys(leaves).length > 0)
    parts.push({ path: `${path}.leaves`, fields: leaves, isExpected: true });
  return parts;
}

/**
 * A row's `state` is the first argument of the tested function, and need not be a node's (see `isUpToDate` in task 5).
 * For a function whose type is unknown, it counts as one if some field resembles a node's.
 */
function isNodeState(calls: readonly Call[], parts: readonly StatePart[], { functions, fields }: StateType): boolean {
  if (calls.some(({ call, on }) => on !== undefined || functions[call]?.state !== undefined)) return true;
  if (calls.every(({ call }) => call in functions)) return false;
  return parts.some((part) => Object.keys(part.fields).some((name) => nearest(name, fields.keys()) !== null));
}

function partProblems(
  { path, fields: values, isExpected }: StatePart,
  { fields, shapes }: StateType,
): readonly string[] {
  return Object.entries(values).flatMap(([name, value]: [string, unknown]) => {
    const types = fields.get(name);
    if (!types) return describeUnknownField(path, name, [...fields.keys()]);
    if (value === undefined) return [];
    const options = { isExact: true, allowsOtherTags: true, isPartial: isExpected };
    const mismatches = types.map((type) => findTypeMismatch(value, type, shapes, `${path}.${name}`, options));
    const [mismatch] = mismatches;
    return mismatch && !mismatches.includes(undefined) ? describeMismatch(mismatch, shapes) : [];
  });
}

function describeMismatch({ path, value, type, unknownField }: TypeMismatch, shapes: Shapes): string {
  if (unknownField !== undefined) return describeUnknownField(path, unknownField, fieldsOf(type, shapes));
  const found = value === undefined ? 'missing' : abridgedValue(value);
  const advice =
    isRaftEntry(type, shapes) && !isRecord(value)
      ? " Screens show a log's terms, and `logOf(1, 1, 2)` from #harness/suite builds its entries."
      : '';
  return `${path} is ${found}, but must be ${describeType(type, shapes)}.${advice}`;
}

function fieldsOf(type: TypeName, shapes: Shapes): readonly string[] {
  const shape = shapes[type];
  return shape && 'fields' in shape ? Object.keys(shape.fields) : [];
}

/** Whether the type is that of Raft's log entries, or of a list of them. */
function isRaftEntry(type: TypeName, shapes: Shapes): boolean {
  const shape = shapes[type];
  return fieldsOf(shape && 'items' in shape ? shape.items : type, shapes).join() === 'term,command';
}
