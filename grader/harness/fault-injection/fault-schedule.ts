import { randomFor, shuffled, type Random } from '../kernel/random.ts';

/** A node id, or one of `leader`, `follower`, `crashed` and `paused`, which are resolved when the fault is injected. */
export type FaultTarget = string;

/** A fault, or the recovery from one. */
export type FaultAction =
  /** Crashes the node now, or after it has emitted `afterEffects` more effects. */
  | { readonly do: 'crash'; readonly node: FaultTarget; readonly afterEffects?: number }
  | { readonly do: 'restart'; readonly node: FaultTarget }
  /** Suspends the node. Its events are queued until it resumes. */
  | { readonly do: 'pause'; readonly node: FaultTarget }
  | { readonly do: 'resume'; readonly node: FaultTarget }
  /** Cuts exactly these one-way links. */
  | { readonly do: 'cut'; readonly links: readonly (readonly [from: string, to: string])[] }
  /** Cuts a server's incoming links, its outgoing links, or both. */
  | { readonly do: 'isolate'; readonly node: FaultTarget; readonly way: 'both' | 'in' | 'out' }
  | { readonly do: 'heal' }
  /**
   * Fires a timer early. A random fault only fires a timer that is set; a scenario's scripted step fires it regardless.
   */
  | { readonly do: 'timeout'; readonly node: FaultTarget; readonly timer: string }
  // Adds `byMs` to each disk write or state machine command. 0 restores normal speed.
  | { readonly do: 'slow-disk' | 'slow-machine'; readonly node: FaultTarget; readonly byMs: number };

/** A scheduled fault. It is plain data, so it can be printed, shrunk and replayed. */
export interface TimedFault {
  readonly atMs: number;
  readonly action: FaultAction;
}

/**
 * `reboot` restarts a server while its messages are still in flight, and `power-cut` crashes all servers. `random-links`
 * cuts arbitrary one-way links, including those of clients. `election` fires a server's election timer early, and
 * `retry` a client's retry timer.
 */
export type FaultKind =
  | 'crash'
  | 'reboot'
  | 'power-cut'
  | 'client-crash'
  | 'pause'
  | 'split'
  | 'isolate'
  | 'one-way'
  | 'bridge'
  | 'flapping'
  | 'random-links'
  | 'slow-disk'
  | 'slow-machine'
  | 'election'
  | 'retry';

/** The kinds and number of faults in a random run. */
export interface FaultProfile {
  readonly kinds: readonly FaultKind[];
  /** The number of episodes, each a fault followed by its recovery. */
  readonly episodes: number;
  /** Draws each episode independently, so that removing a kind changes only the episodes of that kind. */
  readonly independent?: boolean;
}

/** Generates random faults between `fromMs` and `toMs`, in time order. All are healed by `toMs`. */
export function generateFaults(
  profile: FaultProfile,
  servers: readonly string[],
  fromMs: number,
  toMs: number,
  random: Random,
  clients: readonly string[] = [],
): TimedFault[] {
  const faults: TimedFault[] = [];
  const lengthMs = Math.floor((toMs - fromMs) / Math.max(1, profile.episodes));
  for (let episode = 0; episode < profile.episodes; episode++) {
    // Episodes may overlap: each starts in its own interval and may last into the next.
    const startMs = fromMs + episode * lengthMs + random.between(0, lengthMs >> 1);
    const endMs = Math.min(toMs, startMs + random.between(lengthMs >> 2, lengthMs + (lengthMs >> 1)));
    const episodeRandom = profile.independent ? randomFor(random.next(), 'episode') : random;
    const kind = profile.independent
      ? pickByRendezvous(profile.kinds, episodeRandom.next())
      : random.pick(profile.kinds);
    faults.push(...generateEpisode(kind, { servers, clients }, startMs, endMs, episodeRandom));
  }
  faults.push({ atMs: toMs, action: { do: 'heal' } });
  return faults.sort((a, b) => a.atMs - b.atMs);
}

/** Picks the kind with the highest hash. A repeated kind gets a hash for each occurrence. */
function pickByRendezvous(kinds: readonly FaultKind[], seed: number): FaultKind {
  const streams = new Map(kinds.map((kind) => [kind, randomFor(seed, kind)]));
  const hashes = kinds.map((kind) => streams.get(kind)?.next() ?? 0);
  return kinds[hashes.indexOf(Math.max(...hashes))] as FaultKind;
}

function generateEpisode(
  kind: FaultKind,
  { servers, clients }: { readonly servers: readonly string[]; readonly clients: readonly string[] },
  startMs: number,
  endMs: number,
  random: Random,
): TimedFault[] {
  const randomServer = random.pick(servers);
  const node = random.chance(0.5) ? 'leader' : randomServer;
  const heal: TimedFault = { atMs: endMs, action: { do: 'heal' } };
  switch (kind) {
    case 'crash':
      return [
        { atMs: startMs, action: { do: 'crash', node, afterEffects: random.between(0, 12) } },
        { atMs: endMs, action: { do: 'restart', node: 'crashed' } },
      ];
    case 'reboot':
      return outage([node], startMs, Math.min(endMs, startMs + random.between(1, 10)));
    case 'power-cut':
      return outage(servers, startMs, random.between(startMs, endMs));
    case 'random-links': {
      const links = cutBetween([], [...servers, ...clients]).filter(() => random.chance(0.3));
      return [{ atMs: startMs, action: { do: 'cut', links } }, heal];
    }
    case 'client-crash':
      return [
        { atMs: startMs, action: { do: 'crash', node: random.pick(clients), afterEffects: random.between(0, 12) } },
        { atMs: endMs, action: { do: 'restart', node: 'crashed' } },
      ];
    case 'pause':
      return [
        { atMs: startMs, action: { do: 'pause', node } },
        { atMs: endMs, action: { do: 'resume', node: 'paused' } },
      ];
    case 'split':
      return [{ atMs: startMs, action: { do: 'cut', links: split(servers, random) } }, heal];
    case 'isolate':
      return [{ atMs: startMs, action: { do: 'isolate', node, way: 'both' } }, heal];
    case 'one-way':
      return [{ atMs: startMs, action: { do: 'isolate', node, way: random.chance(0.5) ? 'in' : 'out' } }, heal];
    case 'bridge':
      return [{ atMs: startMs, action: { do: 'cut', links: bridge(servers, random) } }, heal];
    case 'election':
      return [{ atMs: startMs, action: { do: 'timeout', node: randomServer, timer: kind } }];
    case 'retry':
      return [{ atMs: startMs, action: { do: 'timeout', node: random.pick(clients), timer: kind } }];
    case 'flapping':
      return flapping(servers, startMs, endMs, random);
    case 'slow-disk':
    case 'slow-machine':
      return [
        { atMs: startMs, action: { do: kind, node: randomServer, byMs: random.between(10, 80) } },
        { atMs: endMs, action: { do: kind, node: randomServer, byMs: 0 } },
      ];
  }
}

function outage(nodes: readonly FaultTarget[], startMs: number, endMs: number): TimedFault[] {
  return [
    ...nodes.map((node): TimedFault => ({ atMs: startMs, action: { do: 'crash', node } })),
    { atMs: endMs, action: { do: 'restart', node: 'crashed' } },
  ];
}

type Links = readonly (readonly [string, string])[];

/**
 * Returns the directed links between servers that share no group. A server in several groups stays connected to all of
 * them.
 */
export function cutBetween(groups: readonly (readonly string[])[], servers: readonly string[]): Links {
  const shareGroup = (a: string, b: string): boolean => groups.some((group) => group.includes(a) && group.includes(b));
  return servers.flatMap((from) =>
    servers.filter((to) => to !== from && !shareGroup(from, to)).map((to) => [from, to] as const),
  );
}

function split(servers: readonly string[], random: Random): Links {
  const order = shuffled(servers, random);
  const minority = random.between(1, Math.max(1, Math.floor((servers.length - 1) / 2)));
  return cutBetween([order.slice(0, minority), order.slice(minority)], servers);
}

/** Partitions the servers into two halves, with one server connected to both. */
function bridge(servers: readonly string[], random: Random): Links {
  const order = shuffled(servers, random);
  const middle = order[0] as string;
  const half = Math.ceil((order.length - 1) / 2);
  return cutBetween(
    [
      [middle, ...order.slice(1, 1 + half)],
      [middle, ...order.slice(1 + half)],
    ],
    servers,
  );
}

/** Alternates every 60 ms between one partition and a healthy network. */
function flapping(servers: readonly string[], startMs: number, endMs: number, random: Random): TimedFault[] {
  const links = split(servers, random);
  const faults: TimedFault[] = [];
  for (let atMs = startMs; atMs < endMs; atMs += 120) {
    faults.push({ atMs, action: { do: 'cut', links } }, { atMs: Math.min(endMs, atMs + 60), action: { do: 'heal' } });
  }
  return faults;
}
