import { canonicalText, frozenCopy, isEqual, isRecord } from '../kernel/plain.ts';
import type { Rule } from '../trace/checker.ts';
import type { StateCopy } from '../trace/events.ts';
import { Bench, type Call } from './bench.ts';
import { inBatches } from './in-batches.ts';
import type { Holder, Instance, PureCall } from './holder.ts';
import type { FailedRow, Failure } from './outcome.ts';
import { describeRow, Stand, type CallOutcome, type Row, type RowOutcome } from './row.ts';
import { Stopped, TestFailure, type Session } from './session.ts';
import { repeatRow } from './cause/repeat-row.ts';
import type { WatchedHolder } from './watched-holder.ts';
import { splitMessage, toBoundedJson, type Mismatch } from './mismatch.ts';

export interface Table<State extends object = object> {
  readonly rule: Rule;
  readonly rows: readonly Row<State>[];
  /** Runs every row once only: for what takes long, where shorter rows of the same functions run twice. */
  readonly once?: true;
}

const fiveServers: readonly string[] = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** Runs every row, in order and then backwards in a second copy of the code: a row depends on nothing but what goes in. */
export function defineTable(session: Session) {
  return async function table<State extends object = object>({ rule, rows: given, once }: Table<State>): Promise<void> {
    // What a row says of a state is the suite's business; here it is data.
    const rows = given as unknown as readonly Row[];
    const holder = await session.holding([0, 1]);
    const first = await runRows(session, holder, 0, rows, rule);
    const again = once ? first : (await runRows(session, holder, 1, [...rows].reverse(), rule)).reverse();
    // Before the answers are judged: where they depend on what was asked before, right and wrong mean nothing.
    const differing = rows.findIndex((_, i) => !isEqual(told(first[i]), told(again[i])));
    if (differing >= 0) {
      throw new TestFailure('learner-error', {
        summary:
          'The same call on the same state gave different answers: your code keeps something outside the state, and it would survive a crash.',
        finding: 'G-HIDDEN-STATE',
        during: (rows[differing] as Row).name,
        got: canonicalText(told(again[differing])),
        expected: canonicalText(told(first[differing])),
      });
    }
    const shown = first.find((result) => result instanceof TestFailure);
    const failed = rows[first.findIndex((result) => result === shown)];
    if (shown && failed)
      session.canRepeat(
        repeatRow(failed, async (trying, calls) =>
          judge(failed, await runRow(session, trying, 0, failed, rule, calls), rule),
        ),
      );
    // The first is shown; which others failed helps to tell mistakes apart.
    if (shown) throw new TestFailure(shown.verdict, { ...shown.failure, rows: failedRows(rows, first) });
    session.count(rows.length, { rows: rows.length });
  };
}

async function runRows(
  session: Session,
  holder: WatchedHolder,
  instance: Instance,
  rows: readonly Row[],
  rule: Rule,
): Promise<unknown[]> {
  let done = 0;
  return inBatches(rows, holder.width, async (row) => {
    // A search may take its time: each row is a sign of life.
    session.alive(done++, rows.length);
    holder.during = row.name;
    try {
      const outcome = await runRow(session, holder, instance, row, rule);
      judge(row, outcome, rule);
      return outcome.calls.map(({ result, state }) => ({ result, state }));
    } catch (thrown) {
      if (thrown instanceof TestFailure && !(thrown instanceof Stopped)) return thrown;
      throw thrown;
    }
  });
}

/** A row's outcome as two runs of it are compared: what came out, or what is said about that. */
function told(outcome: unknown): unknown {
  return outcome instanceof TestFailure ? describeFailure(outcome) : outcome;
}

/** A failed comparison or judgement of a row. */
class RowFailure extends TestFailure {
  readonly mismatch: Mismatch | undefined;

  constructor({ mismatch, ...failure }: Failure & Problem) {
    super('fail', failure);
    this.mismatch = mismatch;
  }
}

type Problem = Pick<FailedRow, 'got' | 'expected' | 'mismatch'>;

function failedRows(rows: readonly Row[], outcomes: readonly unknown[]): readonly FailedRow[] {
  return rows.flatMap(({ tags, inputs }, i) => {
    const outcome = outcomes[i];
    if (!(outcome instanceof TestFailure)) return [];
    const mismatch = outcome instanceof RowFailure ? outcome.mismatch : faultMismatch(outcome.failure);
    return {
      ...describeFailure(outcome),
      ...(tags && { tags }),
      ...(inputs && { inputs: toBoundedJson(inputs) }),
      ...(mismatch && { mismatch }),
    };
  });
}

function faultMismatch({ finding, error }: Failure): Mismatch | undefined {
  if (finding === 'NOT-WRITTEN') return { kind: 'not-written' };
  return error && { kind: 'error', details: { ...error } };
}

function describeFailure({ failure: { during = '', summary, got, expected } }: TestFailure): FailedRow {
  return { name: during, got: got ?? summary, ...(expected !== undefined && { expected }) };
}

/** Makes a row's calls. What came of those before one that fails is in `calls` all the same. */
export async function runRow(
  session: Session,
  holder: Holder,
  instance: Instance,
  row: Row,
  rule: Rule,
  calls: CallOutcome[] = [],
): Promise<RowOutcome> {
  const about = { during: row.name, rule, schedule: describeRow(row) };
  const isPure = row.state === undefined;
  const perform = isPure
    ? (call: Call) => performPure(holder, instance, call)
    : await benchFor(session, holder, instance, row, about);
  const output: string[] = [];
  for (const call of row.calls) {
    const performed = await perform(withEarlier(call, calls, row, about));
    output.push(...performed.output);
    if (performed.fault) session.blame(performed.fault, about, output);
    if (performed.isPending && !call.mayWait) {
      throw new TestFailure('learner-error', {
        ...about,
        summary: `${call.call} never finished: its promise is still pending when nothing is left to wait for.`,
      });
    }
    calls.push({ result: performed.result, state: performed.state, effects: performed.effects });
  }
  return { calls, output };
}

/** A call whose input, or part of it, is what an earlier one gave, where it says so. */
function withEarlier(
  { resultOf, ...call }: Call,
  earlier: readonly CallOutcome[],
  row: Row,
  about: Partial<Failure>,
): Call {
  if (resultOf === undefined) return call;
  const given = call.with as object | undefined;
  const result = (place: number): object => {
    const found = earlier[place]?.result;
    if (isRecord(found)) return found;
    const producer = row.calls[place]?.call ?? '?';
    throw new RowFailure({
      ...about,
      summary: row.because,
      got: `result of ${producer}: ${canonicalText(found)}`,
      expected: `what ${call.call} can be given`,
      mismatch: { kind: 'result', field: '', ...toBoundedJson({ actual: found }), details: { call: producer } },
    });
  };
  if (typeof resultOf === 'number') return { ...call, with: { ...result(resultOf), ...given } };
  const fields = Object.entries(resultOf).map(([name, place]) => [name, result(place)]);
  return { ...call, with: { ...given, ...Object.fromEntries(fields) } };
}

async function benchFor(session: Session, holder: Holder, instance: Instance, row: Row, about: Partial<Failure>) {
  const contents = frozenCopy({ ...row.state }, undefined, 'the row') as unknown as StateCopy;
  const birth = {
    node: row.self ?? 'S1',
    servers: row.servers ?? fiveServers,
    ...(row.clients && { clients: row.clients }),
    life: 0,
    seed: 1,
    contents,
  };
  const held = await holder.openBench(instance, birth);
  if (held.fault) session.blame(held.fault, about);
  const bench = new Bench(held);
  return (call: Call) => bench.perform(frozenCopy(call, undefined, 'the call'));
}

const emptyState: StateCopy = frozenCopy({});

async function performPure(holder: Holder, instance: Instance, call: Call) {
  const outcome = await holder.callPure(instance, pureCall(call));
  return { result: undefined, ...outcome, state: emptyState, effects: [], isPending: false };
}

/** What can't cross as it is, an argument or a field of one, is taken apart from the rest. */
function pureCall({ call, with: input, args = [input] }: Call): PureCall {
  const made = args.flatMap((arg, i): PureCall['made'] => {
    if (arg instanceof Stand) return [{ arg: i, of: arg.of }];
    return isRecord(arg)
      ? Object.entries(arg).flatMap(([field, value]) =>
          value instanceof Stand ? [{ arg: i, field, of: value.of }] : [],
        )
      : [];
  });
  return { call, args: frozenCopy(args.map(withoutStands)), made };
}

function withoutStands(arg: unknown): unknown {
  if (arg instanceof Stand) return null;
  return isRecord(arg) ? Object.fromEntries(Object.entries(arg).filter(([, value]) => !(value instanceof Stand))) : arg;
}

function judge(row: Row, { calls, output }: RowOutcome, rule: Rule): void {
  const last = calls.at(-1);
  if (!last) return;
  const call = row.calls.at(-1)?.call ?? '';
  const problem =
    compare('result', row.returns, last.result, call) ??
    compare('state', row.leaves, last.state, call) ??
    judged(row, calls);
  if (!problem) return;
  throw new RowFailure({
    summary: row.because,
    during: row.name,
    rule,
    schedule: describeRow(row),
    ...problem,
    ...(output.length > 0 && { output }),
  });
}

function judged(row: Row, outcomes: readonly CallOutcome[]): Problem | undefined {
  const got = row.judge?.(outcomes);
  return got === undefined ? undefined : splitMessage(got);
}

/** The first place at which `got` lacks what `expected` asks for. Objects may have more fields; anything else must be equal. */
function compare(
  kind: 'result' | 'state',
  expected: unknown,
  got: unknown,
  call: string,
  path: readonly string[] = [],
): Problem | undefined {
  if (expected === undefined) return undefined;
  if (isRecord(expected) && typeof got === 'object' && got !== null) {
    for (const [name, value] of Object.entries(expected)) {
      const found = compare(kind, value, (got as Record<string, unknown>)[name], call, [...path, name]);
      if (found) return found;
    }
    return undefined;
  }
  if (isEqual(expected, got)) return undefined;
  const subject = [kind === 'result' ? `result of ${call}` : 'the state afterwards', ...path].join(', ');
  return {
    got: `${subject}: ${canonicalText(got)}`,
    expected: canonicalText(expected),
    mismatch: { kind, field: path.join('.'), ...toBoundedJson({ actual: got, expected }), details: { call } },
  };
}
