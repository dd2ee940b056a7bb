import { canonicalText, isResultCode, plainProblem, wrong, type CallOutcome, type Check } from '#harness/suite';
import type { Command, KvReply, Plain } from '#tasks/task-10-linearizable-kv';
import { storedValue } from './calls.ts';

export const lastOf = (outcomes: readonly CallOutcome[]): CallOutcome => outcomes.at(-1) as CallOutcome;

/** Returns `result` as a reply if it is an object with a `type`. */
export function asReply(result: unknown): KvReply | undefined {
  return typeof result === 'object' && result !== null && 'type' in result ? (result as KvReply) : undefined;
}

/** Returns the appended commands, reduced to the fields that tasks 4 and 7 read. */
const appendedCommands = (outcomes: readonly CallOutcome[]): readonly object[] =>
  lastOf(outcomes)
    .state.log.slice(2)
    .map(({ command }) =>
      Object.fromEntries(
        Object.entries(command).filter(([field, value]) => commandFields.includes(field) && value !== undefined),
      ),
    );

const commandFields = ['op', 'key', 'value', 'expected', 'clientId', 'seq'];

/** Requires exactly these commands to have been appended. */
export const appends =
  (...commands: readonly Command[]): Check =>
  (outcomes) =>
    canonicalText(appendedCommands(outcomes)) === canonicalText(commands)
      ? undefined
      : {
          kind: 'wrong-commands',
          message: `it appended ${canonicalText(appendedCommands(outcomes))} to the log; expected ${canonicalText(commands)}`,
          details: {
            lacksSeq:
              appendedCommands(outcomes).some((command) => 'op' in command) &&
              !appendedCommands(outcomes).some((command) => 'seq' in command),
          },
          wrong: wrong.state('log', 2 + firstWrongCommand(appendedCommands(outcomes), commands), 'command'),
        };

function firstWrongCommand(actual: readonly object[], expected: readonly Command[]): number {
  const position = expected.findIndex((command, i) => canonicalText(actual[i]) !== canonicalText(command));
  return position < 0 ? expected.length : position;
}

/** Fails on any reply that reports an operation's result, because nothing has been committed or confirmed yet. */
export const noEarlyResult: Check = (outcomes) => {
  for (const [i, { result, effects }] of outcomes.entries()) {
    const replies = [result, ...effects.flatMap((effect) => (effect.kind === 'answer' ? [effect.reply] : []))];
    // Errors 20 (no such key) and 22 (precondition failed) are results of the state machine.
    const early = replies
      .map(asReply)
      .find((reply) => reply !== undefined && (reply.type !== 'error' || isResultCode(reply.code)));
    if (early)
      return {
        kind: 'premature-reply',
        message: `it replied ${canonicalText(early)} without waiting for a majority`,
        wrong: { ...wrong.action('reply', { type: early.type }), call: i + 1 },
      };
  }
  return undefined;
};

/** A read may get its reply later, or an error that isn't a result. But a result must be the key's value. */
export const readsStoredValue: Check = (outcomes) => {
  const reply = asReply(lastOf(outcomes).result);
  return reply && noEarlyResult(outcomes) && !readOk(storedValue).isCorrect(reply)
    ? plainProblem(
        `it replied ${canonicalText(reply)}, but the key holds ${canonicalText(storedValue)}`,
        wrong.result(reply.type === 'read_ok' ? 'value' : 'type'),
      )
    : undefined;
};

/** The replies that a row accepts. */
export interface ExpectedReply {
  /** Describes the correct reply in a failure message, and names its type. */
  readonly text: string;
  readonly isCorrect: (reply: KvReply) => boolean;
}

export const writeOk: ExpectedReply = { text: 'write_ok', isCorrect: ({ type }) => type === 'write_ok' };
export const casOk: ExpectedReply = { text: 'cas_ok', isCorrect: ({ type }) => type === 'cas_ok' };

export const readOk = (value: Plain): ExpectedReply => ({
  text: `read_ok with ${canonicalText(value)}`,
  isCorrect: (reply) => reply.type === 'read_ok' && canonicalText(reply.value) === canonicalText(value),
});

/** `orCode` passes too, but a failure message doesn't suggest it. */
export const errorReply = (code: number, { orCode = code } = {}): ExpectedReply => ({
  text: `error ${code}`,
  isCorrect: (reply) => reply.type === 'error' && [code, orCode].includes(reply.code),
});

/** A Maelstrom error that leaves the outcome unknown: 0 (timeout), 13 (crash) or a custom code (1000 and up). */
export const indefiniteError: ExpectedReply = {
  text: 'an indefinite error, 0 or 13',
  isCorrect: (reply) => reply.type === 'error' && (reply.code === 0 || reply.code === 13 || reply.code >= 1000),
};

/** Returns the path of the wrong part of a reply. `expected` describes the correct reply, and names its type. */
export function wrongPartOf(reply: KvReply | undefined, expected: string): readonly string[] {
  if (!reply) return [];
  if (!expected.includes(reply.type)) return ['type'];
  return [reply.type === 'error' ? 'code' : 'value'];
}
