solutions/task-15-raft-vs-multi-paxos/accepted/by-kinds.ts:
  - release: 0.1.0+de4fee02
    textDigest: 16e282bf3f3b37c582894f4e8d9a77fad4aa1ae5
  - release: 0.1.0+ea5a8d83
    text: |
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

      // First tells every message apart, then counts in lists. Medians of costs with their spread, means of times; runs of both
      // stacks side by side, seed by seed; a claim for each thing of which one has less or more, and no other.

      interface Request {
        readonly type: string;
        readonly [field: string]: unknown;
      }

      /** Types that say by themselves what they are for. */
      const elections = new Set(['RequestVote', 'prepare']);
      const carriers = new Set(['InstallSnapshot', 'accept', 'catchUp']);

      /** The others bring something, or they don't. */
      const bringsSomething = (request: Request): boolean =>
        carriers.has(request.type) ||
        (Array.isArray(request['entries']) && request['entries'].length > 0) ||
        (request.type === 'decide' && 'slot' in request);

      function kindOf({ message, request }: Sent): MessageKind {
        const asked = (request ?? message) as Request;
        if (elections.has(asked.type)) return 'election';
        return bringsSomething(asked) ? 'replication' : 'heartbeat';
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
          const told = message as Request;
          const votes = (told['accepted'] ?? told['values'] ?? ('v' in told ? [told] : [])) as readonly {
            slot: number;
            n?: Plain;
            v: Plain;
          }[];
          return votes.map(({ slot, n, v }) => ({ at: slot, stamp: n ?? null, command: v }));
        },
        attemptIn: ({ message, request }) =>
          request === undefined && (message as Request).type === 'prepare' ? ((message as Request)['n'] as Plain) : undefined,
      };

      type Told = Sent & {
        readonly is: MessageKind;
        readonly carried: readonly Carried[];
        readonly attempt: string | undefined;
      };

      function told(events: readonly LabEvent[], log: ReplicatedLog): readonly Told[] {
        return events.flatMap((event) => {
          if (event.kind !== 'sent') return [];
          const attempt = log.attemptIn(event);
          return [
            {
              ...event,
              is: log.kindOf(event),
              carried: log.entriesIn(event),
              attempt: attempt === undefined ? undefined : canonical([event.from, attempt]),
            },
          ];
        });
      }

      /** Text of a value, its fields in the order of their names. */
      const canonical = (value: unknown): string =>
        JSON.stringify(value, (_key, field: unknown) => {
          if (typeof field !== 'object' || field === null || Array.isArray(field)) return field;
          const sorted: Record<string, unknown> = {};
          for (const name of Object.keys(field).sort()) sorted[name] = (field as Readonly<Record<string, unknown>>)[name];
          return sorted;
        });

      const count = <T>(items: Iterable<T>, of: (item: T) => number | boolean): number =>
        [...items].reduce((sum, item) => sum + Number(of(item)), 0);

      /** The three parts of a trace that count, cut where it says so. */
      function cut({ events }: RunTrace) {
        const first = events.findIndex(({ kind }) => kind === 'asked');
        const deaf = events.findIndex(({ kind }) => kind === 'deafened');
        const crash = events.findIndex(({ kind }) => kind === 'crashed');
        const known = new Set(events.slice(0, crash).flatMap((event) => (event.kind === 'asked' ? [event.entry] : [])));
        const served = events.findIndex(
          (event, i) => i > crash && event.kind === 'answered' && event.ok && !known.has(event.entry),
        );
        return { steady: events.slice(first, deaf), before: events.slice(0, crash), change: events.slice(crash, served + 1) };
      }

      /** Entries by number, of those events in which they were asked for and committed. */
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
        const { steady, before, change } = cut(trace);
        const lasting = told(steady, log);
        const done = [...committed(steady).values()];
        const commands = count(done, (entry) => entry.commands);
        const counted = told(change, log).filter(({ is }) => is !== 'heartbeat');
        const stamps = told(before, log)
          .flatMap(({ carried }) => carried)
          .filter(({ stamp }) => stamp !== null);
        const old = new Map<string, string[]>();
        for (const { at, command, stamp } of stamps)
          old.set(canonical([at, command]), [...(old.get(canonical([at, command])) ?? []), canonical(stamp)]);
        const anew = counted
          .flatMap(({ carried }) => carried)
          .filter(
            ({ at, command, stamp }) =>
              stamp !== null && old.get(canonical([at, command]))?.includes(canonical(stamp)) === false,
          );
        return {
          steady: {
            messagesPerCommand: count(lasting, ({ is }) => is === 'replication') / commands,
            bytesPerCommand: count(lasting, ({ is, bytes }) => (is === 'replication' ? bytes : 0)) / commands,
            heartbeatsPerCommand: count(lasting, ({ is }) => is === 'heartbeat') / commands,
            roundTripsToCommit: count(done, ({ ms }) => ms) / (done.length * trace.roundTripMs),
          },
          change: {
            uncommitted: count(before, ({ kind }) => kind === 'asked') - committed(before).size,
            messages: counted.length,
            entriesCarried: count(counted, ({ carried }) => carried.length),
            entriesInElections: count(counted, ({ is, carried }) => (is === 'election' ? carried.length : 0)),
            entriesRestamped: new Set(anew.map(({ at }) => at)).size,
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
        const both = { raft: summary(pairs.map(([one]) => one)), 'multi-paxos': summary(pairs.map(([, other]) => other)) };
        return { stacks: both, claims: claims(both) };
      }

      function summary(traces: readonly RunTrace[]): StackReport {
        const measured = traces.map(measure);
        const steady = steadyMetrics.map((name): [MetricName, Figure] => [
          `steady.${name}`,
          middle(measured.map((one) => one.steady[name])),
        ]);
        const change = changeMetrics.map((name): [MetricName, Figure] => [
          `change.${name}`,
          name === 'msToNewCommit'
            ? mean(measured.map((one) => one.change[name]))
            : middle(measured.map((one) => one.change[name])),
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

      function ends(samples: readonly number[]): readonly [number, number] {
        const sorted = [...samples].sort((a, b) => a - b);
        return [sorted.at(0) ?? NaN, sorted.at(-1) ?? NaN];
      }

      function mean(samples: readonly number[]): Figure {
        return {
          samples,
          by: 'mean',
          value: samples.reduce((sum, sample) => sum + sample / samples.length, 0),
          spread: ends(samples),
        };
      }

      function middle(samples: readonly number[]): Figure {
        const sorted = [...samples].sort((a, b) => a - b);
        const half = sorted.length / 2;
        const value =
          sorted.length % 2 === 1
            ? sorted.at(Math.floor(half))
            : ((sorted.at(half - 1) ?? NaN) + (sorted.at(half) ?? NaN)) / 2;
        return { samples, by: 'median', value: value ?? NaN, spread: ends(samples) };
      }

      function claims({ raft: one, 'multi-paxos': other }: Report['stacks']): readonly Claim[] {
        const found: Claim[] = [];
        for (const metric of Object.keys(one.metrics) as MetricName[]) {
          const signs = one.metrics[metric].samples.map((sample, i) =>
            Math.sign(sample - (other.metrics[metric].samples[i] ?? NaN)),
          );
          const always = (sign: number): boolean => signs.every((some) => some === sign);
          const raftIs = always(-1) ? 'less' : always(1) ? 'more' : always(0) ? 'same' : 'mixed';
          // What depends on the run is worth saying only where nothing else is said of its stretch.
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
  - release: 0.1.0+3955a851
    text: |
      import { changeMetrics, steadyMetrics, type Carried, type Claim, type ComparisonOptions, type Figure, type Lab, type LabEvent, type Measures, type MessageKind, type MetricName, type Plain, type ReplicatedLog, type Report, type RunRequest, type RunTrace, type Sent, type Stack, type StackReport } from '#harness';

      // First tells every message apart, then counts in lists. Medians of costs with their spread, means of times; runs of both
      // stacks side by side, seed by seed; a claim for each thing of which one has less or more, and no other.

      interface Request {
        readonly type: string;
        readonly [field: string]: unknown;
      }

      /** Types that say by themselves what they are for. */
      const elections = new Set(['RequestVote', 'prepare']);
      const carriers = new Set(['InstallSnapshot', 'accept', 'catchUp']);

      /** The others bring something, or they don't. */
      const bringsSomething = (request: Request): boolean => carriers.has(request.type) || (Array.isArray(request['entries']) && request['entries'].length > 0) || (request.type === 'decide' && 'slot' in request);

      function kindOf({ message, request }: Sent): MessageKind {
        const asked = (request ?? message) as Request;
        if (elections.has(asked.type)) return 'election';
        return bringsSomething(asked) ? 'replication' : 'heartbeat';
      }

      export const raft: ReplicatedLog = {
        kindOf,
        entriesIn: ({ message, request }) => {
          const { type, entries, prevLogIndex } = message as Request;
          if (request !== undefined || type !== 'AppendEntries') return [];
          const carried: Carried[] = [];
          for (const { term, command } of entries as readonly { term: number; command: Plain }[]) carried.push({ at: (prevLogIndex as number) + carried.length + 1, stamp: term, command });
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
          const told = message as Request;
          const votes = (told['accepted'] ?? told['values'] ?? ('v' in told ? [told] : [])) as readonly { slot: number; n?: Plain; v: Plain }[];
          return votes.map(({ slot, n, v }) => ({ at: slot, stamp: n ?? null, command: v }));
        },
        attemptIn: ({ message, request }) => (request === undefined && (message as Request).type === 'prepare' ? ((message as Request)['n'] as Plain) : undefined),
      };

      type Told = Sent & { readonly is: MessageKind; readonly carried: readonly Carried[]; readonly attempt: string | undefined };

      function told(events: readonly LabEvent[], log: ReplicatedLog): readonly Told[] {
        return events.flatMap((event) => {
          if (event.kind !== 'sent') return [];
          const attempt = log.attemptIn(event);
          return [{ ...event, is: log.kindOf(event), carried: log.entriesIn(event), attempt: attempt === undefined ? undefined : canonical([event.from, attempt]) }];
        });
      }

      /** Text of a value, its fields in the order of their names. */
      const canonical = (value: unknown): string =>
        JSON.stringify(value, (_key, field: unknown) => {
          if (typeof field !== 'object' || field === null || Array.isArray(field)) return field;
          const sorted: Record<string, unknown> = {};
          for (const name of Object.keys(field).sort()) sorted[name] = (field as Readonly<Record<string, unknown>>)[name];
          return sorted;
        });

      const count = <T>(items: Iterable<T>, of: (item: T) => number | boolean): number => [...items].reduce((sum, item) => sum + Number(of(item)), 0);

      /** The three parts of a trace that count, cut where it says so. */
      function cut({ events }: RunTrace) {
        const first = events.findIndex(({ kind }) => kind === 'asked');
        const deaf = events.findIndex(({ kind }) => kind === 'deafened');
        const crash = events.findIndex(({ kind }) => kind === 'crashed');
        const known = new Set(events.slice(0, crash).flatMap((event) => (event.kind === 'asked' ? [event.entry] : [])));
        const served = events.findIndex((event, i) => i > crash && event.kind === 'answered' && event.ok && !known.has(event.entry));
        return { steady: events.slice(first, deaf), before: events.slice(0, crash), change: events.slice(crash, served + 1) };
      }

      /** Entries by number, of those events in which they were asked for and committed. */
      function committed(events: readonly LabEvent[]): ReadonlyMap<number, { readonly commands: number; readonly ms: number }> {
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
        const { steady, before, change } = cut(trace);
        const lasting = told(steady, log);
        const done = [...committed(steady).values()];
        const commands = count(done, (entry) => entry.commands);
        const counted = told(change, log).filter(({ is }) => is !== 'heartbeat');
        const stamps = told(before, log).flatMap(({ carried }) => carried).filter(({ stamp }) => stamp !== null);
        const old = new Map<string, string[]>();
        for (const { at, command, stamp } of stamps) old.set(canonical([at, command]), [...(old.get(canonical([at, command])) ?? []), canonical(stamp)]);
        const anew = counted.flatMap(({ carried }) => carried).filter(({ at, command, stamp }) => stamp !== null && old.get(canonical([at, command]))?.includes(canonical(stamp)) === false);
        return {
          steady: {
            messagesPerCommand: count(lasting, ({ is }) => is === 'replication') / commands,
            bytesPerCommand: count(lasting, ({ is, bytes }) => (is === 'replication' ? bytes : 0)) / commands,
            heartbeatsPerCommand: count(lasting, ({ is }) => is === 'heartbeat') / commands,
            roundTripsToCommit: count(done, ({ ms }) => ms) / (done.length * trace.roundTripMs),
          },
          change: {
            uncommitted: count(before, ({ kind }) => kind === 'asked') - committed(before).size,
            messages: counted.length,
            entriesCarried: count(counted, ({ carried }) => carried.length),
            entriesInElections: count(counted, ({ is, carried }) => (is === 'election' ? carried.length : 0)),
            entriesRestamped: new Set(anew.map(({ at }) => at)).size,
            electionsTried: new Set(counted.flatMap(({ attempt }) => attempt ?? [])).size,
            msToNewCommit: (change.at(-1)?.at ?? NaN) - (change.at(0)?.at ?? NaN),
          },
        };
      }

      export async function runComparison({ seeds, ...conditions }: ComparisonOptions, lab: Lab): Promise<Report> {
        const request = (stack: Stack, seed: number): RunRequest => ({ ...conditions, stack, seed, tuning: { delayMs: 6 } });
        const pairs: (readonly [RunTrace, RunTrace])[] = [];
        for (const seed of seeds) pairs.push(await Promise.all([lab.run(request('raft', seed)), lab.run(request('multi-paxos', seed))]));
        const both = { raft: summary(pairs.map(([one]) => one)), 'multi-paxos': summary(pairs.map(([, other]) => other)) };
        return { stacks: both, claims: claims(both) };
      }

      function summary(traces: readonly RunTrace[]): StackReport {
        const measured = traces.map(measure);
        const steady = steadyMetrics.map((name): [MetricName, Figure] => [`steady.${name}`, middle(measured.map((one) => one.steady[name]))]);
        const change = changeMetrics.map((name): [MetricName, Figure] => [`change.${name}`, name === 'msToNewCommit' ? mean(measured.map((one) => one.change[name])) : middle(measured.map((one) => one.change[name]))]);
        const all = traces.flatMap(({ events }) => events);
        const distinct = (names: readonly string[]): number => new Set(names).size;
        return {
          runs: traces.map(({ spec }) => spec),
          metrics: Object.fromEntries([...steady, ...change]) as StackReport['metrics'],
          proxies: {
            messageTypes: distinct(all.flatMap((event) => (event.kind === 'sent' && event.request === undefined ? [(event.message as Request).type] : []))),
            durableFields: distinct(traces.flatMap(({ durableFields }) => durableFields)),
            handlers: distinct(all.flatMap((event) => (event.kind === 'handled' ? [canonical([event.what, event.name])] : []))),
          },
        };
      }

      function ends(samples: readonly number[]): readonly [number, number] {
        const sorted = [...samples].sort((a, b) => a - b);
        return [sorted.at(0) ?? NaN, sorted.at(-1) ?? NaN];
      }

      function mean(samples: readonly number[]): Figure {
        return { samples, by: 'mean', value: samples.reduce((sum, sample) => sum + sample / samples.length, 0), spread: ends(samples) };
      }

      function middle(samples: readonly number[]): Figure {
        const sorted = [...samples].sort((a, b) => a - b);
        const half = sorted.length / 2;
        const value = sorted.length % 2 === 1 ? sorted.at(Math.floor(half)) : ((sorted.at(half - 1) ?? NaN) + (sorted.at(half) ?? NaN)) / 2;
        return { samples, by: 'median', value: value ?? NaN, spread: ends(samples) };
      }

      function claims({ raft: one, 'multi-paxos': other }: Report['stacks']): readonly Claim[] {
        const found: Claim[] = [];
        for (const metric of Object.keys(one.metrics) as MetricName[]) {
          const signs = one.metrics[metric].samples.map((sample, i) => Math.sign(sample - (other.metrics[metric].samples[i] ?? NaN)));
          const always = (sign: number): boolean => signs.every((some) => some === sign);
          const raftIs = always(-1) ? 'less' : always(1) ? 'more' : always(0) ? 'same' : 'mixed';
          // What depends on the run is worth saying only where nothing else is said of its stretch.
          if (raftIs === 'less' || raftIs === 'more' || metric === 'steady.roundTripsToCommit' || metric === 'change.msToNewCommit') found.push({ metric, raftIs, text: `${metric} of Raft is ${raftIs}, over ${signs.length} seeds`, isProxy: false });
        }
        return found;
      }
solutions/task-15-raft-vs-multi-paxos/accepted/one-pass.ts:
  - release: 0.1.0+de4fee02
    textDigest: b15243031318caff61db7d50d613616b304285b7
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Carried,
        Claim,
        ComparisonOptions,
        Figure,
        Lab,
        LabEvent,
        Measures,
        MessageKind,
        MetricName,
        Plain,
        ReplicatedLog,
        Report,
        RunSpec,
        RunTrace,
        Sent,
        Stack,
        StackReport,
        Tuning,
      } from '#harness';
      import { metricNames } from '#harness';

      // Reads each trace once, from its first event to its last. Four commands make an entry, in both stacks; medians.

      interface Note {
        readonly type?: string;
        readonly term?: number;
        readonly preVote?: boolean;
        readonly prevLogIndex?: number;
        readonly entries?: readonly { readonly term: number; readonly command: Plain }[];
        readonly n?: Plain;
        readonly slot?: number;
        readonly v?: Plain;
        readonly accepted?: readonly { readonly slot: number; readonly n: Plain; readonly v: Plain }[];
        readonly values?: readonly { readonly slot: number; readonly v: Plain }[];
      }

      const noteOf = (value: unknown): Note => (typeof value === 'object' && value !== null ? value : {});

      export const raft: ReplicatedLog = {
        kindOf(sent: Sent): MessageKind {
          const { type, entries = [] } = noteOf(sent.request ?? sent.message);
          switch (type) {
            case 'RequestVote':
              return 'election';
            case 'AppendEntries':
              return entries.length > 0 ? 'replication' : 'heartbeat';
            default:
              return 'replication';
          }
        },
        entriesIn(sent: Sent): readonly Carried[] {
          if (sent.request) return [];
          const { entries = [], prevLogIndex = 0 } = noteOf(sent.message);
          let at = prevLogIndex;
          return entries.map(({ term, command }) => ({ at: ++at, stamp: term, command }));
        },
        attemptIn(sent: Sent): Plain | undefined {
          const note = noteOf(sent.message);
          return note.type === 'RequestVote' && !note.preVote ? note.term : undefined;
        },
      };

      export const multiPaxos: ReplicatedLog = {
        kindOf(sent: Sent): MessageKind {
          const note = noteOf(sent.request ?? sent.message);
          switch (note.type) {
            case 'prepare':
              return 'election';
            case 'heartbeat':
              return 'heartbeat';
            case 'decide':
              return note.slot === undefined ? 'heartbeat' : 'replication';
            default:
              return 'replication';
          }
        },
        entriesIn(sent: Sent): readonly Carried[] {
          const { type, n = null, slot, v = null, accepted = [], values = [] } = noteOf(sent.message);
          if (sent.request)
            return [
              ...accepted.map((one) => ({ at: one.slot, stamp: one.n, command: one.v })),
              ...values.map((one) => ({ at: one.slot, stamp: null, command: one.v })),
            ];
          return slot !== undefined && (type === 'accept' || type === 'decide') ? [{ at: slot, stamp: n, command: v }] : [];
        },
        attemptIn(sent: Sent): Plain | undefined {
          const { type, n } = noteOf(sent.message);
          return type === 'prepare' ? n : undefined;
        },
      };

      /** The text of plain data, whatever the order of its fields. */
      function text(value: Plain): string {
        if (typeof value !== 'object' || value === null) return JSON.stringify(value);
        if (Array.isArray(value)) return `[${(value as readonly Plain[]).map(text).join()}]`;
        const fields = Object.entries(value as Readonly<Record<string, Plain>>).map(
          ([name, field]) => `${name}=${text(field)}`,
        );
        return `{${fields.sort().join()}}`;
      }

      /** Counts as it goes. */
      class Meter {
        readonly #log: ReplicatedLog;
        readonly #roundTripMs: number;
        #phase: 'before' | 'steady' | 'deaf' | 'change' | 'over' = 'before';
        readonly #asked = new Map<
          number,
          { readonly at: number; readonly commands: number; readonly isNew: boolean; isDone: boolean }
        >();
        readonly #stamps = new Map<string, Set<string>>();
        readonly #restamped = new Set<number>();
        readonly #attempts = new Set<string>();
        #steady = { messages: 0, bytes: 0, heartbeats: 0, commands: 0, entries: 0, ms: 0 };
        #change = { uncommitted: 0, messages: 0, carried: 0, inElections: 0, from: 0, to: 0 };

        constructor({ spec, roundTripMs }: RunTrace) {
          this.#log = spec.stack === 'raft' ? raft : multiPaxos;
          this.#roundTripMs = roundTripMs;
        }

        take(event: LabEvent): void {
          switch (event.kind) {
            case 'asked':
              if (this.#phase === 'before') this.#phase = 'steady';
              this.#asked.set(event.entry, {
                at: event.at,
                commands: event.commands,
                isNew: this.#phase === 'change',
                isDone: false,
              });
              return;
            case 'deafened':
              this.#phase = 'deaf';
              return;
            case 'crashed':
              this.#phase = 'change';
              this.#change = {
                ...this.#change,
                from: event.at,
                uncommitted: [...this.#asked.values()].filter(({ isDone }) => !isDone).length,
              };
              return;
            case 'answered':
              if (event.ok) this.#commit(event.entry, event.at);
              return;
            case 'sent':
              return this.#send(event);
            default:
              return;
          }
        }

        #commit(entry: number, at: number): void {
          const asked = this.#asked.get(entry);
          if (!asked) return;
          asked.isDone = true;
          if (this.#phase === 'steady') {
            this.#steady.commands += asked.commands;
            this.#steady.entries++;
            this.#steady.ms += at - asked.at;
          }
          if (this.#phase === 'change' && asked.isNew) {
            this.#phase = 'over';
            this.#change.to = at;
          }
        }

        #send(sent: Sent): void {
          const kind = this.#log.kindOf(sent);
          const entries = this.#log.entriesIn(sent);
          if (this.#phase === 'steady' && kind === 'replication') {
            this.#steady.messages++;
            this.#steady.bytes += sent.bytes;
          }
          if (this.#phase === 'steady' && kind === 'heartbeat') this.#steady.heartbeats++;
          if (this.#phase === 'change' && kind !== 'heartbeat') {
            this.#change.messages++;
            this.#change.carried += entries.length;
            if (kind === 'election') this.#change.inElections += entries.length;
            const attempt = this.#log.attemptIn(sent);
            if (attempt !== undefined) this.#attempts.add(`${sent.from}: ${text(attempt)}`);
          }
          for (const entry of entries) this.#stamp(entry);
        }

        #stamp({ at, stamp, command }: Carried): void {
          if (stamp === null || this.#phase === 'over') return;
          const key = `${at} ${text(command)}`;
          const stamps = this.#stamps.get(key);
          if (this.#phase !== 'change') this.#stamps.set(key, (stamps ?? new Set()).add(text(stamp)));
          else if (stamps && !stamps.has(text(stamp))) this.#restamped.add(at);
        }

        read(): Measures {
          const { messages, bytes, heartbeats, commands, entries, ms } = this.#steady;
          return {
            steady: {
              messagesPerCommand: messages / commands,
              bytesPerCommand: bytes / commands,
              heartbeatsPerCommand: heartbeats / commands,
              roundTripsToCommit: ms / entries / this.#roundTripMs,
            },
            change: {
              uncommitted: this.#change.uncommitted,
              messages: this.#change.messages,
              entriesCarried: this.#change.carried,
              entriesInElections: this.#change.inElections,
              entriesRestamped: this.#restamped.size,
              electionsTried: this.#attempts.size,
              msToNewCommit: this.#change.to - this.#change.from,
            },
          };
        }
      }

      export function measure(trace: RunTrace): Measures {
        const meter = new Meter(trace);
        for (const event of trace.events) meter.take(event);
        return meter.read();
      }

      const tuning: Partial<Tuning> = { batch: 4 };

      export async function runComparison({ n, workload, faults, seeds }: ComparisonOptions, lab: Lab): Promise<Report> {
        const runs = (stack: Stack): Promise<RunTrace[]> =>
          Promise.all(seeds.map((seed) => lab.run({ stack, n, workload, faults, tuning, seed })));
        const [ofRaft, ofPaxos] = await Promise.all([runs('raft'), runs('multi-paxos')]);
        const both = { raft: stackReport(ofRaft), 'multi-paxos': stackReport(ofPaxos) };
        return { stacks: both, claims: claimsOf(both) };
      }

      function stackReport(traces: readonly RunTrace[]): StackReport {
        const runs: RunSpec[] = [];
        const samples = new Map<MetricName, number[]>(metricNames.map((name) => [name, []]));
        const types = new Set<unknown>();
        const handlers = new Set<string>();
        for (const trace of traces) {
          runs.push(trace.spec);
          const { steady, change } = measure(trace);
          for (const [name, value] of [...named('steady', steady), ...named('change', change)])
            samples.get(name as MetricName)?.push(value);
          for (const event of trace.events) {
            if (event.kind === 'sent' && !event.request) types.add(noteOf(event.message).type);
            if (event.kind === 'handled') handlers.add(`${event.what}/${event.name}`);
          }
        }
        const metrics = Object.fromEntries([...samples].map(([name, values]) => [name, median(values)])) as Record<
          MetricName,
          Figure
        >;
        return {
          runs,
          metrics,
          proxies: { messageTypes: types.size, durableFields: traces[0]?.durableFields.length ?? 0, handlers: handlers.size },
        };
      }

      const named = (stretch: string, values: object): [string, number][] =>
        Object.entries(values).map(([name, value]) => [`${stretch}.${name}`, value as number]);

      function median(samples: readonly number[]): Figure {
        const sorted = [...samples].sort((a, b) => a - b);
        const upper = sorted[Math.floor(sorted.length / 2)] ?? NaN;
        const lower = sorted[Math.ceil(sorted.length / 2) - 1] ?? NaN;
        return { samples, by: 'median', value: (lower + upper) / 2 };
      }

      function claimsOf({ raft: one, 'multi-paxos': other }: Report['stacks']): readonly Claim[] {
        return metricNames.map((metric) => {
          const pairs = one.metrics[metric].samples.map(
            (sample, i) => [sample, other.metrics[metric].samples[i] ?? NaN] as const,
          );
          const isAll = (holds: (a: number, b: number) => boolean): boolean => pairs.every(([a, b]) => holds(a, b));
          const raftIs = isAll((a, b) => a === b)
            ? 'same'
            : isAll((a, b) => a < b)
              ? 'less'
              : isAll((a, b) => a > b)
                ? 'more'
                : 'mixed';
          return { metric, raftIs, text: `In ${pairs.length} pairs of runs, Raft is ${raftIs}.`, isProxy: false };
        });
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Carried, Claim, ComparisonOptions, Figure, Lab, LabEvent, Measures, MessageKind, MetricName, Plain, ReplicatedLog, Report, RunSpec, RunTrace, Sent, Stack, StackReport, Tuning } from '#harness';
      import { metricNames } from '#harness';

      // Reads each trace once, from its first event to its last. Four commands make an entry, in both stacks; medians.

      interface Note {
        readonly type?: string;
        readonly term?: number;
        readonly preVote?: boolean;
        readonly prevLogIndex?: number;
        readonly entries?: readonly { readonly term: number; readonly command: Plain }[];
        readonly n?: Plain;
        readonly slot?: number;
        readonly v?: Plain;
        readonly accepted?: readonly { readonly slot: number; readonly n: Plain; readonly v: Plain }[];
        readonly values?: readonly { readonly slot: number; readonly v: Plain }[];
      }

      const noteOf = (value: unknown): Note => (typeof value === 'object' && value !== null ? value : {});

      export const raft: ReplicatedLog = {
        kindOf(sent: Sent): MessageKind {
          const { type, entries = [] } = noteOf(sent.request ?? sent.message);
          switch (type) {
            case 'RequestVote':
              return 'election';
            case 'AppendEntries':
              return entries.length > 0 ? 'replication' : 'heartbeat';
            default:
              return 'replication';
          }
        },
        entriesIn(sent: Sent): readonly Carried[] {
          if (sent.request) return [];
          const { entries = [], prevLogIndex = 0 } = noteOf(sent.message);
          let at = prevLogIndex;
          return entries.map(({ term, command }) => ({ at: ++at, stamp: term, command }));
        },
        attemptIn(sent: Sent): Plain | undefined {
          const note = noteOf(sent.message);
          return note.type === 'RequestVote' && !note.preVote ? note.term : undefined;
        },
      };

      export const multiPaxos: ReplicatedLog = {
        kindOf(sent: Sent): MessageKind {
          const note = noteOf(sent.request ?? sent.message);
          switch (note.type) {
            case 'prepare':
              return 'election';
            case 'heartbeat':
              return 'heartbeat';
            case 'decide':
              return note.slot === undefined ? 'heartbeat' : 'replication';
            default:
              return 'replication';
          }
        },
        entriesIn(sent: Sent): readonly Carried[] {
          const { type, n = null, slot, v = null, accepted = [], values = [] } = noteOf(sent.message);
          if (sent.request) return [...accepted.map((one) => ({ at: one.slot, stamp: one.n, command: one.v })), ...values.map((one) => ({ at: one.slot, stamp: null, command: one.v }))];
          return slot !== undefined && (type === 'accept' || type === 'decide') ? [{ at: slot, stamp: n, command: v }] : [];
        },
        attemptIn(sent: Sent): Plain | undefined {
          const { type, n } = noteOf(sent.message);
          return type === 'prepare' ? n : undefined;
        },
      };

      /** The text of plain data, whatever the order of its fields. */
      function text(value: Plain): string {
        if (typeof value !== 'object' || value === null) return JSON.stringify(value);
        if (Array.isArray(value)) return `[${(value as readonly Plain[]).map(text).join()}]`;
        const fields = Object.entries(value as Readonly<Record<string, Plain>>).map(([name, field]) => `${name}=${text(field)}`);
        return `{${fields.sort().join()}}`;
      }

      /** Counts as it goes. */
      class Meter {
        readonly #log: ReplicatedLog;
        readonly #roundTripMs: number;
        #phase: 'before' | 'steady' | 'deaf' | 'change' | 'over' = 'before';
        readonly #asked = new Map<number, { readonly at: number; readonly commands: number; readonly isNew: boolean; isDone: boolean }>();
        readonly #stamps = new Map<string, Set<string>>();
        readonly #restamped = new Set<number>();
        readonly #attempts = new Set<string>();
        #steady = { messages: 0, bytes: 0, heartbeats: 0, commands: 0, entries: 0, ms: 0 };
        #change = { uncommitted: 0, messages: 0, carried: 0, inElections: 0, from: 0, to: 0 };

        constructor({ spec, roundTripMs }: RunTrace) {
          this.#log = spec.stack === 'raft' ? raft : multiPaxos;
          this.#roundTripMs = roundTripMs;
        }

        take(event: LabEvent): void {
          switch (event.kind) {
            case 'asked':
              if (this.#phase === 'before') this.#phase = 'steady';
              this.#asked.set(event.entry, { at: event.at, commands: event.commands, isNew: this.#phase === 'change', isDone: false });
              return;
            case 'deafened':
              this.#phase = 'deaf';
              return;
            case 'crashed':
              this.#phase = 'change';
              this.#change = { ...this.#change, from: event.at, uncommitted: [...this.#asked.values()].filter(({ isDone }) => !isDone).length };
              return;
            case 'answered':
              if (event.ok) this.#commit(event.entry, event.at);
              return;
            case 'sent':
              return this.#send(event);
            default:
              return;
          }
        }

        #commit(entry: number, at: number): void {
          const asked = this.#asked.get(entry);
          if (!asked) return;
          asked.isDone = true;
          if (this.#phase === 'steady') {
            this.#steady.commands += asked.commands;
            this.#steady.entries++;
            this.#steady.ms += at - asked.at;
          }
          if (this.#phase === 'change' && asked.isNew) {
            this.#phase = 'over';
            this.#change.to = at;
          }
        }

        #send(sent: Sent): void {
          const kind = this.#log.kindOf(sent);
          const entries = this.#log.entriesIn(sent);
          if (this.#phase === 'steady' && kind === 'replication') {
            this.#steady.messages++;
            this.#steady.bytes += sent.bytes;
          }
          if (this.#phase === 'steady' && kind === 'heartbeat') this.#steady.heartbeats++;
          if (this.#phase === 'change' && kind !== 'heartbeat') {
            this.#change.messages++;
            this.#change.carried += entries.length;
            if (kind === 'election') this.#change.inElections += entries.length;
            const attempt = this.#log.attemptIn(sent);
            if (attempt !== undefined) this.#attempts.add(`${sent.from}: ${text(attempt)}`);
          }
          for (const entry of entries) this.#stamp(entry);
        }

        #stamp({ at, stamp, command }: Carried): void {
          if (stamp === null || this.#phase === 'over') return;
          const key = `${at} ${text(command)}`;
          const stamps = this.#stamps.get(key);
          if (this.#phase !== 'change') this.#stamps.set(key, (stamps ?? new Set()).add(text(stamp)));
          else if (stamps && !stamps.has(text(stamp))) this.#restamped.add(at);
        }

        read(): Measures {
          const { messages, bytes, heartbeats, commands, entries, ms } = this.#steady;
          return {
            steady: { messagesPerCommand: messages / commands, bytesPerCommand: bytes / commands, heartbeatsPerCommand: heartbeats / commands, roundTripsToCommit: ms / entries / this.#roundTripMs },
            change: {
              uncommitted: this.#change.uncommitted,
              messages: this.#change.messages,
              entriesCarried: this.#change.carried,
              entriesInElections: this.#change.inElections,
              entriesRestamped: this.#restamped.size,
              electionsTried: this.#attempts.size,
              msToNewCommit: this.#change.to - this.#change.from,
            },
          };
        }
      }

      export function measure(trace: RunTrace): Measures {
        const meter = new Meter(trace);
        for (const event of trace.events) meter.take(event);
        return meter.read();
      }

      const tuning: Partial<Tuning> = { batch: 4 };

      export async function runComparison({ n, workload, faults, seeds }: ComparisonOptions, lab: Lab): Promise<Report> {
        const runs = (stack: Stack): Promise<RunTrace[]> => Promise.all(seeds.map((seed) => lab.run({ stack, n, workload, faults, tuning, seed })));
        const [ofRaft, ofPaxos] = await Promise.all([runs('raft'), runs('multi-paxos')]);
        const both = { raft: stackReport(ofRaft), 'multi-paxos': stackReport(ofPaxos) };
        return { stacks: both, claims: claimsOf(both) };
      }

      function stackReport(traces: readonly RunTrace[]): StackReport {
        const runs: RunSpec[] = [];
        const samples = new Map<MetricName, number[]>(metricNames.map((name) => [name, []]));
        const types = new Set<unknown>();
        const handlers = new Set<string>();
        for (const trace of traces) {
          runs.push(trace.spec);
          const { steady, change } = measure(trace);
          for (const [name, value] of [...named('steady', steady), ...named('change', change)]) samples.get(name as MetricName)?.push(value);
          for (const event of trace.events) {
            if (event.kind === 'sent' && !event.request) types.add(noteOf(event.message).type);
            if (event.kind === 'handled') handlers.add(`${event.what}/${event.name}`);
          }
        }
        const metrics = Object.fromEntries([...samples].map(([name, values]) => [name, median(values)])) as Record<MetricName, Figure>;
        return { runs, metrics, proxies: { messageTypes: types.size, durableFields: traces[0]?.durableFields.length ?? 0, handlers: handlers.size } };
      }

      const named = (stretch: string, values: object): [string, number][] => Object.entries(values).map(([name, value]) => [`${stretch}.${name}`, value as number]);

      function median(samples: readonly number[]): Figure {
        const sorted = [...samples].sort((a, b) => a - b);
        const upper = sorted[Math.floor(sorted.length / 2)] ?? NaN;
        const lower = sorted[Math.ceil(sorted.length / 2) - 1] ?? NaN;
        return { samples, by: 'median', value: (lower + upper) / 2 };
      }

      function claimsOf({ raft: one, 'multi-paxos': other }: Report['stacks']): readonly Claim[] {
        return metricNames.map((metric) => {
          const pairs = one.metrics[metric].samples.map((sample, i) => [sample, other.metrics[metric].samples[i] ?? NaN] as const);
          const isAll = (holds: (a: number, b: number) => boolean): boolean => pairs.every(([a, b]) => holds(a, b));
          const raftIs = isAll((a, b) => a === b) ? 'same' : isAll((a, b) => a < b) ? 'less' : isAll((a, b) => a > b) ? 'more' : 'mixed';
          return { metric, raftIs, text: `In ${pairs.length} pairs of runs, Raft is ${raftIs}.`, isProxy: false };
        });
      }
solutions/task-15-raft-vs-multi-paxos/accepted/slow-disks.ts:
  - release: 0.1.0+de4fee02
    textDigest: b63b92ea691deee579cf96cc985aa78e5652fe7c
  - release: 0.1.0+ea5a8d83
    text: |
      import type {
        Carried,
        Claim,
        ComparisonOptions,
        Figure,
        Lab,
        LabEvent,
        Measures,
        MessageKind,
        MetricName,
        Plain,
        ReplicatedLog,
        Report,
        RunTrace,
        Sent,
        Stack,
        StackReport,
      } from '#harness';

      // Patient servers with slow disks, one run after the other, two seeds more than were asked for. Claims two things only.

      type Data = Readonly<Record<string, Plain>>;
      interface Entry {
        readonly slot: number;
        readonly n?: Plain;
        readonly v: Plain;
      }

      const data = (value: unknown): Data => value as Data;
      const list = (value: Plain | undefined): readonly Plain[] => (Array.isArray(value) ? (value as readonly Plain[]) : []);

      /** What kind of thing a request is, by its type; where that doesn't tell, by whether it brings something. */
      function logWith(
        kinds: Readonly<Record<string, MessageKind | ((request: Data) => boolean)>>,
        entriesIn: ReplicatedLog['entriesIn'],
        attemptIn: (request: Data) => Plain | undefined,
      ): ReplicatedLog {
        return {
          kindOf: ({ message, request }: Sent) => {
            const asked = data(request ?? message);
            const kind = kinds[asked['type'] as string] ?? 'replication';
            return typeof kind === 'string' ? kind : kind(asked) ? 'replication' : 'heartbeat';
          },
          // The newest first: no order is asked for.
          entriesIn: (sent) => entriesIn(sent).toReversed(),
          attemptIn: ({ message, request }: Sent) => (request ? undefined : attemptIn(data(message))),
        };
      }

      export const raft = logWith(
        { RequestVote: 'election', AppendEntries: ({ entries }) => list(entries).length > 0 },
        ({ message, request }) =>
          request
            ? []
            : list(data(message)['entries']).map((entry, i): Carried => ({
                at: Number(data(message)['prevLogIndex']) + i + 1,
                stamp: data(entry)['term'] ?? null,
                command: data(entry)['command'] ?? null,
              })),
        ({ type, term, preVote }) => (type === 'RequestVote' && preVote !== true ? term : undefined),
      );

      export const multiPaxos = logWith(
        { prepare: 'election', heartbeat: 'heartbeat', decide: ({ slot }) => slot !== undefined },
        ({ message, request }) => {
          const { type, accepted, values } = data(message);
          const entries = request
            ? [...list(accepted), ...list(values)]
            : type === 'accept' || type === 'decide'
              ? [message]
              : [];
          return (entries as readonly Entry[])
            .filter(({ slot }) => typeof slot === 'number')
            .map(({ slot, n = null, v }): Carried => ({ at: slot, stamp: n, command: v }));
        },
        ({ type, n }) => (type === 'prepare' ? n : undefined),
      );

      /** A message with what is to be known of it. */
      interface Message extends Sent {
        readonly of: MessageKind;
        readonly entries: readonly Carried[];
      }

      function messagesIn(events: readonly LabEvent[], log: ReplicatedLog): readonly Message[] {
        const messages: Message[] = [];
        for (const event of events)
          if (event.kind === 'sent') messages.push({ ...event, of: log.kindOf(event), entries: log.entriesIn(event) });
        return messages;
      }

      /** When each entry was asked for, and when its client heard that it is committed. */
      function entriesOf(events: readonly LabEvent[]): ReadonlyMap<number, { readonly askedAt: number; okAt?: number }> {
        const entries = new Map<number, { askedAt: number; okAt?: number }>();
        for (const event of events) {
          if (event.kind === 'asked') entries.set(event.entry, { askedAt: event.at });
          const entry = event.kind === 'answered' && event.ok ? entries.get(event.entry) : undefined;
          if (entry) entry.okAt = event.at;
        }
        return entries;
      }

      const average = (numbers: readonly number[]): number => total(numbers) / numbers.length;
      const total = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);
      const stable = (value: Plain): string =>
        Array.isArray(value)
          ? `[${list(value).map(stable).join()}]`
          : typeof value === 'object' && value !== null
            ? `{${Object.keys(value)
                .sort()
                .map((key) => `${key}:${stable(data(value)[key] ?? null)}`)
                .join()}}`
            : JSON.stringify(value);

      export function measure({ events, spec, roundTripMs }: RunTrace): Measures {
        const log = spec.stack === 'raft' ? raft : multiPaxos;
        const place = (kind: LabEvent['kind']): number => events.findIndex((event) => event.kind === kind);
        const crash = place('crashed');

        const steady = messagesIn(events.slice(place('asked'), place('deafened')), log);
        const done = [...entriesOf(events.slice(0, place('deafened'))).values()].flatMap(({ okAt, ...entry }) =>
          okAt === undefined ? [] : [{ ...entry, ms: okAt - entry.askedAt }],
        );
        const commands = done.length * spec.tuning.batch;
        const brought = steady.filter(({ of }) => of === 'replication');

        const old = entriesOf(events.slice(0, crash));
        // Entries are numbered from 1, in the order of asking.
        const askedPlaces = events.flatMap(({ kind }, i) => (kind === 'asked' ? [i] : []));
        const end = events.findIndex(
          (event) => event.kind === 'answered' && event.ok && (askedPlaces[event.entry - 1] ?? 0) > crash,
        );
        const change = messagesIn(events.slice(crash, end), log).filter(({ of }) => of !== 'heartbeat');
        return {
          steady: {
            messagesPerCommand: brought.length / commands,
            bytesPerCommand: total(brought.map(({ bytes }) => bytes)) / commands,
            heartbeatsPerCommand:
              (steady.length - brought.length - steady.filter(({ of }) => of === 'election').length) / commands,
            roundTripsToCommit: average(done.map(({ ms }) => ms)) / roundTripMs,
          },
          change: {
            uncommitted: [...old.values()].filter(({ okAt }) => okAt === undefined).length,
            messages: change.length,
            entriesCarried: total(change.map(({ entries }) => entries.length)),
            entriesInElections: total(change.filter(({ of }) => of === 'election').map(({ entries }) => entries.length)),
            entriesRestamped: restampedIn(change, messagesIn(events.slice(0, crash), log)),
            electionsTried: new Set(
              change
                .map((sent) => [sent.from, log.attemptIn(sent)] as const)
                .flatMap(([from, attempt]) => (attempt === undefined ? [] : [from + stable(attempt)])),
            ).size,
            msToNewCommit: (events[end]?.at ?? 0) - (events[crash]?.at ?? 0),
          },
        };
      }

      function restampedIn(change: readonly Message[], before: readonly Message[]): number {
        const known = before
          .flatMap(({ entries }) => entries)
          .filter(({ stamp }) => stamp !== null)
          .map(({ at, command, stamp }) => ({ entry: `${at} ${stable(command)}`, stamp: stable(stamp) }));
        const places = new Set<number>();
        for (const { at, command, stamp } of change.flatMap(({ entries }) => entries)) {
          const earlier = known.filter(({ entry }) => entry === `${at} ${stable(command)}`);
          if (stamp !== null && earlier.length > 0 && earlier.every((one) => one.stamp !== stable(stamp))) places.add(at);
        }
        return places.size;
      }

      export async function runComparison(options: ComparisonOptions, lab: Lab): Promise<Report> {
        const { seeds, ...rest } = options;
        const highest = Math.max(...seeds);
        const same = { ...rest, tuning: { patience: 1.5, writeMs: 8 } };
        const traces: Record<Stack, RunTrace[]> = { raft: [], 'multi-paxos': [] };
        for (const seed of [...seeds, highest + 1, highest + 2]) {
          traces['multi-paxos'].push(await lab.run({ ...same, seed, stack: 'multi-paxos' }));
          traces.raft.push(await lab.run({ ...same, seed, stack: 'raft' }));
        }
        const report = { raft: reportOn(traces.raft), 'multi-paxos': reportOn(traces['multi-paxos']) };
        return {
          stacks: report,
          claims: [
            claim('steady.roundTripsToCommit', report),
            claim('change.entriesRestamped', report),
            { ...claim('proxies.durableFields', report), isProxy: true },
          ],
        };
      }

      function reportOn(traces: readonly RunTrace[]): StackReport {
        const figures: Partial<Record<MetricName, Figure>> = {};
        const measured = traces.map((trace) => measure(trace));
        for (const stretch of ['steady', 'change'] as const) {
          for (const name of Object.keys(measured[0]?.[stretch] ?? {})) {
            const samples = measured.map((one) => (one[stretch] as Readonly<Record<string, number>>)[name] ?? NaN);
            figures[`${stretch}.${name}` as MetricName] = {
              samples,
              by: 'mean',
              value: average(samples),
              spread: [samples.reduce((a, b) => Math.min(a, b)), samples.reduce((a, b) => Math.max(a, b))],
            };
          }
        }
        const events = traces.flatMap((trace) => trace.events);
        const requests = events.flatMap((event) =>
          event.kind === 'sent' && event.request === undefined ? [data(event.message)['type']] : [],
        );
        const handled = events.flatMap((event) => (event.kind === 'handled' ? [`${event.what}:${event.name}`] : []));
        return {
          runs: traces.map(({ spec }) => spec),
          metrics: figures as StackReport['metrics'],
          proxies: {
            messageTypes: new Set(requests).size,
            durableFields: traces[0]?.durableFields.length ?? 0,
            handlers: new Set(handled).size,
          },
        };
      }

      function claim(
        metric: MetricName | 'proxies.durableFields',
        { raft: one, 'multi-paxos': other }: Report['stacks'],
      ): Claim {
        const samples = ({ metrics, proxies }: StackReport): readonly number[] =>
          metric === 'proxies.durableFields' ? [proxies.durableFields] : metrics[metric].samples;
        const signs = new Set(samples(one).map((sample, i) => Math.sign(sample - (samples(other)[i] ?? NaN))));
        const [sign] = signs;
        const raftIs = signs.size > 1 ? 'mixed' : sign === 0 ? 'same' : sign === 1 ? 'more' : 'less';
        return { metric, raftIs, text: `Raft’s ${metric}: ${raftIs}`, isProxy: false };
      }
  - release: 0.1.0+8649c812
    text: |
      import type { Carried, Claim, ComparisonOptions, Figure, Lab, LabEvent, Measures, MessageKind, MetricName, Plain, ReplicatedLog, Report, RunTrace, Sent, Stack, StackReport } from '#harness';

      // Patient servers with slow disks, one run after the other, two seeds more than were asked for. Claims two things only.

      type Data = Readonly<Record<string, Plain>>;
      interface Entry {
        readonly slot: number;
        readonly n?: Plain;
        readonly v: Plain;
      }

      const data = (value: unknown): Data => value as Data;
      const list = (value: Plain | undefined): readonly Plain[] => (Array.isArray(value) ? (value as readonly Plain[]) : []);

      /** What kind of thing a request is, by its type; where that doesn't tell, by whether it brings something. */
      function logWith(kinds: Readonly<Record<string, MessageKind | ((request: Data) => boolean)>>, entriesIn: ReplicatedLog['entriesIn'], attemptIn: (request: Data) => Plain | undefined): ReplicatedLog {
        return {
          kindOf: ({ message, request }: Sent) => {
            const asked = data(request ?? message);
            const kind = kinds[asked['type'] as string] ?? 'replication';
            return typeof kind === 'string' ? kind : kind(asked) ? 'replication' : 'heartbeat';
          },
          // The newest first: no order is asked for.
          entriesIn: (sent) => entriesIn(sent).toReversed(),
          attemptIn: ({ message, request }: Sent) => (request ? undefined : attemptIn(data(message))),
        };
      }

      export const raft = logWith(
        { RequestVote: 'election', AppendEntries: ({ entries }) => list(entries).length > 0 },
        ({ message, request }) => (request ? [] : list(data(message)['entries']).map((entry, i): Carried => ({ at: Number(data(message)['prevLogIndex']) + i + 1, stamp: data(entry)['term'] ?? null, command: data(entry)['command'] ?? null }))),
        ({ type, term, preVote }) => (type === 'RequestVote' && preVote !== true ? term : undefined),
      );

      export const multiPaxos = logWith(
        { prepare: 'election', heartbeat: 'heartbeat', decide: ({ slot }) => slot !== undefined },
        ({ message, request }) => {
          const { type, accepted, values } = data(message);
          const entries = request ? [...list(accepted), ...list(values)] : type === 'accept' || type === 'decide' ? [message] : [];
          return (entries as readonly Entry[]).filter(({ slot }) => typeof slot === 'number').map(({ slot, n = null, v }): Carried => ({ at: slot, stamp: n, command: v }));
        },
        ({ type, n }) => (type === 'prepare' ? n : undefined),
      );

      /** A message with what is to be known of it. */
      interface Message extends Sent {
        readonly of: MessageKind;
        readonly entries: readonly Carried[];
      }

      function messagesIn(events: readonly LabEvent[], log: ReplicatedLog): readonly Message[] {
        const messages: Message[] = [];
        for (const event of events) if (event.kind === 'sent') messages.push({ ...event, of: log.kindOf(event), entries: log.entriesIn(event) });
        return messages;
      }

      /** When each entry was asked for, and when its client heard that it is committed. */
      function entriesOf(events: readonly LabEvent[]): ReadonlyMap<number, { readonly askedAt: number; okAt?: number }> {
        const entries = new Map<number, { askedAt: number; okAt?: number }>();
        for (const event of events) {
          if (event.kind === 'asked') entries.set(event.entry, { askedAt: event.at });
          const entry = event.kind === 'answered' && event.ok ? entries.get(event.entry) : undefined;
          if (entry) entry.okAt = event.at;
        }
        return entries;
      }

      const average = (numbers: readonly number[]): number => total(numbers) / numbers.length;
      const total = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);
      const stable = (value: Plain): string => (Array.isArray(value) ? `[${list(value).map(stable).join()}]` : typeof value === 'object' && value !== null ? `{${Object.keys(value).sort().map((key) => `${key}:${stable(data(value)[key] ?? null)}`).join()}}` : JSON.stringify(value));

      export function measure({ events, spec, roundTripMs }: RunTrace): Measures {
        const log = spec.stack === 'raft' ? raft : multiPaxos;
        const place = (kind: LabEvent['kind']): number => events.findIndex((event) => event.kind === kind);
        const crash = place('crashed');

        const steady = messagesIn(events.slice(place('asked'), place('deafened')), log);
        const done = [...entriesOf(events.slice(0, place('deafened'))).values()].flatMap(({ okAt, ...entry }) => (okAt === undefined ? [] : [{ ...entry, ms: okAt - entry.askedAt }]));
        const commands = done.length * spec.tuning.batch;
        const brought = steady.filter(({ of }) => of === 'replication');

        const old = entriesOf(events.slice(0, crash));
        // Entries are numbered from 1, in the order of asking.
        const askedPlaces = events.flatMap(({ kind }, i) => (kind === 'asked' ? [i] : []));
        const end = events.findIndex((event) => event.kind === 'answered' && event.ok && (askedPlaces[event.entry - 1] ?? 0) > crash);
        const change = messagesIn(events.slice(crash, end), log).filter(({ of }) => of !== 'heartbeat');
        return {
          steady: {
            messagesPerCommand: brought.length / commands,
            bytesPerCommand: total(brought.map(({ bytes }) => bytes)) / commands,
            heartbeatsPerCommand: (steady.length - brought.length - steady.filter(({ of }) => of === 'election').length) / commands,
            roundTripsToCommit: average(done.map(({ ms }) => ms)) / roundTripMs,
          },
          change: {
            uncommitted: [...old.values()].filter(({ okAt }) => okAt === undefined).length,
            messages: change.length,
            entriesCarried: total(change.map(({ entries }) => entries.length)),
            entriesInElections: total(change.filter(({ of }) => of === 'election').map(({ entries }) => entries.length)),
            entriesRestamped: restampedIn(change, messagesIn(events.slice(0, crash), log)),
            electionsTried: new Set(change.map((sent) => [sent.from, log.attemptIn(sent)] as const).flatMap(([from, attempt]) => (attempt === undefined ? [] : [from + stable(attempt)]))).size,
            msToNewCommit: (events[end]?.at ?? 0) - (events[crash]?.at ?? 0),
          },
        };
      }

      function restampedIn(change: readonly Message[], before: readonly Message[]): number {
        const known = before.flatMap(({ entries }) => entries).filter(({ stamp }) => stamp !== null).map(({ at, command, stamp }) => ({ entry: `${at} ${stable(command)}`, stamp: stable(stamp) }));
        const places = new Set<number>();
        for (const { at, command, stamp } of change.flatMap(({ entries }) => entries)) {
          const earlier = known.filter(({ entry }) => entry === `${at} ${stable(command)}`);
          if (stamp !== null && earlier.length > 0 && earlier.every((one) => one.stamp !== stable(stamp))) places.add(at);
        }
        return places.size;
      }

      export async function runComparison(options: ComparisonOptions, lab: Lab): Promise<Report> {
        const { seeds, ...rest } = options;
        const highest = Math.max(...seeds);
        const same = { ...rest, tuning: { patience: 1.5, writeMs: 8 } };
        const traces: Record<Stack, RunTrace[]> = { raft: [], 'multi-paxos': [] };
        for (const seed of [...seeds, highest + 1, highest + 2]) {
          traces['multi-paxos'].push(await lab.run({ ...same, seed, stack: 'multi-paxos' }));
          traces.raft.push(await lab.run({ ...same, seed, stack: 'raft' }));
        }
        const report = { raft: reportOn(traces.raft), 'multi-paxos': reportOn(traces['multi-paxos']) };
        return { stacks: report, claims: [claim('steady.roundTripsToCommit', report), claim('change.entriesRestamped', report), { ...claim('proxies.durableFields', report), isProxy: true }] };
      }

      function reportOn(traces: readonly RunTrace[]): StackReport {
        const figures: Partial<Record<MetricName, Figure>> = {};
        const measured = traces.map((trace) => measure(trace));
        for (const stretch of ['steady', 'change'] as const) {
          for (const name of Object.keys(measured[0]?.[stretch] ?? {})) {
            const samples = measured.map((one) => (one[stretch] as Readonly<Record<string, number>>)[name] ?? NaN);
            figures[`${stretch}.${name}` as MetricName] = { samples, by: 'mean', value: average(samples), spread: [samples.reduce((a, b) => Math.min(a, b)), samples.reduce((a, b) => Math.max(a, b))] };
          }
        }
        const events = traces.flatMap((trace) => trace.events);
        const requests = events.flatMap((event) => (event.kind === 'sent' && event.request === undefined ? [data(event.message)['type']] : []));
        const handled = events.flatMap((event) => (event.kind === 'handled' ? [`${event.what}:${event.name}`] : []));
        return {
          runs: traces.map(({ spec }) => spec),
          metrics: figures as StackReport['metrics'],
          proxies: { messageTypes: new Set(requests).size, durableFields: traces[0]?.durableFields.length ?? 0, handlers: new Set(handled).size },
        };
      }

      function claim(metric: MetricName | 'proxies.durableFields', { raft: one, 'multi-paxos': other }: Report['stacks']): Claim {
        const samples = ({ metrics, proxies }: StackReport): readonly number[] => (metric === 'proxies.durableFields' ? [proxies.durableFields] : metrics[metric].samples);
        const signs = new Set(samples(one).map((sample, i) => Math.sign(sample - (samples(other)[i] ?? NaN))));
        const [sign] = signs;
        const raftIs = signs.size > 1 ? 'mixed' : sign === 0 ? 'same' : sign === 1 ? 'more' : 'less';
        return { metric, raftIs, text: `Raft’s ${metric}: ${raftIs}`, isProxy: false };
      }
  - release: 0.1.0+3955a851
    text: |
      import type { Carried, Claim, ComparisonOptions, Figure, Lab, LabEvent, Measures, MessageKind, MetricName, Plain, ReplicatedLog, Report, RunTrace, Sent, Stack, StackReport } from '#harness';

      // Patient servers with slow disks, one run after the other, two seeds more than were asked for. Claims two things only.

      type Data = Readonly<Record<string, Plain>>;
      interface Entry {
        readonly slot: number;
        readonly n?: Plain;
        readonly v: Plain;
      }

      const data = (value: unknown): Data => value as Data;
      const list = (value: Plain | undefined): readonly Plain[] => (Array.isArray(value) ? (value as readonly Plain[]) : []);

      /** What kind of thing a request is, by its type; where that doesn't tell, by whether it brings something. */
      function logWith(kinds: Readonly<Record<string, MessageKind | ((request: Data) => boolean)>>, entriesIn: ReplicatedLog['entriesIn'], attemptIn: (request: Data) => Plain | undefined): ReplicatedLog {
        return {
          kindOf: ({ message, request }: Sent) => {
            const asked = data(request ?? message);
            const kind = kinds[asked['type'] as string] ?? 'replication';
            return typeof kind === 'string' ? kind : kind(asked) ? 'replication' : 'heartbeat';
          },
          entriesIn,
          attemptIn: ({ message, request }: Sent) => (request ? undefined : attemptIn(data(message))),
        };
      }

      export const raft = logWith(
        { RequestVote: 'election', AppendEntries: ({ entries }) => list(entries).length > 0 },
        ({ message, request }) => (request ? [] : list(data(message)['entries']).map((entry, i): Carried => ({ at: Number(data(message)['prevLogIndex']) + i + 1, stamp: data(entry)['term'] ?? null, command: data(entry)['command'] ?? null }))),
        ({ type, term, preVote }) => (type === 'RequestVote' && preVote !== true ? term : undefined),
      );

      export const multiPaxos = logWith(
        { prepare: 'election', heartbeat: 'heartbeat', decide: ({ slot }) => slot !== undefined },
        ({ message, request }) => {
          const { type, accepted, values } = data(message);
          const entries = request ? [...list(accepted), ...list(values)] : type === 'accept' || type === 'decide' ? [message] : [];
          return (entries as readonly Entry[]).filter(({ slot }) => typeof slot === 'number').map(({ slot, n = null, v }): Carried => ({ at: slot, stamp: n, command: v }));
        },
        ({ type, n }) => (type === 'prepare' ? n : undefined),
      );

      /** A message with what is to be known of it. */
      interface Message extends Sent {
        readonly of: MessageKind;
        readonly entries: readonly Carried[];
      }

      function messagesIn(events: readonly LabEvent[], log: ReplicatedLog): readonly Message[] {
        const messages: Message[] = [];
        for (const event of events) if (event.kind === 'sent') messages.push({ ...event, of: log.kindOf(event), entries: log.entriesIn(event) });
        return messages;
      }

      /** When each entry was asked for, and when its client heard that it is committed. */
      function entriesOf(events: readonly LabEvent[]): ReadonlyMap<number, { readonly commands: number; readonly askedAt: number; okAt?: number }> {
        const entries = new Map<number, { commands: number; askedAt: number; okAt?: number }>();
        for (const event of events) {
          if (event.kind === 'asked') entries.set(event.entry, { commands: event.commands, askedAt: event.at });
          const entry = event.kind === 'answered' && event.ok ? entries.get(event.entry) : undefined;
          if (entry) entry.okAt = event.at;
        }
        return entries;
      }

      const average = (numbers: readonly number[]): number => total(numbers) / numbers.length;
      const total = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);
      const stable = (value: Plain): string => (Array.isArray(value) ? `[${list(value).map(stable).join()}]` : typeof value === 'object' && value !== null ? `{${Object.keys(value).sort().map((key) => `${key}:${stable(data(value)[key] ?? null)}`).join()}}` : JSON.stringify(value));

      export function measure({ events, spec, roundTripMs }: RunTrace): Measures {
        const log = spec.stack === 'raft' ? raft : multiPaxos;
        const place = (kind: LabEvent['kind']): number => events.findIndex((event) => event.kind === kind);
        const crash = place('crashed');

        const steady = messagesIn(events.slice(place('asked'), place('deafened')), log);
        const done = [...entriesOf(events.slice(0, place('deafened'))).values()].flatMap(({ okAt, ...entry }) => (okAt === undefined ? [] : [{ ...entry, ms: okAt - entry.askedAt }]));
        const commands = total(done.map((entry) => entry.commands));
        const brought = steady.filter(({ of }) => of === 'replication');

        const old = entriesOf(events.slice(0, crash));
        const end = events.findIndex((event) => event.kind === 'answered' && event.ok && !old.has(event.entry));
        const change = messagesIn(events.slice(crash, end), log).filter(({ of }) => of !== 'heartbeat');
        return {
          steady: {
            messagesPerCommand: brought.length / commands,
            bytesPerCommand: total(brought.map(({ bytes }) => bytes)) / commands,
            heartbeatsPerCommand: (steady.length - brought.length - steady.filter(({ of }) => of === 'election').length) / commands,
            roundTripsToCommit: average(done.map(({ ms }) => ms)) / roundTripMs,
          },
          change: {
            uncommitted: [...old.values()].filter(({ okAt }) => okAt === undefined).length,
            messages: change.length,
            entriesCarried: total(change.map(({ entries }) => entries.length)),
            entriesInElections: total(change.filter(({ of }) => of === 'election').map(({ entries }) => entries.length)),
            entriesRestamped: restampedIn(change, messagesIn(events.slice(0, crash), log)),
            electionsTried: new Set(change.map((sent) => [sent.from, log.attemptIn(sent)] as const).flatMap(([from, attempt]) => (attempt === undefined ? [] : [from + stable(attempt)]))).size,
            msToNewCommit: (events[end]?.at ?? 0) - (events[crash]?.at ?? 0),
          },
        };
      }

      function restampedIn(change: readonly Message[], before: readonly Message[]): number {
        const known = before.flatMap(({ entries }) => entries).filter(({ stamp }) => stamp !== null).map(({ at, command, stamp }) => ({ entry: `${at} ${stable(command)}`, stamp: stable(stamp) }));
        const places = new Set<number>();
        for (const { at, command, stamp } of change.flatMap(({ entries }) => entries)) {
          const earlier = known.filter(({ entry }) => entry === `${at} ${stable(command)}`);
          if (stamp !== null && earlier.length > 0 && earlier.every((one) => one.stamp !== stable(stamp))) places.add(at);
        }
        return places.size;
      }

      export async function runComparison(options: ComparisonOptions, lab: Lab): Promise<Report> {
        const { seeds, ...rest } = options;
        const highest = Math.max(...seeds);
        const same = { ...rest, tuning: { patience: 1.5, writeMs: 8 } };
        const traces: Record<Stack, RunTrace[]> = { raft: [], 'multi-paxos': [] };
        for (const seed of [...seeds, highest + 1, highest + 2]) {
          traces['multi-paxos'].push(await lab.run({ ...same, seed, stack: 'multi-paxos' }));
          traces.raft.push(await lab.run({ ...same, seed, stack: 'raft' }));
        }
        const report = { raft: reportOn(traces.raft), 'multi-paxos': reportOn(traces['multi-paxos']) };
        return { stacks: report, claims: [claim('steady.roundTripsToCommit', report), claim('change.entriesRestamped', report), { ...claim('proxies.durableFields', report), isProxy: true }] };
      }

      function reportOn(traces: readonly RunTrace[]): StackReport {
        const figures: Partial<Record<MetricName, Figure>> = {};
        const measured = traces.map((trace) => measure(trace));
        for (const stretch of ['steady', 'change'] as const) {
          for (const name of Object.keys(measured[0]?.[stretch] ?? {})) {
            const samples = measured.map((one) => (one[stretch] as Readonly<Record<string, number>>)[name] ?? NaN);
            figures[`${stretch}.${name}` as MetricName] = { samples, by: 'mean', value: average(samples), spread: [samples.reduce((a, b) => Math.min(a, b)), samples.reduce((a, b) => Math.max(a, b))] };
          }
        }
        const events = traces.flatMap((trace) => trace.events);
        const requests = events.flatMap((event) => (event.kind === 'sent' && event.request === undefined ? [data(event.message)['type']] : []));
        const handled = events.flatMap((event) => (event.kind === 'handled' ? [`${event.what}:${event.name}`] : []));
        return {
          runs: traces.map(({ spec }) => spec),
          metrics: figures as StackReport['metrics'],
          proxies: { messageTypes: new Set(requests).size, durableFields: traces[0]?.durableFields.length ?? 0, handlers: new Set(handled).size },
        };
      }

      function claim(metric: MetricName | 'proxies.durableFields', { raft: one, 'multi-paxos': other }: Report['stacks']): Claim {
        const samples = ({ metrics, proxies }: StackReport): readonly number[] => (metric === 'proxies.durableFields' ? [proxies.durableFields] : metrics[metric].samples);
        const signs = new Set(samples(one).map((sample, i) => Math.sign(sample - (samples(other)[i] ?? NaN))));
        const [sign] = signs;
        const raftIs = signs.size > 1 ? 'mixed' : sign === 0 ? 'same' : sign === 1 ? 'more' : 'less';
        return { metric, raftIs, text: `Raft’s ${metric}: ${raftIs}`, isProxy: false };
      }
solutions/task-15-raft-vs-multi-paxos/accepted/without-helpers.ts:
  - release: 1.1.0
    textDigest: d4d9b1a5b70d1e195925a1679f3cef9a57a346c5
solutions/task-15-raft-vs-multi-paxos/comparison.ts:
  - release: 1.1.0
    textDigest: f29b78ef2428e04329a815f4b6c68388247732f2
  - release: 0.1.0+8bdb4d0c
    text: |
      // Reference solution for task 15: Raft versus Multi-Paxos.
      //
      // Two adapters translate each stack's messages into a common form, so that the same code measures both. Every number is
      // counted in a trace, never taken from a formula. A claim says 'less', 'more' or 'same' only if that is true for every
      // seed. Otherwise it says 'mixed'.
      //
      // Lesson steps: 1 kindOf; 2 entriesIn, attemptIn; 3 measure, measureSteadyPhase; 4 measureLeaderChange;
      // 5 runComparison, reportOf; 6 proxiesOf, claimOf.

      import {
        metricNames,
        stacks,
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
        type ProxyMetric,
        type Relation,
        type ReplicatedLog,
        type Report,
        type RunTrace,
        type Sent,
        type Stack,
        type StackReport,
      } from '#harness';

      /** An object whose fields are not typed, such as a message in a trace. */
      type Fields = Readonly<Record<string, unknown>>;

      /** Returns the request that a reply belongs to, or else the message itself. A reply has the kind of its request. */
      const requestIn = ({ message, request }: Sent): Fields => (request ?? message) as Fields;

      interface RaftEntry {
        readonly term: number;
        readonly command: Plain;
      }

      export const raft: ReplicatedLog = {
        kindOf(sent: Sent) {
          // A heartbeat has no type of its own: it is an AppendEntries without entries.
          const { type, entries } = requestIn(sent);
          if (type === 'RequestVote') return 'election';
          return type === 'AppendEntries' && (entries as readonly unknown[]).length === 0 ? 'heartbeat' : 'replication';
        },

        entriesIn({ message, request }: Sent): readonly Carried[] {
          const { type, entries, prevLogIndex } = message as Fields;
          // `request` is set only for a reply. Raft's replies have no `type`, so testing `request` is only a precaution.
          if (request || type !== 'AppendEntries') return [];
          const firstIndex = (prevLogIndex as number) + 1;
          return (entries as readonly RaftEntry[]).map(({ term, command }, i) => ({
            at: firstIndex + i,
            stamp: term,
            command,
          }));
        },

        attemptIn({ message, request }: Sent) {
          const { type, term, preVote } = message as Fields;
          // A reply (`request` is set) starts no election. Nor does a pre-vote, which only asks whether the sender could win.
          return !request && type === 'RequestVote' && preVote !== true ? (term as number) : undefined;
        },
      };

      /** An entry in a Multi-Paxos message. The entries in a `known` reply have no ballot. */
      interface SlotEntry {
        readonly slot: number;
        readonly n?: Plain;
        readonly v: Plain;
      }

      export const multiPaxos: ReplicatedLog = {
        kindOf(sent: Sent) {
          // A decide without a slot is a watermark, which carries no value.
          const { type, slot } = requestIn(sent);
          if (type === 'prepare') return 'election';
          return type === 'heartbeat' || (type === 'decide' && slot === undefined) ? 'heartbeat' : 'replication';
        },

        entriesIn({ message }: Sent): readonly Carried[] {
          return slotEntriesIn(message as Fields).map(({ slot, n, v }) => ({ at: slot, stamp: n ?? null, command: v }));
        },

        attemptIn({ message }: Sent) {
          const { type, n } = message as Fields;
          return type === 'prepare' ? (n as Plain) : undefined;
        },
      };

      /** Returns the entries in a Multi-Paxos message, in that protocol's own format. */
      function slotEntriesIn(message: Fields): readonly SlotEntry[] {
        const { type, slot, n, v, accepted, values } = message;
        if (type === 'promise') return accepted as readonly SlotEntry[];
        if (type === 'known') return values as readonly SlotEntry[];
        // A `decide` without a slot is a watermark, which carries no entry.
        if ((type === 'accept' || type === 'decide') && slot !== undefined) return [{ slot, n, v } as SlotEntry];
        return [];
      }

      const adapters: Readonly<Record<Stack, ReplicatedLog>> = { raft, 'multi-paxos': multiPaxos };

      export function measure(trace: RunTrace): Measures {
        const adapter = adapters[trace.spec.stack];
        return { steady: measureSteadyPhase(trace, adapter), change: measureLeaderChange(trace, adapter) };
      }

      /** Measures the events from the first `asked` to `deafened`. */
      function measureSteadyPhase(trace: RunTrace, adapter: ReplicatedLog): Measures['steady'] {
        // Select events by position, not by time, because several events can share a millisecond.
        const start = trace.events.findIndex(({ kind }) => kind === 'asked');
        const end = trace.events.findIndex(({ kind }) => kind === 'deafened');
        const phase = trace.events.slice(start, end);

        const committed = committedIn(phase);
        const commands = sum(committed.map((entry) => entry.commands));
        // Count heartbeats separately. Otherwise, an idle cluster would seem to have expensive commands.
        const replication = messagesOfKind('replication', phase, adapter);
        const heartbeats = messagesOfKind('heartbeat', phase, adapter);
        return {
          messagesPerCommand: replication.length / commands,
          bytesPerCommand: sum(replication.map(({ bytes }) => bytes)) / commands,
          heartbeatsPerCommand: heartbeats.length / commands,
          roundTripsToCommit: sum(committed.map((entry) => entry.tookMs / trace.roundTripMs)) / committed.length,
        };
      }

      /** Measures the events from `crashed` to the first commit of an entry that was submitted after the crash. */
      function measureLeaderChange(trace: RunTrace, adapter: ReplicatedLog): Measures['change'] {
        const crash = trace.events.findIndex(({ kind }) => kind === 'crashed');
        const beforeCrash = trace.events.slice(0, crash);
        const fromCrash = trace.events.slice(crash);
        // The phase doesn't end with the election, because the new leader may still have to finish old entries. Stopping
        // there would hide the accept requests that Multi-Paxos sends for them (Paxos Made Simple §3).
        const newEntries = new Set(askedIn(fromCrash).map(({ entry }) => entry));
        const end = fromCrash.findIndex((event) => event.kind === 'answered' && event.ok && newEntries.has(event.entry));
        const phase = fromCrash.slice(0, end + 1);

        const messages = sentIn(phase).filter((sent) => adapter.kindOf(sent) !== 'heartbeat');
        const carried = carriedBy(messages, adapter);
        return {
          uncommitted: askedIn(beforeCrash).length - committedIn(beforeCrash).length,
          messages: messages.length,
          entriesCarried: carried.length,
          entriesInElections: carriedBy(messagesOfKind('election', phase, adapter), adapter).length,
          entriesRestamped: countRestamped(carriedBy(sentIn(beforeCrash), adapter), carried),
          electionsTried: countElections(messages, adapter),
          msToNewCommit: (phase.at(-1)?.at ?? 0) - (phase[0]?.at ?? 0),
        };
      }

      const sentIn = (events: readonly LabEvent[]): readonly Sent[] => events.filter((event) => event.kind === 'sent');
      const askedIn = (events: readonly LabEvent[]) => events.filter((event) => event.kind === 'asked');
      const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

      /** Returns the messages of one kind that were sent in these events, including replies, repeats and lost messages. */
      function messagesOfKind(kind: MessageKind, events: readonly LabEvent[], adapter: ReplicatedLog): readonly Sent[] {
        return sentIn(events).filter((sent) => adapter.kindOf(sent) === kind);
      }

      /** Returns the entries in these messages. An entry appears once for each time it was sent. */
      function carriedBy(messages: readonly Sent[], adapter: ReplicatedLog): readonly Carried[] {
        return messages.flatMap((sent) => adapter.entriesIn(sent));
      }

      interface CommittedEntry {
        readonly commands: number;
        /** The time from `asked` to `answered`. */
        readonly tookMs: number;
      }

      /** Returns the entries that were both submitted and committed within these events. */
      function committedIn(events: readonly LabEvent[]): readonly CommittedEntry[] {
        const submissions = new Map(askedIn(events).map((asked) => [asked.entry, asked]));
        const committed: CommittedEntry[] = [];
        for (const event of events) {
          // A reply without `ok` doesn't confirm a commit.
          if (event.kind !== 'answered' || !event.ok) continue;
          const asked = submissions.get(event.entry);
          if (asked) committed.push({ commands: asked.commands, tookMs: event.at - asked.at });
        }
        return committed;
      }

      /** Counts the distinct pairs of a candidate and its term or ballot. Two candidates may try the same term. */
      function countElections(messages: readonly Sent[], adapter: ReplicatedLog): number {
        const attempts = new Set<string>();
        for (const sent of messages) {
          const attempt = adapter.attemptIn(sent);
          if (attempt !== undefined) attempts.add(canonicalJson([sent.from, attempt]));
        }
        return attempts.size;
      }

      /** Counts the positions at which `later` carries a command from `earlier` with a new stamp. Ignores null stamps. */
      function countRestamped(earlier: readonly Carried[], later: readonly Carried[]): number {
        const stampsByEntry = new Map<string, Set<string>>();
        for (const { at, stamp, command } of earlier) {
          if (stamp === null) continue;
          const key = canonicalJson([at, command]);
          const stamps = stampsByEntry.get(key) ?? new Set();
          stamps.add(canonicalJson(stamp));
          stampsByEntry.set(key, stamps);
        }

        const positions = new Set<number>();
        for (const { at, stamp, command } of later) {
          if (stamp === null) continue;
          const oldStamps = stampsByEntry.get(canonicalJson([at, command]));
          // A new command or a new no-op has no old stamps, so it is not re-stamped.
          if (oldStamps && !oldStamps.has(canonicalJson(stamp))) positions.add(at);
        }
        return positions.size;
      }

      /** Returns JSON with sorted keys, because equal ballots or commands may list their fields in a different order. */
      function canonicalJson(value: unknown): string {
        return JSON.stringify(value, (_key, field: unknown) => (isPlainObject(field) ? withSortedKeys(field) : field));
      }

      const withSortedKeys = (fields: Fields): Fields =>
        Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)));
      const isPlainObject = (value: unknown): value is Fields =>
        typeof value === 'object' && value !== null && !Array.isArray(value);

      export async function runComparison({ seeds, ...conditions }: ComparisonOptions, lab: Lab): Promise<Report> {
        const reports = {} as Record<Stack, StackReport>;
        for (const stack of stacks) {
          // Both stacks get the same conditions and seeds. Otherwise, the conditions could explain any difference.
          const traces = await Promise.all(seeds.map((seed) => lab.run({ ...conditions, stack, seed })));
          reports[stack] = reportOf(traces);
        }
        const names = [...metricNames, ...proxyNames.map((name) => `proxies.${name}` as const)];
        return { stacks: reports, claims: names.map((name) => claimOf(name, reports.raft, reports['multi-paxos'])) };
      }

      const proxyNames: readonly ProxyMetric[] = ['messageTypes', 'durableFields', 'handlers'];

      /** Summarises one stack's runs. The samples keep the order of `traces`, so that a claim can pair them by seed. */
      function reportOf(traces: readonly RunTrace[]): StackReport {
        const measuresPerRun = traces.map(measure);
        const metrics = {} as Record<MetricName, Figure>;
        for (const name of metricNames) {
          const samples = measuresPerRun.map((measures) => valueIn(measures, name));
          metrics[name] = figureOf(samples);
        }
        return { runs: traces.map(({ spec }) => spec), metrics, proxies: proxiesOf(traces) };
      }

      /** Looks up a metric by its full name, such as 'change.messages'. */
      function valueIn(measures: Measures, name: MetricName): number {
        const [phase, metric] = name.split('.') as [keyof Measures, string];
        return (measures[phase] as Readonly<Record<string, number>>)[metric] ?? NaN;
      }

      /** Summarises the samples by their mean, with the smallest and the largest sample as the spread. */
      function figureOf(samples: readonly number[]): Figure {
        return {
          samples,
          by: 'mean',
          value: sum(samples) / samples.length,
          spread: [Math.min(...samples), Math.max(...samples)],
        };
      }

      /** Counts over all runs together, because a single run may not use every message type or handler. */
      function proxiesOf(traces: readonly RunTrace[]): StackReport['proxies'] {
        const requestTypes = new Set<unknown>();
        const handlers = new Set<string>();
        for (const event of traces.flatMap((trace) => trace.events)) {
          if (event.kind === 'sent' && !event.request) requestTypes.add((event.message as Fields)['type']);
          if (event.kind === 'handled') handlers.add(`${event.what} ${event.name}`);
        }
        return {
          messageTypes: requestTypes.size,
          durableFields: traces[0]?.durableFields.length ?? 0,
          handlers: handlers.size,
        };
      }

      /** Compares the two stacks on one metric. A proxy has a single value per stack, which serves as its only sample. */
      function claimOf(metric: Claim['metric'], raftReport: StackReport, paxosReport: StackReport): Claim {
        const isProxy = metric.startsWith('proxies.');
        const samplesOf = ({ metrics, proxies }: StackReport): readonly number[] =>
          isProxy ? [proxies[metric.slice('proxies.'.length) as ProxyMetric]] : metrics[metric as MetricName].samples;
        const raftIs = relationOf(samplesOf(raftReport), samplesOf(paxosReport));
        return { metric, raftIs, text: `${metric}: ${sentences[raftIs]}`, isProxy };
      }

      const sentences: Readonly<Record<Relation, string>> = {
        less: 'Raft has less in every run.',
        more: 'Raft has more in every run.',
        same: 'the two have the same in every run.',
        // 'mixed' also covers a tie in some runs and a difference in the others.
        mixed: 'which of them has more depends on the run.',
      };

      /** Compares the samples seed by seed. Comparing the means would let one unusual run decide the claim. */
      function relationOf(raftSamples: readonly number[], paxosSamples: readonly number[]): Relation {
        const differences = raftSamples.map((sample, i) => sample - (paxosSamples[i] ?? NaN));
        if (differences.every((difference) => difference === 0)) return 'same';
        if (differences.every((difference) => difference < 0)) return 'less';
        if (differences.every((difference) => difference > 0)) return 'more';
        return 'mixed';
      }
  - release: 0.1.0+de4fee02
    text: |
      // Reference solution for task 15: Raft versus Multi-Paxos.
      //
      // Two adapters translate each stack's messages into a common form, so that the same code measures both. Every number is
      // counted in a trace, never taken from a formula. A claim says 'less', 'more' or 'same' only if that is true for every
      // seed. Otherwise it says 'mixed'.
      //
      // Lesson steps: 1 kindOf; 2 entriesIn, attemptIn; 3 measure, measureSteadyPhase; 4 measureLeaderChange;
      // 5 runComparison, reportOf; 6 proxiesOf, claimOf.

      import {
        metricNames,
        stacks,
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
        type ProxyMetric,
        type Relation,
        type ReplicatedLog,
        type Report,
        type RunTrace,
        type Sent,
        type Stack,
        type StackReport,
      } from '#harness';

      /** An object whose fields are not typed, such as a message in a trace. */
      type Fields = Readonly<Record<string, unknown>>;

      /** Returns the request that a reply belongs to, or else the message itself. A reply has the kind of its request. */
      const requestIn = ({ message, request }: Sent): Fields => (request ?? message) as Fields;

      interface RaftEntry {
        readonly term: number;
        readonly command: Plain;
      }

      /**
       * What Raft's messages are for, and what they carry: RequestVote, AppendEntries, InstallSnapshot, and the replies
       * to them. Raft Fig. 2, Fig. 13.
       */
      export const raft: ReplicatedLog = {
        /** A heartbeat has no type of its own. */
        kindOf(sent: Sent) {
          const { type, entries } = requestIn(sent);
          if (type === 'RequestVote') return 'election';
          return type === 'AppendEntries' && (entries as readonly unknown[]).length === 0 ? 'heartbeat' : 'replication';
        },

        /** The entries in this message, the first of them at prevLogIndex + 1. */
        entriesIn({ message, request }: Sent): readonly Carried[] {
          const { type, entries, prevLogIndex } = message as Fields;
          // `request` is set only for a reply. Raft's replies have no `type`, so testing `request` is only a precaution.
          if (request || type !== 'AppendEntries') return [];
          const firstIndex = (prevLogIndex as number) + 1;
          return (entries as readonly RaftEntry[]).map(({ term, command }, i) => ({
            at: firstIndex + i,
            stamp: term,
            command,
          }));
        },

        /** The term of a RequestVote, unless it is only a pre-vote (`preVote`). */
        attemptIn({ message, request }: Sent) {
          const { type, term, preVote } = message as Fields;
          // A reply (`request` is set) starts no election. Nor does a pre-vote, which only asks whether the sender could win.
          return !request && type === 'RequestVote' && preVote !== true ? (term as number) : undefined;
        },
      };

      /** An entry in a Multi-Paxos message. The entries in a `known` reply have no ballot. */
      interface SlotEntry {
        readonly slot: number;
        readonly n?: Plain;
        readonly v: Plain;
      }

      /**
       * The same for Multi-Paxos's messages: prepare, accept, decide, heartbeat, catchUp, and the replies to them
       * (promise, accepted, known, nack).
       */
      export const multiPaxos: ReplicatedLog = {
        /** A decide without a slot is a watermark: it brings no value. */
        kindOf(sent: Sent) {
          const { type, slot } = requestIn(sent);
          if (type === 'prepare') return 'election';
          return type === 'heartbeat' || (type === 'decide' && slot === undefined) ? 'heartbeat' : 'replication';
        },

        /** An accept has one, and so has a decide with a slot; a promise and a `known` may have any number. */
        entriesIn({ message }: Sent): readonly Carried[] {
          return slotEntriesIn(message as Fields).map(({ slot, n, v }) => ({ at: slot, stamp: n ?? null, command: v }));
        },

        /** The ballot of a prepare. */
        attemptIn({ message }: Sent) {
          const { type, n } = message as Fields;
          return type === 'prepare' ? (n as Plain) : undefined;
        },
      };

      /** Returns the entries in a Multi-Paxos message, in that protocol's own format. */
      function slotEntriesIn(message: Fields): readonly SlotEntry[] {
        const { type, slot, n, v, accepted, values } = message;
        if (type === 'promise') return accepted as readonly SlotEntry[];
        if (type === 'known') return values as readonly SlotEntry[];
        // A `decide` without a slot is a watermark, which carries no entry.
        if ((type === 'accept' || type === 'decide') && slot !== undefined) return [{ slot, n, v } as SlotEntry];
        return [];
      }

      const adapters: Readonly<Record<Stack, ReplicatedLog>> = { raft, 'multi-paxos': multiPaxos };

      /** The numbers of one run, as the contract defines them. A pure function. */
      export function measure(trace: RunTrace): Measures {
        const adapter = adapters[trace.spec.stack];
        return { steady: measureSteadyPhase(trace, adapter), change: measureLeaderChange(trace, adapter) };
      }

      /** Measures the events from the first `asked` to `deafened`. */
      function measureSteadyPhase(trace: RunTrace, adapter: ReplicatedLog): Measures['steady'] {
        // Select events by position, not by time, because several events can share a millisecond.
        const start = trace.events.findIndex(({ kind }) => kind === 'asked');
        const end = trace.events.findIndex(({ kind }) => kind === 'deafened');
        const phase = trace.events.slice(start, end);

        const committed = committedIn(phase);
        const commands = sum(committed.map((entry) => entry.commands));
        // Count heartbeats separately. Otherwise, an idle cluster would seem to have expensive commands.
        const replication = messagesOfKind('replication', phase, adapter);
        const heartbeats = messagesOfKind('heartbeat', phase, adapter);
        return {
          messagesPerCommand: replication.length / commands,
          bytesPerCommand: sum(replication.map(({ bytes }) => bytes)) / commands,
          heartbeatsPerCommand: heartbeats.length / commands,
          roundTripsToCommit: sum(committed.map((entry) => entry.tookMs / trace.roundTripMs)) / committed.length,
        };
      }

      /** Measures the events from `crashed` to the first commit of an entry that was submitted after the crash. */
      function measureLeaderChange(trace: RunTrace, adapter: ReplicatedLog): Measures['change'] {
        const crash = trace.events.findIndex(({ kind }) => kind === 'crashed');
        const beforeCrash = trace.events.slice(0, crash);
        const fromCrash = trace.events.slice(crash);
        // The phase doesn't end with the election, because the new leader may still have to finish old entries. Stopping
        // there would hide the accept requests that Multi-Paxos sends for them (Paxos Made Simple §3).
        const newEntries = new Set(askedIn(fromCrash).map(({ entry }) => entry));
        const end = fromCrash.findIndex((event) => event.kind === 'answered' && event.ok && newEntries.has(event.entry));
        const phase = fromCrash.slice(0, end + 1);

        const messages = sentIn(phase).filter((sent) => adapter.kindOf(sent) !== 'heartbeat');
        const carried = carriedBy(messages, adapter);
        return {
          uncommitted: askedIn(beforeCrash).length - committedIn(beforeCrash).length,
          messages: messages.length,
          entriesCarried: carried.length,
          entriesInElections: carriedBy(messagesOfKind('election', phase, adapter), adapter).length,
          entriesRestamped: countRestamped(carriedBy(sentIn(beforeCrash), adapter), carried),
          electionsTried: countElections(messages, adapter),
          msToNewCommit: (phase.at(-1)?.at ?? 0) - (phase[0]?.at ?? 0),
        };
      }

      const sentIn = (events: readonly LabEvent[]): readonly Sent[] => events.filter((event) => event.kind === 'sent');
      const askedIn = (events: readonly LabEvent[]) => events.filter((event) => event.kind === 'asked');
      const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

      /** Returns the messages of one kind that were sent in these events, including replies, repeats and lost messages. */
      function messagesOfKind(kind: MessageKind, events: readonly LabEvent[], adapter: ReplicatedLog): readonly Sent[] {
        return sentIn(events).filter((sent) => adapter.kindOf(sent) === kind);
      }

      /** Returns the entries in these messages. An entry appears once for each time it was sent. */
      function carriedBy(messages: readonly Sent[], adapter: ReplicatedLog): readonly Carried[] {
        return messages.flatMap((sent) => adapter.entriesIn(sent));
      }

      interface CommittedEntry {
        readonly commands: number;
        /** The time from `asked` to `answered`. */
        readonly tookMs: number;
      }

      /** Returns the entries that were both submitted and committed within these events. */
      function committedIn(events: readonly LabEvent[]): readonly CommittedEntry[] {
        const submissions = new Map(askedIn(events).map((asked) => [asked.entry, asked]));
        const committed: CommittedEntry[] = [];
        for (const event of events) {
          // A reply without `ok` doesn't confirm a commit.
          if (event.kind !== 'answered' || !event.ok) continue;
          const asked = submissions.get(event.entry);
          if (asked) committed.push({ commands: asked.commands, tookMs: event.at - asked.at });
        }
        return committed;
      }

      /** Counts the distinct pairs of a candidate and its term or ballot. Two candidates may try the same term. */
      function countElections(messages: readonly Sent[], adapter: ReplicatedLog): number {
        const attempts = new Set<string>();
        for (const sent of messages) {
          const attempt = adapter.attemptIn(sent);
          if (attempt !== undefined) attempts.add(canonicalJson([sent.from, attempt]));
        }
        return attempts.size;
      }

      /** Counts the positions at which `later` carries a command from `earlier` with a new stamp. Ignores null stamps. */
      function countRestamped(earlier: readonly Carried[], later: readonly Carried[]): number {
        const stampsByEntry = new Map<string, Set<string>>();
        for (const { at, stamp, command } of earlier) {
          if (stamp === null) continue;
          const key = canonicalJson([at, command]);
          const stamps = stampsByEntry.get(key) ?? new Set();
          stamps.add(canonicalJson(stamp));
          stampsByEntry.set(key, stamps);
        }

        const positions = new Set<number>();
        for (const { at, stamp, command } of later) {
          if (stamp === null) continue;
          const oldStamps = stampsByEntry.get(canonicalJson([at, command]));
          // A new command or a new no-op has no old stamps, so it is not re-stamped.
          if (oldStamps && !oldStamps.has(canonicalJson(stamp))) positions.add(at);
        }
        return positions.size;
      }

      /** Returns JSON with sorted keys, because equal ballots or commands may list their fields in a different order. */
      function canonicalJson(value: unknown): string {
        return JSON.stringify(value, (_key, field: unknown) => (isPlainObject(field) ? withSortedKeys(field) : field));
      }

      const withSortedKeys = (fields: Fields): Fields =>
        Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)));
      const isPlainObject = (value: unknown): value is Fields =>
        typeof value === 'object' && value !== null && !Array.isArray(value);

      /**
       * Runs both stacks under the same conditions, once for each seed, and reports the numbers of their traces, with
       * claims that follow from these numbers.
       */
      export async function runComparison({ seeds, ...conditions }: ComparisonOptions, lab: Lab): Promise<Report> {
        const reports = {} as Record<Stack, StackReport>;
        for (const stack of stacks) {
          // Both stacks get the same conditions and seeds. Otherwise, the conditions could explain any difference.
          const traces = await Promise.all(seeds.map((seed) => lab.run({ ...conditions, stack, seed })));
          reports[stack] = reportOf(traces);
        }
        const names = [...metricNames, ...proxyNames.map((name) => `proxies.${name}` as const)];
        return { stacks: reports, claims: names.map((name) => claimOf(name, reports.raft, reports['multi-paxos'])) };
      }

      const proxyNames: readonly ProxyMetric[] = ['messageTypes', 'durableFields', 'handlers'];

      /** Summarises one stack's runs. The samples keep the order of `traces`, so that a claim can pair them by seed. */
      function reportOf(traces: readonly RunTrace[]): StackReport {
        const measuresPerRun = traces.map(measure);
        const metrics = {} as Record<MetricName, Figure>;
        for (const name of metricNames) {
          const samples = measuresPerRun.map((measures) => valueIn(measures, name));
          metrics[name] = figureOf(samples);
        }
        return { runs: traces.map(({ spec }) => spec), metrics, proxies: proxiesOf(traces) };
      }

      /** Looks up a metric by its full name, such as 'change.messages'. */
      function valueIn(measures: Measures, name: MetricName): number {
        const [phase, metric] = name.split('.') as [keyof Measures, string];
        return (measures[phase] as Readonly<Record<string, number>>)[metric] ?? NaN;
      }

      /** Summarises the samples by their mean, with the smallest and the largest sample as the spread. */
      function figureOf(samples: readonly number[]): Figure {
        return {
          samples,
          by: 'mean',
          value: sum(samples) / samples.length,
          spread: [Math.min(...samples), Math.max(...samples)],
        };
      }

      /** Counts over all runs together, because a single run may not use every message type or handler. */
      function proxiesOf(traces: readonly RunTrace[]): StackReport['proxies'] {
        const requestTypes = new Set<unknown>();
        const handlers = new Set<string>();
        for (const event of traces.flatMap((trace) => trace.events)) {
          if (event.kind === 'sent' && !event.request) requestTypes.add((event.message as Fields)['type']);
          if (event.kind === 'handled') handlers.add(`${event.what} ${event.name}`);
        }
        return {
          messageTypes: requestTypes.size,
          durableFields: traces[0]?.durableFields.length ?? 0,
          handlers: handlers.size,
        };
      }

      /** Compares the two stacks on one metric. A proxy has a single value per stack, which serves as its only sample. */
      function claimOf(metric: Claim['metric'], raftReport: StackReport, paxosReport: StackReport): Claim {
        const isProxy = metric.startsWith('proxies.');
        const samplesOf = ({ metrics, proxies }: StackReport): readonly number[] =>
          isProxy ? [proxies[metric.slice('proxies.'.length) as ProxyMetric]] : metrics[metric as MetricName].samples;
        const raftIs = relationOf(samplesOf(raftReport), samplesOf(paxosReport));
        return { metric, raftIs, text: `${metric}: ${sentences[raftIs]}`, isProxy };
      }

      const sentences: Readonly<Record<Relation, string>> = {
        less: 'Raft has less in every run.',
        more: 'Raft has more in every run.',
        same: 'the two have the same in every run.',
        // 'mixed' also covers a tie in some runs and a difference in the others.
        mixed: 'which of them has more depends on the run.',
      };

      /** Compares the samples seed by seed. Comparing the means would let one unusual run decide the claim. */
      function relationOf(raftSamples: readonly number[], paxosSamples: readonly number[]): Relation {
        const differences = raftSamples.map((sample, i) => sample - (paxosSamples[i] ?? NaN));
        if (differences.every((difference) => difference === 0)) return 'same';
        if (differences.every((difference) => difference < 0)) return 'less';
        if (differences.every((difference) => difference > 0)) return 'more';
        return 'mixed';
      }
  - release: 0.1.0+ea5a8d83
    text: |
      import {
        metricNames,
        stacks,
        type Carried,
        type Claim,
        type ComparisonOptions,
        type Figure,
        type Lab,
        type LabEvent,
        type Measures,
        type MetricName,
        type Plain,
        type ProxyMetric,
        type Relation,
        type ReplicatedLog,
        type Report,
        type RunTrace,
        type Sent,
        type Stack,
        type StackReport,
      } from '#harness';

      /** Fields of a message, whatever they are. */
      type Fields = Readonly<Record<string, unknown>>;

      /** The request that a message is, or that it answers. */
      const requestIn = ({ message, request }: Sent): Fields => (request ?? message) as Fields;

      /**
       * What Raft's messages are for, and what they carry: RequestVote, AppendEntries, InstallSnapshot, and the replies
       * to them. Raft Fig. 2, Fig. 13.
       */
      export const raft: ReplicatedLog = {
        /** A heartbeat has no type of its own. */
        kindOf(sent: Sent) {
          const { type, entries } = requestIn(sent);
          if (type === 'RequestVote') return 'election';
          return type === 'AppendEntries' && (entries as readonly unknown[]).length === 0 ? 'heartbeat' : 'replication';
        },

        /** The entries in this message, the first of them at prevLogIndex + 1. */
        entriesIn({ message, request }: Sent): readonly Carried[] {
          const { type, entries, prevLogIndex } = message as Fields;
          if (request || type !== 'AppendEntries') return [];
          return (entries as readonly { readonly term: number; readonly command: Plain }[]).map(({ term, command }, i) => ({
            at: (prevLogIndex as number) + 1 + i,
            stamp: term,
            command,
          }));
        },

        /** The term of a RequestVote, unless it is only a pre-vote (`preVote`). */
        attemptIn({ message, request }: Sent) {
          const { type, term, preVote } = message as Fields;
          return !request && type === 'RequestVote' && preVote !== true ? (term as number) : undefined;
        },
      };

      /** An entry as Multi-Paxos's messages have it; `known` doesn't tell its ballot. */
      interface AtSlot {
        readonly slot: number;
        readonly n?: Plain;
        readonly v: Plain;
      }

      /**
       * The same for Multi-Paxos's messages: prepare, accept, decide, heartbeat, catchUp, and the replies to them
       * (promise, accepted, known, nack).
       */
      export const multiPaxos: ReplicatedLog = {
        /** A decide without a slot is a watermark: it brings no value. */
        kindOf(sent: Sent) {
          const { type, slot } = requestIn(sent);
          if (type === 'prepare') return 'election';
          return type === 'heartbeat' || (type === 'decide' && slot === undefined) ? 'heartbeat' : 'replication';
        },

        /** An accept has one, and so has a decide with a slot; a promise and a `known` may have any number. */
        entriesIn({ message }: Sent): readonly Carried[] {
          const { type, slot, accepted, values } = message as Fields;
          const isOne = (type === 'accept' || type === 'decide') && slot !== undefined;
          const entries = isOne ? [message] : type === 'promise' ? accepted : type === 'known' ? values : [];
          return (entries as readonly AtSlot[]).map(({ slot: at, n = null, v }) => ({ at, stamp: n, command: v }));
        },

        /** The ballot of a prepare. */
        attemptIn({ message }: Sent) {
          const { type, n } = message as Fields;
          return type === 'prepare' ? (n as Plain) : undefined;
        },
      };

      const readers: Readonly<Record<Stack, ReplicatedLog>> = { raft, 'multi-paxos': multiPaxos };

      /** The numbers of one run, as the contract defines them. A pure function. */
      export function measure(trace: RunTrace): Measures {
        const { events, roundTripMs, spec } = trace;
        const log = readers[spec.stack];
        const isOf = (kind: string) => (sent: Sent) => log.kindOf(sent) === kind;

        // The steady stretch.
        const deafened = events.findIndex(({ kind }) => kind === 'deafened');
        const steady = events.slice(
          events.findIndex(({ kind }) => kind === 'asked'),
          deafened,
        );
        const committed = committedIn(steady);
        const commands = sum(committed.map((entry) => entry.commands));
        const replication = sentIn(steady).filter(isOf('replication'));

        // The change.
        const crashed = events.findIndex(({ kind }) => kind === 'crashed');
        const before = events.slice(0, crashed);
        const after = events.slice(crashed);
        const newEntries = new Set(after.flatMap((event) => (event.kind === 'asked' ? [event.entry] : [])));
        const end = after.findIndex((event) => event.kind === 'answered' && event.ok && newEntries.has(event.entry));
        const change = after.slice(0, end + 1);
        const messages = sentIn(change).filter((sent) => log.kindOf(sent) !== 'heartbeat');
        const carried = messages.flatMap((sent) => log.entriesIn(sent));
        const attempts = messages.flatMap((sent) => {
          const attempt = log.attemptIn(sent);
          return attempt === undefined ? [] : [textOf([sent.from, attempt])];
        });

        return {
          steady: {
            messagesPerCommand: replication.length / commands,
            bytesPerCommand: sum(replication.map(({ bytes }) => bytes)) / commands,
            heartbeatsPerCommand: sentIn(steady).filter(isOf('heartbeat')).length / commands,
            roundTripsToCommit: sum(committed.map((entry) => entry.tookMs / roundTripMs)) / committed.length,
          },
          change: {
            uncommitted: before.filter(({ kind }) => kind === 'asked').length - committedIn(before).length,
            messages: messages.length,
            entriesCarried: carried.length,
            entriesInElections: sum(messages.filter(isOf('election')).map((sent) => log.entriesIn(sent).length)),
            entriesRestamped: restamped(
              sentIn(before).flatMap((sent) => log.entriesIn(sent)),
              carried,
            ),
            electionsTried: new Set(attempts).size,
            msToNewCommit: (change.at(-1)?.at ?? 0) - (change[0]?.at ?? 0),
          },
        };
      }

      const sentIn = (events: readonly LabEvent[]): readonly Sent[] => events.filter((event) => event.kind === 'sent');
      const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
      /** Equal data may have its fields in another order when it comes from another server. */
      const textOf = (value: unknown): string =>
        JSON.stringify(value, (_, inner: unknown) => (isPlainObject(inner) ? sorted(inner) : inner));
      const sorted = (fields: Fields): Fields =>
        Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)));
      const isPlainObject = (value: unknown): value is Fields =>
        typeof value === 'object' && value !== null && !Array.isArray(value);

      /** Entries that were asked for and answered with ok in these events. */
      function committedIn(events: readonly LabEvent[]): readonly { readonly commands: number; readonly tookMs: number }[] {
        const asked = new Map(events.flatMap((event) => (event.kind === 'asked' ? [[event.entry, event] as const] : [])));
        return events.flatMap((event) => {
          const question = event.kind === 'answered' && event.ok ? asked.get(event.entry) : undefined;
          return question ? [{ commands: question.commands, tookMs: event.at - question.at }] : [];
        });
      }

      /** Places at which a command is carried now under a stamp that it was not carried under before. Null is no stamp. */
      function restamped(before: readonly Carried[], now: readonly Carried[]): number {
        const stamps = new Map<string, Set<string>>();
        for (const { at, stamp, command } of before) {
          if (stamp === null) continue;
          const key = textOf([at, command]);
          stamps.set(key, (stamps.get(key) ?? new Set()).add(textOf(stamp)));
        }
        return new Set(
          now
            .filter(
              ({ at, stamp, command }) => stamp !== null && stamps.get(textOf([at, command]))?.has(textOf(stamp)) === false,
            )
            .map(({ at }) => at),
        ).size;
      }

      /**
       * Runs both stacks under the same conditions, once for each seed, and reports the numbers of their traces, with
       * claims that follow from these numbers.
       */
      export async function runComparison({ seeds, ...conditions }: ComparisonOptions, lab: Lab): Promise<Report> {
        const reports = {} as Record<Stack, StackReport>;
        for (const stack of stacks) {
          // One object for both: nothing differs between them but the stack.
          reports[stack] = reportOf(await Promise.all(seeds.map((seed) => lab.run({ ...conditions, stack, seed }))));
        }
        const names = [...metricNames, ...proxyNames.map((name) => `proxies.${name}` as const)];
        return { stacks: reports, claims: names.map((name) => claimOf(name, reports.raft, reports['multi-paxos'])) };
      }

      const proxyNames: readonly ProxyMetric[] = ['messageTypes', 'durableFields', 'handlers'];

      function reportOf(traces: readonly RunTrace[]): StackReport {
        const measures = traces.map(measure);
        const metrics = Object.fromEntries(
          metricNames.map((name) => [name, figureOf(measures.map((one) => valueIn(one, name)))]),
        );
        return {
          runs: traces.map(({ spec }) => spec),
          metrics: metrics as StackReport['metrics'],
          proxies: proxiesOf(traces),
        };
      }

      function valueIn(measures: Measures, name: MetricName): number {
        const [stretch, metric] = name.split('.') as [keyof Measures, string];
        return (measures[stretch] as Readonly<Record<string, number>>)[metric] ?? NaN;
      }

      function figureOf(samples: readonly number[]): Figure {
        return {
          samples,
          by: 'mean',
          value: sum(samples) / samples.length,
          spread: [Math.min(...samples), Math.max(...samples)],
        };
      }

      function proxiesOf(traces: readonly RunTrace[]): StackReport['proxies'] {
        const events = traces.flatMap((trace) => trace.events);
        const types = events.flatMap((event) =>
          event.kind === 'sent' && !event.request ? [(event.message as Fields)['type']] : [],
        );
        const handled = events.flatMap((event) => (event.kind === 'handled' ? [`${event.what} ${event.name}`] : []));
        return {
          messageTypes: new Set(types).size,
          durableFields: traces[0]?.durableFields.length ?? 0,
          handlers: new Set(handled).size,
        };
      }

      function claimOf(metric: Claim['metric'], raftReport: StackReport, paxosReport: StackReport): Claim {
        const isProxy = metric.startsWith('proxies.');
        const samplesOf = ({ metrics, proxies }: StackReport): readonly number[] =>
          isProxy ? [proxies[metric.slice(8) as ProxyMetric]] : metrics[metric as MetricName].samples;
        const raftIs = relationOf(samplesOf(raftReport), samplesOf(paxosReport));
        return { metric, raftIs, text: `${metric}: ${sentences[raftIs]}`, isProxy };
      }

      const sentences: Readonly<Record<Relation, string>> = {
        less: 'Raft has less in every run.',
        more: 'Raft has more in every run.',
        same: 'the two have the same in every run.',
        mixed: 'which of them has more depends on the run.',
      };

      function relationOf(raftSamples: readonly number[], paxosSamples: readonly number[]): Relation {
        const differences = raftSamples.map((sample, i) => sample - (paxosSamples[i] ?? NaN));
        if (differences.every((difference) => difference === 0)) return 'same';
        if (differences.every((difference) => difference < 0)) return 'less';
        return differences.every((difference) => difference > 0) ? 'more' : 'mixed';
      }
  - release: 0.1.0+8649c812
    text: |
      import {
        metricNames,
        stacks,
        type Carried,
        type Claim,
        type ComparisonOptions,
        type Figure,
        type Lab,
        type LabEvent,
        type Measures,
        type MetricName,
        type Plain,
        type ProxyMetric,
        type Relation,
        type ReplicatedLog,
        type Report,
        type RunTrace,
        type Sent,
        type Stack,
        type StackReport,
      } from '#harness';

      /** Fields of a message, whatever they are. */
      type Fields = Readonly<Record<string, unknown>>;

      /** The request that a message is, or that it answers. */
      const requestIn = ({ message, request }: Sent): Fields => (request ?? message) as Fields;

      /**
       * What Raft's messages are for, and what they carry: RequestVote, AppendEntries, InstallSnapshot, and the replies
       * to them. Raft Fig. 2, Fig. 13.
       */
      export const raft: ReplicatedLog = {
        /** A heartbeat has no type of its own. */
        kindOf(sent: Sent) {
          const { type, entries } = requestIn(sent);
          if (type === 'RequestVote') return 'election';
          return type === 'AppendEntries' && (entries as readonly unknown[]).length === 0 ? 'heartbeat' : 'replication';
        },

        /** The entries in this message, the first of them at prevLogIndex + 1. */
        entriesIn({ message, request }: Sent): readonly Carried[] {
          const { type, entries, prevLogIndex } = message as Fields;
          if (request || type !== 'AppendEntries') return [];
          return (entries as readonly { readonly term: number; readonly command: Plain }[]).map(({ term, command }, i) => ({ at: (prevLogIndex as number) + 1 + i, stamp: term, command }));
        },

        /** The term of a RequestVote, unless it is only a pre-vote (`preVote`). */
        attemptIn({ message, request }: Sent) {
          const { type, term, preVote } = message as Fields;
          return !request && type === 'RequestVote' && preVote !== true ? (term as number) : undefined;
        },
      };

      /** An entry as Multi-Paxos's messages have it; `known` doesn't tell its ballot. */
      interface AtSlot {
        readonly slot: number;
        readonly n?: Plain;
        readonly v: Plain;
      }

      /**
       * The same for Multi-Paxos's messages: prepare, accept, decide, heartbeat, catchUp, and the replies to them
       * (promise, accepted, known, nack).
       */
      export const multiPaxos: ReplicatedLog = {
        /** A decide without a slot is a watermark: it brings no value. */
        kindOf(sent: Sent) {
          const { type, slot } = requestIn(sent);
          if (type === 'prepare') return 'election';
          return type === 'heartbeat' || (type === 'decide' && slot === undefined) ? 'heartbeat' : 'replication';
        },

        /** An accept has one, and so has a decide with a slot; a promise and a `known` may have any number. */
        entriesIn({ message }: Sent): readonly Carried[] {
          const { type, slot, accepted, values } = message as Fields;
          const isOne = (type === 'accept' || type === 'decide') && slot !== undefined;
          const entries = isOne ? [message] : type === 'promise' ? accepted : type === 'known' ? values : [];
          return (entries as readonly AtSlot[]).map(({ slot: at, n = null, v }) => ({ at, stamp: n, command: v }));
        },

        /** The ballot of a prepare. */
        attemptIn({ message }: Sent) {
          const { type, n } = message as Fields;
          return type === 'prepare' ? (n as Plain) : undefined;
        },
      };

      const readers: Readonly<Record<Stack, ReplicatedLog>> = { raft, 'multi-paxos': multiPaxos };

      /** The numbers of one run, as the contract defines them. A pure function. */
      export function measure(trace: RunTrace): Measures {
        const { events, roundTripMs, spec } = trace;
        const log = readers[spec.stack];
        const isOf = (kind: string) => (sent: Sent) => log.kindOf(sent) === kind;

        // The steady stretch.
        const deafened = events.findIndex(({ kind }) => kind === 'deafened');
        const steady = events.slice(events.findIndex(({ kind }) => kind === 'asked'), deafened);
        const committed = committedIn(steady);
        const commands = sum(committed.map((entry) => entry.commands));
        const replication = sentIn(steady).filter(isOf('replication'));

        // The change.
        const crashed = events.findIndex(({ kind }) => kind === 'crashed');
        const before = events.slice(0, crashed);
        const after = events.slice(crashed);
        const newEntries = new Set(after.flatMap((event) => (event.kind === 'asked' ? [event.entry] : [])));
        const end = after.findIndex((event) => event.kind === 'answered' && event.ok && newEntries.has(event.entry));
        const change = after.slice(0, end + 1);
        const messages = sentIn(change).filter((sent) => log.kindOf(sent) !== 'heartbeat');
        const carried = messages.flatMap((sent) => log.entriesIn(sent));
        const attempts = messages.flatMap((sent) => {
          const attempt = log.attemptIn(sent);
          return attempt === undefined ? [] : [textOf([sent.from, attempt])];
        });

        return {
          steady: {
            messagesPerCommand: replication.length / commands,
            bytesPerCommand: sum(replication.map(({ bytes }) => bytes)) / commands,
            heartbeatsPerCommand: sentIn(steady).filter(isOf('heartbeat')).length / commands,
            roundTripsToCommit: sum(committed.map((entry) => entry.tookMs / roundTripMs)) / committed.length,
          },
          change: {
            uncommitted: before.filter(({ kind }) => kind === 'asked').length - committedIn(before).length,
            messages: messages.length,
            entriesCarried: carried.length,
            entriesInElections: sum(messages.filter(isOf('election')).map((sent) => log.entriesIn(sent).length)),
            entriesRestamped: restamped(sentIn(before).flatMap((sent) => log.entriesIn(sent)), carried),
            electionsTried: new Set(attempts).size,
            msToNewCommit: (change.at(-1)?.at ?? 0) - (change[0]?.at ?? 0),
          },
        };
      }

      const sentIn = (events: readonly LabEvent[]): readonly Sent[] => events.filter((event) => event.kind === 'sent');
      const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
      /** Equal data may have its fields in another order when it comes from another server. */
      const textOf = (value: unknown): string => JSON.stringify(value, (_, inner: unknown) => (isPlainObject(inner) ? sorted(inner) : inner));
      const sorted = (fields: Fields): Fields => Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)));
      const isPlainObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null && !Array.isArray(value);

      /** Entries that were asked for and answered with ok in these events. */
      function committedIn(events: readonly LabEvent[]): readonly { readonly commands: number; readonly tookMs: number }[] {
        const asked = new Map(events.flatMap((event) => (event.kind === 'asked' ? [[event.entry, event] as const] : [])));
        return events.flatMap((event) => {
          const question = event.kind === 'answered' && event.ok ? asked.get(event.entry) : undefined;
          return question ? [{ commands: question.commands, tookMs: event.at - question.at }] : [];
        });
      }

      /** Places at which a command is carried now under a stamp that it was not carried under before. Null is no stamp. */
      function restamped(before: readonly Carried[], now: readonly Carried[]): number {
        const stamps = new Map<string, Set<string>>();
        for (const { at, stamp, command } of before) {
          if (stamp === null) continue;
          const key = textOf([at, command]);
          stamps.set(key, (stamps.get(key) ?? new Set()).add(textOf(stamp)));
        }
        return new Set(now.filter(({ at, stamp, command }) => stamp !== null && stamps.get(textOf([at, command]))?.has(textOf(stamp)) === false).map(({ at }) => at)).size;
      }

      /**
       * Runs both stacks under the same conditions, once for each seed, and reports the numbers of their traces, with
       * claims that follow from these numbers.
       */
      export async function runComparison({ seeds, ...conditions }: ComparisonOptions, lab: Lab): Promise<Report> {
        const reports = {} as Record<Stack, StackReport>;
        for (const stack of stacks) {
          // One object for both: nothing differs between them but the stack.
          reports[stack] = reportOf(await Promise.all(seeds.map((seed) => lab.run({ ...conditions, stack, seed }))));
        }
        const names = [...metricNames, ...proxyNames.map((name) => `proxies.${name}` as const)];
        return { stacks: reports, claims: names.map((name) => claimOf(name, reports.raft, reports['multi-paxos'])) };
      }

      const proxyNames: readonly ProxyMetric[] = ['messageTypes', 'durableFields', 'handlers'];

      function reportOf(traces: readonly RunTrace[]): StackReport {
        const measures = traces.map(measure);
        const metrics = Object.fromEntries(metricNames.map((name) => [name, figureOf(measures.map((one) => valueIn(one, name)))]));
        return { runs: traces.map(({ spec }) => spec), metrics: metrics as StackReport['metrics'], proxies: proxiesOf(traces) };
      }

      function valueIn(measures: Measures, name: MetricName): number {
        const [stretch, metric] = name.split('.') as [keyof Measures, string];
        return (measures[stretch] as Readonly<Record<string, number>>)[metric] ?? NaN;
      }

      function figureOf(samples: readonly number[]): Figure {
        return { samples, by: 'mean', value: sum(samples) / samples.length, spread: [Math.min(...samples), Math.max(...samples)] };
      }

      function proxiesOf(traces: readonly RunTrace[]): StackReport['proxies'] {
        const events = traces.flatMap((trace) => trace.events);
        const types = events.flatMap((event) => (event.kind === 'sent' && !event.request ? [(event.message as Fields)['type']] : []));
        const handled = events.flatMap((event) => (event.kind === 'handled' ? [`${event.what} ${event.name}`] : []));
        return { messageTypes: new Set(types).size, durableFields: traces[0]?.durableFields.length ?? 0, handlers: new Set(handled).size };
      }

      function claimOf(metric: Claim['metric'], raftReport: StackReport, paxosReport: StackReport): Claim {
        const isProxy = metric.startsWith('proxies.');
        const samplesOf = ({ metrics, proxies }: StackReport): readonly number[] => (isProxy ? [proxies[metric.slice(8) as ProxyMetric]] : metrics[metric as MetricName].samples);
        const raftIs = relationOf(samplesOf(raftReport), samplesOf(paxosReport));
        return { metric, raftIs, text: `${metric}: ${sentences[raftIs]}`, isProxy };
      }

      const sentences: Readonly<Record<Relation, string>> = {
        less: 'Raft has less in every run.',
        more: 'Raft has more in every run.',
        same: 'the two have the same in every run.',
        mixed: 'which of them has more depends on the run.',
      };

      function relationOf(raftSamples: readonly number[], paxosSamples: readonly number[]): Relation {
        const differences = raftSamples.map((sample, i) => sample - (paxosSamples[i] ?? NaN));
        if (differences.every((difference) => difference === 0)) return 'same';
        if (differences.every((difference) => difference < 0)) return 'less';
        return differences.every((difference) => difference > 0) ? 'more' : 'mixed';
      }
  - release: 0.1.0+3955a851
    text: |
      import {
        metricNames,
        stacks,
        type Carried,
        type Claim,
        type ComparisonOptions,
        type Figure,
        type Lab,
        type LabEvent,
        type Measures,
        type MetricName,
        type Plain,
        type ProxyMetric,
        type Relation,
        type ReplicatedLog,
        type Report,
        type RunTrace,
        type Sent,
        type Stack,
        type StackReport,
      } from '#harness';

      /** Fields of a message, whatever they are. */
      type Fields = Readonly<Record<string, unknown>>;

      /** The request that a message is, or that it answers. */
      const requestIn = ({ message, request }: Sent): Fields => (request ?? message) as Fields;

      /**
       * What Raft's messages are for, and what they carry: RequestVote, AppendEntries, InstallSnapshot, and the replies
       * to them. Raft Fig. 2, Fig. 13.
       */
      export const raft: ReplicatedLog = {
        /** A heartbeat has no type of its own. */
        kindOf(sent: Sent) {
          const { type, entries } = requestIn(sent);
          if (type === 'RequestVote') return 'election';
          return type === 'AppendEntries' && (entries as readonly unknown[]).length === 0 ? 'heartbeat' : 'replication';
        },

        /** The entries in this message, the first of them at prevLogIndex + 1. */
        entriesIn({ message, request }: Sent): readonly Carried[] {
          const { type, entries, prevLogIndex } = message as Fields;
          if (request || type !== 'AppendEntries') return [];
          return (entries as readonly { readonly term: number; readonly command: Plain }[]).map(({ term, command }, i) => ({ at: (prevLogIndex as number) + 1 + i, stamp: term, command }));
        },

        /** The term of a RequestVote that isn't only a question (`preVote`). */
        attemptIn({ message, request }: Sent) {
          const { type, term, preVote } = message as Fields;
          return !request && type === 'RequestVote' && preVote !== true ? (term as number) : undefined;
        },
      };

      /** An entry as Multi-Paxos's messages have it; `known` doesn't tell its ballot. */
      interface AtSlot {
        readonly slot: number;
        readonly n?: Plain;
        readonly v: Plain;
      }

      /**
       * The same of Multi-Paxos's: prepare, accept, decide, heartbeat, catchUp, and the replies to them (promise, accepted,
       * known, nack).
       */
      export const multiPaxos: ReplicatedLog = {
        /** A decide without a slot is a watermark: it brings nothing. */
        kindOf(sent: Sent) {
          const { type, slot } = requestIn(sent);
          if (type === 'prepare') return 'election';
          return type === 'heartbeat' || (type === 'decide' && slot === undefined) ? 'heartbeat' : 'replication';
        },

        /** One of an accept or a decide, any number of a promise or of what is known. */
        entriesIn({ message }: Sent): readonly Carried[] {
          const { type, slot, accepted, values } = message as Fields;
          const isOne = (type === 'accept' || type === 'decide') && slot !== undefined;
          const entries = isOne ? [message] : type === 'promise' ? accepted : type === 'known' ? values : [];
          return (entries as readonly AtSlot[]).map(({ slot: at, n = null, v }) => ({ at, stamp: n, command: v }));
        },

        /** The ballot of a prepare. */
        attemptIn({ message }: Sent) {
          const { type, n } = message as Fields;
          return type === 'prepare' ? (n as Plain) : undefined;
        },
      };

      const readers: Readonly<Record<Stack, ReplicatedLog>> = { raft, 'multi-paxos': multiPaxos };

      /** What one run comes to, by the contract's definitions. Pure. */
      export function measure(trace: RunTrace): Measures {
        const { events, roundTripMs, spec } = trace;
        const log = readers[spec.stack];
        const isOf = (kind: string) => (sent: Sent) => log.kindOf(sent) === kind;

        // The steady stretch.
        const deafened = events.findIndex(({ kind }) => kind === 'deafened');
        const steady = events.slice(events.findIndex(({ kind }) => kind === 'asked'), deafened);
        const committed = committedIn(steady);
        const commands = sum(committed.map((entry) => entry.commands));
        const replication = sentIn(steady).filter(isOf('replication'));

        // The change.
        const crashed = events.findIndex(({ kind }) => kind === 'crashed');
        const before = events.slice(0, crashed);
        const after = events.slice(crashed);
        const newEntries = new Set(after.flatMap((event) => (event.kind === 'asked' ? [event.entry] : [])));
        const end = after.findIndex((event) => event.kind === 'answered' && event.ok && newEntries.has(event.entry));
        const change = after.slice(0, end + 1);
        const messages = sentIn(change).filter((sent) => log.kindOf(sent) !== 'heartbeat');
        const carried = messages.flatMap((sent) => log.entriesIn(sent));
        const attempts = messages.flatMap((sent) => {
          const attempt = log.attemptIn(sent);
          return attempt === undefined ? [] : [textOf([sent.from, attempt])];
        });

        return {
          steady: {
            messagesPerCommand: replication.length / commands,
            bytesPerCommand: sum(replication.map(({ bytes }) => bytes)) / commands,
            heartbeatsPerCommand: sentIn(steady).filter(isOf('heartbeat')).length / commands,
            roundTripsToCommit: sum(committed.map((entry) => entry.tookMs / roundTripMs)) / committed.length,
          },
          change: {
            uncommitted: before.filter(({ kind }) => kind === 'asked').length - committedIn(before).length,
            messages: messages.length,
            entriesCarried: carried.length,
            entriesInElections: sum(messages.filter(isOf('election')).map((sent) => log.entriesIn(sent).length)),
            entriesRestamped: restamped(sentIn(before).flatMap((sent) => log.entriesIn(sent)), carried),
            electionsTried: new Set(attempts).size,
            msToNewCommit: (change.at(-1)?.at ?? 0) - (change[0]?.at ?? 0),
          },
        };
      }

      const sentIn = (events: readonly LabEvent[]): readonly Sent[] => events.filter((event) => event.kind === 'sent');
      const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);
      /** Equal data may have its fields in another order when it comes from another server. */
      const textOf = (value: unknown): string => JSON.stringify(value, (_, inner: unknown) => (isPlainObject(inner) ? sorted(inner) : inner));
      const sorted = (fields: Fields): Fields => Object.fromEntries(Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1)));
      const isPlainObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null && !Array.isArray(value);

      /** Entries that were asked for and answered with ok in these events. */
      function committedIn(events: readonly LabEvent[]): readonly { readonly commands: number; readonly tookMs: number }[] {
        const asked = new Map(events.flatMap((event) => (event.kind === 'asked' ? [[event.entry, event] as const] : [])));
        return events.flatMap((event) => {
          const question = event.kind === 'answered' && event.ok ? asked.get(event.entry) : undefined;
          return question ? [{ commands: question.commands, tookMs: event.at - question.at }] : [];
        });
      }

      /** Places at which a command is carried now under a stamp that it was not carried under before. Null is no stamp. */
      function restamped(before: readonly Carried[], now: readonly Carried[]): number {
        const stamps = new Map<string, Set<string>>();
        for (const { at, stamp, command } of before) {
          if (stamp === null) continue;
          const key = textOf([at, command]);
          stamps.set(key, (stamps.get(key) ?? new Set()).add(textOf(stamp)));
        }
        return new Set(now.filter(({ at, stamp, command }) => stamp !== null && stamps.get(textOf([at, command]))?.has(textOf(stamp)) === false).map(({ at }) => at)).size;
      }

      /**
       * Runs both stacks under the same conditions, once for each seed, and reports what their traces come to, with claims
       * that follow from it.
       */
      export async function runComparison({ seeds, ...conditions }: ComparisonOptions, lab: Lab): Promise<Report> {
        const reports = {} as Record<Stack, StackReport>;
        for (const stack of stacks) {
          // One object for both: nothing differs between them but the stack.
          reports[stack] = reportOf(await Promise.all(seeds.map((seed) => lab.run({ ...conditions, stack, seed }))));
        }
        const names = [...metricNames, ...proxyNames.map((name) => `proxies.${name}` as const)];
        return { stacks: reports, claims: names.map((name) => claimOf(name, reports.raft, reports['multi-paxos'])) };
      }

      const proxyNames: readonly ProxyMetric[] = ['messageTypes', 'durableFields', 'handlers'];

      function reportOf(traces: readonly RunTrace[]): StackReport {
        const measures = traces.map(measure);
        const metrics = Object.fromEntries(metricNames.map((name) => [name, figureOf(measures.map((one) => valueIn(one, name)))]));
        return { runs: traces.map(({ spec }) => spec), metrics: metrics as StackReport['metrics'], proxies: proxiesOf(traces) };
      }

      function valueIn(measures: Measures, name: MetricName): number {
        const [stretch, metric] = name.split('.') as [keyof Measures, string];
        return (measures[stretch] as Readonly<Record<string, number>>)[metric] ?? NaN;
      }

      function figureOf(samples: readonly number[]): Figure {
        return { samples, by: 'mean', value: sum(samples) / samples.length, spread: [Math.min(...samples), Math.max(...samples)] };
      }

      function proxiesOf(traces: readonly RunTrace[]): StackReport['proxies'] {
        const events = traces.flatMap((trace) => trace.events);
        const types = events.flatMap((event) => (event.kind === 'sent' && !event.request ? [(event.message as Fields)['type']] : []));
        const handled = events.flatMap((event) => (event.kind === 'handled' ? [`${event.what} ${event.name}`] : []));
        return { messageTypes: new Set(types).size, durableFields: traces[0]?.durableFields.length ?? 0, handlers: new Set(handled).size };
      }

      function claimOf(metric: Claim['metric'], raftReport: StackReport, paxosReport: StackReport): Claim {
        const isProxy = metric.startsWith('proxies.');
        const samplesOf = ({ metrics, proxies }: StackReport): readonly number[] => (isProxy ? [proxies[metric.slice(8) as ProxyMetric]] : metrics[metric as MetricName].samples);
        const raftIs = relationOf(samplesOf(raftReport), samplesOf(paxosReport));
        return { metric, raftIs, text: `${metric}: ${sentences[raftIs]}`, isProxy };
      }

      const sentences: Readonly<Record<Relation, string>> = {
        less: 'Raft has less in every run.',
        more: 'Raft has more in every run.',
        same: 'the two have the same in every run.',
        mixed: 'which of them has more depends on the run.',
      };

      function relationOf(raftSamples: readonly number[], paxosSamples: readonly number[]): Relation {
        const differences = raftSamples.map((sample, i) => sample - (paxosSamples[i] ?? NaN));
        if (differences.every((difference) => difference === 0)) return 'same';
        if (differences.every((difference) => difference < 0)) return 'less';
        return differences.every((difference) => difference > 0) ? 'more' : 'mixed';
      }
