import type { Random } from '../../../../harness/kernel/random.ts';
import type { Answer, QuizQuestion, Witness } from '../question.ts';
import {
  explainIllegalRead,
  findOrder,
  isLinearizable,
  type History,
  type RegisterOperation,
} from '../register-history.ts';
import { drawUntilFound, range, sample } from '../sampling.ts';

const CLIENTS = ['A', 'B', 'C', 'D', 'E', 'F'];
const CONCURRENCY_MAX = 3;
const TIMEOUT_RULE: Witness = { text: 'A write that times out may take effect at any time after its start, or never.' };

/** Which values may this read return? */
export function readQuestion(random: Random): QuizQuestion {
  return drawUntilFound(() => {
    const history = randomHistory(random);
    return questionAbout(history, random.pick(history.filter(({ type }) => type === 'read').slice(-2)));
  });
}

/** Returns undefined if the read may return every value. */
function questionAbout(history: History, read: RegisterOperation): QuizQuestion | undefined {
  const others = history.filter((one) => one !== read);
  const writes = others.filter(({ type }) => type === 'write');
  const values = range(writes.length + 1);
  const legalWith = (rest: History, isLegal: (history: History) => unknown = findOrder): Answer =>
    values.filter((value) => isLegal([...rest, { ...read, value }])).map(String);
  const key = legalWith(others, isLinearizable);
  if (key.length === values.length) return undefined;
  const withoutLateWrites = legalWith(others.map((one) => ({ ...one, hasTimedOut: false })));
  const labelOf = (one: RegisterOperation): string =>
    one === read ? `${one.client} reads ?` : describe(one) + (one.hasTimedOut ? ', times out' : '');
  const hasTimeout = writes.some(({ hasTimedOut }) => hasTimedOut);
  const timeout = hasTimeout ? ' A client that times out stops waiting for the reply, and does not retry.' : '';
  return {
    setting: [
      `A linearizable register starts with the value 0. These are all the operations on it, each by a different client, with the times at which they start and end.${timeout}`,
    ],
    figures: [
      {
        kind: 'history',
        operations: history.map((one) => ({
          label: labelOf(one),
          start: one.start,
          end: one.end,
          isAsked: one === read,
        })),
      },
    ],
    prompt: `Given the other results, which values may ${read.client}'s read return?`,
    form: { kind: 'several', options: values.map(String) },
    key,
    witnesses: [
      ...(hasTimeout ? [TIMEOUT_RULE] : []),
      ...values.map((value) => explainValue(others, { ...read, value })),
    ],
    misconceptions: [
      {
        answer: legalWith(writes),
        text: 'Your answer fits the writes alone. The other reads count too, because one order must explain every result.',
      },
      {
        answer: withoutLateWrites.length > 0 ? withoutLateWrites : key,
        text: 'Your answer would be right if the write that timed out had taken effect before its client gave up.',
      },
    ],
    study: {
      lesson: 'task-10-linearizable-kv',
      card: 'what-does-linearizability-promise-and-how-does-it-differ-from-serializability',
      puzzle: 'stale-read',
    },
  };
}

function explainValue(others: History, read: RegisterOperation): Witness {
  const history = [...others, read];
  const order = findOrder(history);
  const text = order
    ? `${read.value} is possible, in this order: ${order.map(describe).join(', ')}.`
    : `${read.value} is impossible: ${explainIllegalRead(history, read)}`;
  return { option: String(read.value), text };
}

function describe({ client, type, value }: RegisterOperation): string {
  return `${client} ${type}s ${value}`;
}

/** Gives each operation an instant at which it takes effect, so the history is linearizable. */
function randomHistory(random: Random): History {
  const readers = sample(random, CLIENTS.slice(2), random.between(2, 3));
  const writers = CLIENTS.filter((client) => !readers.includes(client));
  const timedOut = random.chance(0.4) ? random.pick(writers) : undefined;
  const intervals = randomIntervals(random).map(({ client, start, end }) => {
    const latest = client === timedOut ? 2 * CLIENTS.length : end;
    return { client, start, end, instant: random.between(100 * start, 100 * latest) };
  });
  let value = 0;
  return intervals
    .toSorted((a, b) => a.instant - b.instant)
    .map(({ client, start, end }): RegisterOperation => {
      const type = readers.includes(client) ? 'read' : 'write';
      if (type === 'write') value = writers.indexOf(client) + 1;
      return { client, type, value, start, end, hasTimedOut: client === timedOut };
    })
    .toSorted((a, b) => a.start - b.start);
}

type Interval = Pick<RegisterOperation, 'client' | 'start' | 'end'>;

/** All times differ, so it is never unclear whether two operations overlap. */
function randomIntervals(random: Random): readonly Interval[] {
  const open: Omit<Interval, 'end'>[] = [];
  const closed: Interval[] = [];
  for (let time = 1; closed.length < CLIENTS.length; time++) {
    const client = CLIENTS[open.length + closed.length];
    if (client !== undefined && random.chance(1 - open.length / CONCURRENCY_MAX)) open.push({ client, start: time });
    else closed.push(...open.splice(random.between(0, open.length - 1), 1).map((one) => ({ ...one, end: time })));
  }
  return closed;
}
