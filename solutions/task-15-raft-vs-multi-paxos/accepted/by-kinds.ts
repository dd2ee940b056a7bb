// Classifies every message first, and then counts in lists. It reports medians with their spread, but the mean for
// msToNewCommit. The two stacks run side by side, seed by seed. It claims the consistent differences, and the two
// timing metrics.

import {
  changeMetrics,
  steadyMetrics,
  type Carried,
  type Claim,
  type ComparisonOptions,
  type Figure,
  type Lab,
  type LabEvent,
  type Measures,
  type MessageKind,
  type MetricName,
  type Plain,
  type ReplicatedLog,
  type Report,
  type RunRequest,
  type RunTrace,
  type Sent,
  type Stack,
  type StackReport,
} from '#harness';

interface Request {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** Message types whose kind doesn't depend on their content. */
const electionTypes = new Set(['RequestVote', 'prepare']);
const replicationTypes = new Set(['InstallSnapshot', 'accept', 'catchUp']);

/** AppendEntries and `decide` count as replication only if they carry an entry. */
const isReplication = (request: Request): boolean =>
  replicationTypes.has(request.type) ||
  (Array.isArray(request['entries']) && request['entries'].length > 0) ||
  (request.type === 'decide' && 'slot' in request);

function kindOf({ message, request }: Sent): MessageKind {
  const asked = (request ?? message) as Request;
  if (electionTypes.has(asked.type)) return 'election';
  return isReplication(asked) ? 'replication' : 'heartbeat';
}

export const raft: ReplicatedLog = {
  kindOf,
  entriesIn: ({ message, request }) => {
    const { type, entries, prevLogIndex } = message as Request;
    if (request !== undefined || type !== 'AppendEntries') return [];
    const carried: Carried[] = [];
    for (const { term, command } of entries as readonly { term: number; command: Plain }[])
      carried.push({ at: (prevLogIndex as number) + carried.length + 1, stamp: term, command });
    return carried;
  },
  attemptIn: ({ message, request }) => {
    const { type, term, preVote = false } = message as Request;
    return request === undefined && type === 'RequestVote' && preVote === false ? (term as number) : undefined;
  },
};

export const multiPaxos: ReplicatedLog = {
  kindOf,
  entriesIn: ({ message }) => {
    const fields = message as Request;
    const votes = (fields['accepted'] ?? fields['values'] ?? ('v' in fields ? [fields] : [])) as readonly {
      slot: number;
      n?: Plain;
      v: Plain;
    }[];
    return votes.map(({ slot, n, v }) => ({ at: slot, stamp: n ?? null, command: v }));
  },
  attemptIn: ({ message, request }) =>
    request === undefined && (message as Request).type === 'prepare' ? ((message as Request)['n'] as Plain) : undefined,
};

type ClassifiedMessage = Sent & {
  readonly messageKind: MessageKind;
  readonly carried: readonly Carried[];
  readonly attempt: string | undefined;
};

function classify(events: readonly LabEvent[], log: ReplicatedLog): readonly ClassifiedMessage[] {
  return events.flatMap((event) => {
    if (event.kind !== 'sent') return [];
    const attempt = log.attemptIn(event);
    return [
      {
        ...event,
        messageKind: log.kindOf(event),
        carried: log.entriesIn(event),
        attempt: attempt === undefined ? undefined : canonical([event.from, attempt]),
      },
    ];
  });
}

/** Returns JSON with sorted keys. */
const canonical = (value: unknown): string =>
  JSON.stringify(value, (_key, field: unknown) => {
    if (typeof field !== 'object' || field === null || Array.isArray(field)) return field;
    const sorted: Record<string, unknown> = {};
    for (const name of Object.keys(field).sort()) sorted[name] = (field as Readonly<Record<string, unknown>>)[name];
    return sorted;
  });

const count = <T>(items: Iterable<T>, of: (item: T) => number | boolean): number =>
  [...items].reduce((sum, item) => sum + Number(of(item)), 0);

/** Returns the steady phase, the events before the crash, and the leader change. */
function splitIntoPhases({ events }: RunTrace) {
  const first = events.findIndex(({ kind }) => kind === 'asked');
  const deafened = events.findIndex(({ kind }) => kind === 'deafened');
  const crash = events.findIndex(({ kind }) => kind === 'crashed');
  const known = new Set(events.slice(0, crash).flatMap((event) => (event.kind === 'asked' ? [event.entry] : [])));
  const firstNewCommit = events.findIndex(
    (event, i) => i > crash && event.kind === 'answered' && event.ok && !known.has(event.entry),
  );
  return {
    steady: events.slice(first, deafened),
    before: events.slice(0, crash),
    change: events.slice(crash, firstNewCommit + 1),
  };
}

/** Returns the entries that were committed in these events, by entry number. */
function committed(
  events: readonly LabEvent[],
): ReadonlyMap<number, { readonly commands: number; readonly ms: number }> {
  const asked = new Map<number, { readonly commands: number; readonly at: number }>();
  const done = new Map<number, { readonly commands: number; readonly ms: number }>();
  for (const event of events) {
    if (event.kind === 'asked') asked.set(event.entry, event);
    if (event.kind !== 'answered' || !event.ok) continue;
    const { commands = 0, at = event.at } = asked.get(event.entry) ?? {};
    done.set(event.entry, { commands, ms: event.at - at });
  }
  return done;
}

export function measure(trace: RunTrace): Measures {
  const log = { raft, 'multi-paxos': multiPaxos }[trace.spec.stack];
  const { steady, before, change } = splitIntoPhases(trace);
  const steadyMessages = classify(steady, log);
  const done = [...committed(steady).values()];
  const commands = count(done, (entry) => entry.commands);
  const counted = classify(change, log).filter(({ messageKind }) => messageKind !== 'heartbeat');
  const stamps = classify(before, log)
    .flatMap(({ carried }) => carried)
    .filter(({ stamp }) => stamp !== null);
  const oldStamps = new Map<string, string[]>();
  for (const { at, command, stamp } of stamps)
    oldStamps.set(canonical([at, command]), [...(oldStamps.get(canonical([at, command])) ?? []), canonical(stamp)]);
  const restamped = counted
    .flatMap(({ carried }) => carried)
    .filter(
      ({ at, command, stamp }) =>
        stamp !== null && oldStamps.get(canonical([at, command]))?.includes(canonical(stamp)) === false,
    );
  return {
    steady: {
      messagesPerCommand: count(steadyMessages, ({ messageKind }) => messageKind === 'replication') / commands,
      bytesPerCommand:
        count(steadyMessages, ({ messageKind, bytes }) => (messageKind === 'replication' ? bytes : 0)) / commands,
      heartbeatsPerCommand: count(steadyMessages, ({ messageKind }) => messageKind === 'heartbeat') / commands,
      roundTripsToCommit: count(done, ({ ms }) => ms) / (done.length * trace.roundTripMs),
    },
    change: {
      uncommitted: count(before, ({ kind }) => kind === 'asked') - committed(before).size,
      messages: counted.length,
      entriesCarried: count(counted, ({ carried }) => carried.length),
      entriesInElections: count(counted, ({ messageKind, carried }) =>
        messageKind === 'election' ? carried.length : 0,
      ),
      entriesRestamped: new Set(restamped.map(({ at }) => at)).size,
      electionsTried: new Set(counted.flatMap(({ attempt }) => attempt ?? [])).size,
      msToNewCommit: (change.at(-1)?.at ?? NaN) - (change.at(0)?.at ?? NaN),
    },
  };
}

export async function runComparison({ seeds, ...conditions }: ComparisonOptions, lab: Lab): Promise<Report> {
  const request = (stack: Stack, seed: number): RunRequest => ({ ...conditions, stack, seed, tuning: { delayMs: 6 } });
  const pairs: (readonly [RunTrace, RunTrace])[] = [];
  for (const seed of seeds)
    pairs.push(await Promise.all([lab.run(request('raft', seed)), lab.run(request('multi-paxos', seed))]));
  const reports = {
    raft: summary(pairs.map(([raftTrace]) => raftTrace)),
    'multi-paxos': summary(pairs.map(([, paxosTrace]) => paxosTrace)),
  };
  return { stacks: reports, claims: claims(reports) };
}

function summary(traces: readonly RunTrace[]): StackReport {
  const measured = traces.map(measure);
  const steady = steadyMetrics.map((name): [MetricName, Figure] => [
    `steady.${name}`,
    median(measured.map((run) => run.steady[name])),
  ]);
  const change = changeMetrics.map((name): [MetricName, Figure] => [
    `change.${name}`,
    name === 'msToNewCommit'
      ? mean(measured.map((run) => run.change[name]))
      : median(measured.map((run) => run.change[name])),
  ]);
  const all = traces.flatMap(({ events }) => events);
  const distinct = (names: readonly string[]): number => new Set(names).size;
  return {
    runs: traces.map(({ spec }) => spec),
    metrics: Object.fromEntries([...steady, ...change]) as StackReport['metrics'],
    proxies: {
      messageTypes: distinct(
        all.flatMap((event) =>
          event.kind === 'sent' && event.request === undefined ? [(event.message as Request).type] : [],
        ),
      ),
      durableFields: distinct(traces.flatMap(({ durableFields }) => durableFields)),
      handlers: distinct(
        all.flatMap((event) => (event.kind === 'handled' ? [canonical([event.what, event.name])] : [])),
      ),
    },
  };
}

function spreadOf(samples: readonly number[]): readonly [number, number] {
  const sorted = [...samples].sort((a, b) => a - b);
  return [sorted.at(0) ?? NaN, sorted.at(-1) ?? NaN];
}

function mean(samples: readonly number[]): Figure {
  return {
    samples,
    by: 'mean',
    value: samples.reduce((sum, sample) => sum + sample / samples.length, 0),
    spread: spreadOf(samples),
  };
}

function median(samples: readonly number[]): Figure {
  const sorted = [...samples].sort((a, b) => a - b);
  const half = sorted.length / 2;
  const value =
    sorted.length % 2 === 1
      ? sorted.at(Math.floor(half))
      : ((sorted.at(half - 1) ?? NaN) + (sorted.at(half) ?? NaN)) / 2;
  return { samples, by: 'median', value: value ?? NaN, spread: spreadOf(samples) };
}

function claims({ raft: raftReport, 'multi-paxos': paxosReport }: Report['stacks']): readonly Claim[] {
  const found: Claim[] = [];
  for (const metric of Object.keys(raftReport.metrics) as MetricName[]) {
    const signs = raftReport.metrics[metric].samples.map((sample, i) =>
      Math.sign(sample - (paxosReport.metrics[metric].samples[i] ?? NaN)),
    );
    const isAlways = (sign: number): boolean => signs.every((actual) => actual === sign);
    const raftIs = isAlways(-1) ? 'less' : isAlways(1) ? 'more' : isAlways(0) ? 'same' : 'mixed';
    // Always claim one metric per phase, so that each phase has a claim even without a consistent difference.
    if (
      raftIs === 'less' ||
      raftIs === 'more' ||
      metric === 'steady.roundTripsToCommit' ||
      metric === 'change.msToNewCommit'
    )
      found.push({
        metric,
        raftIs,
        text: `${metric} of Raft is ${raftIs}, over ${signs.length} seeds`,
        isProxy: false,
      });
  }
  return found;
}
