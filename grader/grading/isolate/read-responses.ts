import type { CallAction, RecordedCall } from '../../harness/cluster/trial-data.ts';
import {
  FAULT_NAME_LENGTH_MAX,
  type Fault,
  type SourceLocation,
  type ThrownError,
} from '../../harness/cluster/code-error.ts';
import type { Effect, StepOutput } from '../../harness/cluster/hosted-node.ts';
import { decode, type Json } from '../../harness/kernel/json.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import type { LoadFault, PureOutcome } from '../../harness/cluster/code-host.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import { requireCount, requireDuration, requireArray, MalformedResponse, requireRecord, text } from './read-json.ts';

/**
 * Validates responses from the child process, which the submission may have forged. Known fields are checked and copied
 * into new objects; all others are dropped.
 */

/** Maps a location in a compiled script to the learner's source file. */
export type LocationMapper = (at: SourceLocation) => SourceLocation | undefined;

const SUMMARY_CHARACTERS = 2000;
const verdicts: readonly unknown[] = [
  'fail',
  'learner-error',
  'crashed',
  'output-limit',
  'timeout',
] satisfies readonly Fault['verdict'][];
/** The defect codes that the child may report, such as `G-NONDET` for nondeterminism. */
const findings: readonly unknown[] = [
  'NOT-WRITTEN',
  'G-NONDET',
  'G-ALIAS',
  'G-NOT-PLAIN',
  'G-SHAPE',
  'G-FLOATING',
  'ENDLESS-LOOP',
];

export function readFault(value: unknown, mapLocation: LocationMapper): Fault {
  const { verdict, summary, finding, location, error, unwritten, wrong: fact } = requireRecord(value, 'fault');
  if (!verdicts.includes(verdict)) throw new MalformedResponse('a verdict that is not allowed');
  if (finding !== undefined && !findings.includes(finding)) throw new MalformedResponse('an unknown finding');
  const mapped = location === undefined ? undefined : readLocation(location, mapLocation);
  return {
    verdict: verdict as Fault['verdict'],
    summary: text(summary, 'summary of a fault', SUMMARY_CHARACTERS),
    ...(finding !== undefined && { finding: finding as string }),
    ...(error !== undefined && { error: readError(error) }),
    ...(unwritten !== undefined && { unwritten: text(unwritten, 'name of a function', FAULT_NAME_LENGTH_MAX) }),
    ...(fact !== undefined && { wrong: readWrongOutput(fact) }),
    ...(mapped && { location: mapped }),
  };
}

/** Longer paths and keys are cut, because the submission chooses them. */
const FACT_PATH_LENGTH_MAX = 16;

/** Reads the fact of a fault, which is an output that has the wrong type. */
function readWrongOutput(value: unknown): WrongFact {
  const { kind, path, action, field } = requireRecord(value, 'fact of a fault');
  const readKey = (key: unknown): string => text(key, 'key in a fact', FAULT_NAME_LENGTH_MAX);
  if ((kind === 'state' || kind === 'result') && Array.isArray(path)) {
    const keys = path.slice(0, FACT_PATH_LENGTH_MAX);
    return { kind, path: keys.map((key) => (Number.isSafeInteger(key) ? (key as number) : readKey(key))) };
  }
  const { kind: actionKind, with: identity } = requireRecord(action, 'action in a fact');
  if (kind !== 'action' || (actionKind !== 'send' && actionKind !== 'reply'))
    throw new MalformedResponse('a fact that is not allowed');
  return wrong.action(actionKind, identity, field === undefined ? undefined : readKey(field));
}

function readError(value: unknown): ThrownError {
  const { name, isUnawaited } = requireRecord(value, 'error of a fault');
  return { name: text(name, 'name of an error', FAULT_NAME_LENGTH_MAX), ...(isUnawaited === true && { isUnawaited }) };
}

function readLocation(value: unknown, mapLocation: LocationMapper): SourceLocation | undefined {
  const { file, line, column } = requireRecord(value, 'location of a fault');
  return mapLocation({
    file: text(file, 'file of a fault'),
    line: requireCount(line, 'line of a fault'),
    column: requireCount(column, 'column of a fault'),
  });
}

export function readLoadFault(value: Json, mapLocation: LocationMapper): LoadFault | undefined {
  const fault = decode(value);
  if (fault === undefined) return undefined;
  return { ...readFault(fault, mapLocation), output: readOutput(requireRecord(fault, 'fault')['output']) };
}

/** Returns a frozen state that shares unchanged parts with `before`. */
export function readState(value: unknown, before?: StateCopy): StateCopy {
  return frozenCopy<StateCopy>(requireRecord(value, 'state'), before);
}

/** Reads the outcome of a call to a pure function. */
export function readPureOutcome(value: Json, mapLocation: LocationMapper): PureOutcome {
  const { result, fault, output, calls, caveat } = requireRecord(decode(value), 'outcome of a call');
  const common = { output: readOutput(output), ...readCalls(calls), ...readCaveat(caveat) };
  return fault === undefined
    ? { ...common, result: frozenCopy(result) }
    : { ...common, fault: readFault(fault, mapLocation) };
}

/**
 * Reads a step's output apart from its state and effects. `calls` and `doings` (the actions of one call) are recorded
 * to locate a faulty function.
 */
export function readStepDetails(value: Json, mapLocation: LocationMapper): Omit<StepOutput, 'after' | 'effects'> {
  const { digest, output, pending, calls, doings, caveat, fault } = requireRecord(decode(value), 'outcome of a step');
  if (pending !== undefined && pending !== 'handler' && pending !== 'other')
    throw new MalformedResponse('an unknown kind of wait');
  return {
    ...(digest !== undefined && { digest: text(digest, 'digest') }),
    output: readOutput(output),
    ...(pending !== undefined && { pending }),
    ...readCalls(calls),
    ...(doings !== undefined && {
      doings: requireArray(doings, 'actions').map((action) => readAction(action, mapLocation)),
    }),
    ...readCaveat(caveat),
    ...(fault !== undefined && { fault: readFault(fault, mapLocation) }),
  };
}

/**
 * Reads one action of a call: a suspension (`wait`), a state change by the call (`change`) or by another handler
 * (`meanwhile`), a disk write, or another emitted effect (`leave`). `says` describes the effect.
 */
function readAction(json: unknown, mapLocation: LocationMapper): CallAction {
  const { kind, says, field, value, at } = requireRecord(json, 'action');
  if (kind === 'wait') return { kind };
  if (kind === 'change' || kind === 'meanwhile') return { kind, field: text(field, 'field'), value };
  if (kind !== 'write' && kind !== 'leave') throw new MalformedResponse('an unknown kind of action');
  const mapped = at === undefined ? undefined : readLocation(at, mapLocation);
  return { kind, says: text(says, 'description of an action', SUMMARY_CHARACTERS), ...(mapped && { at: mapped }) };
}

function readCaveat(value: unknown): Pick<StepOutput, 'caveat'> {
  if (value === undefined) return {};
  const { text: sentence, function: name, asyncFunction } = requireRecord(value, 'caveat');
  return {
    caveat: {
      text: text(sentence, 'text of a caveat', SUMMARY_CHARACTERS),
      ...(name !== undefined && { function: text(name, 'name of a function', FAULT_NAME_LENGTH_MAX) }),
      ...(asyncFunction !== undefined && {
        asyncFunction: text(asyncFunction, 'name of a function', FAULT_NAME_LENGTH_MAX),
      }),
    },
  };
}

function readCalls(value: unknown): Pick<StepOutput, 'calls'> {
  return value === undefined ? {} : { calls: requireArray(value, 'calls').map(readCall) };
}

/** `isOwn` marks a function that the reference solution lacks, and `mayWait` a call that returned a promise. */
function readCall(json: unknown): RecordedCall {
  const { function: name, isOwn, mayWait } = requireRecord(json, 'call');
  return {
    function: text(name, 'name of a function'),
    ...(isOwn === true && { isOwn }),
    ...(mayWait === true && { mayWait }),
  };
}

function readOutput(value: unknown): readonly string[] {
  return requireArray(value, 'output').map((line) => text(line, 'line of output'));
}

export function readEffect(json: Json, reachable: readonly string[]): Effect {
  const effect = requireRecord(frozenCopy(decode(json)), 'effect');
  const { kind } = effect;
  switch (kind) {
    case 'send':
      return readSend(effect, reachable);
    case 'reply':
      return { kind, request: requireCount(effect['request'], 'request'), reply: effect['reply'] };
    case 'timer':
      return {
        kind,
        name: text(effect['name'], 'timer'),
        ...('afterMs' in effect && { afterMs: requireDuration(effect['afterMs'], 'time of a timer') }),
      };
    case 'cancel':
      return { kind, name: text(effect['name'], 'timer') };
    case 'apply':
      return { kind, index: effect['index'] as number, entry: effect['entry'], result: effect['result'] };
    case 'decide':
      return { kind, value: effect['value'] };
    default:
      throw new MalformedResponse('an unknown effect');
  }
}

function readSend(effect: Readonly<Record<string, unknown>>, reachable: readonly string[]): Effect {
  const to = text(effect['to'], 'receiver');
  if (!reachable.includes(to)) throw new MalformedResponse('a message to an unknown recipient');
  const message: unknown = requireRecord(effect['message'], 'message');
  text((message as Readonly<Record<string, unknown>>)['type'], 'kind of a message');
  return {
    kind: 'send',
    to,
    message: message as Message,
    id: requireCount(effect['id'], 'number of a message'),
    ...('timeoutMs' in effect && { timeoutMs: requireDuration(effect['timeoutMs'], 'timeout') }),
  };
}
