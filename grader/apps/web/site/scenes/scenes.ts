import {
  findServer,
  hasCommitted,
  hasStored,
  leaderOf,
  namesOf,
  type ClusterState,
  type Server,
  type Move,
  type Scene,
} from './scene.ts';

const isFollower = ({ role }: Server): boolean => role === 'follower';
const isCandidate = ({ role }: Server): boolean => role === 'candidate';
const isQuiet = ({ servers }: ClusterState): boolean => servers.every(({ messageCount }) => messageCount === 0);

function writeTo({ id }: Server, key: string): NonNullable<Move['choice']> {
  return { do: 'ask', node: id, message: { command: { op: 'put', key, value: key } } };
}

function electLeader(): Move {
  return { until: (cluster) => cluster.leaders.length > 0 && isQuiet(cluster) };
}

const election: Scene = {
  title: 'An election',
  serverCount: 3,
  opening: [],
  beats: [
    ({ servers }) => {
      const first = findServer(servers.toSorted((a, b) => a.timeoutLeftMs - b.timeoutLeftMs));
      return {
        text: `Three servers have just started, and all are followers. The arc around each one is its election timeout, and ${first.id}'s will run out first.`,
        next: {
          label: 'Let time pass',
          meanwhile: 'Watch the arcs. Without a leader, no heartbeat restarts them.',
          until: (now) => now.servers.some((server) => isCandidate(server) && server.messageCount > 0),
        },
      };
    },
    ({ servers }) => {
      const { id, term } = findServer(servers, isCandidate);
      return {
        text: `${id} has timed out, so it is a candidate in ${term} and has voted for itself. It needs two of the three votes, and sends RequestVote to the others.`,
        next: {
          label: 'Wait for the votes',
          meanwhile: 'Each server grants at most one vote per term.',
          until: ({ leaders }) => leaders.length > 0,
        },
      };
    },
    (cluster) => {
      const { id, term } = leaderOf(cluster);
      return {
        text: `One “yes” and its own vote are a majority, so ${id} is the leader of ${term}. It doesn't wait for the third vote, and sends a heartbeat at once.`,
        next: {
          label: 'Deliver the heartbeat',
          meanwhile: "Watch a follower's arc when a heartbeat arrives.",
          until: isQuiet,
        },
      };
    },
    (cluster) => {
      const { id } = leaderOf(cluster);
      return {
        text: `${id}'s first heartbeat has restarted the followers' timeouts. As long as heartbeats keep arriving, nobody starts an election.`,
        next: {
          label: `Crash ${id}`,
          meanwhile: `Nobody tells the followers that ${id} is down. They only notice that its heartbeats stop.`,
          choice: { do: 'crash', node: id },
          until: ({ leaders }) => leaders.length > 0,
        },
      };
    },
    (cluster) => {
      const { id, term } = leaderOf(cluster);
      const voter = findServer(cluster.servers, isFollower);
      return {
        text: `${id} timed out, and has won ${term} with ${voter.id}'s vote and its own. Two of three servers are a majority, so the cluster tolerates one crash.`,
      };
    },
  ],
};

const write: Scene = {
  title: 'A write',
  serverCount: 3,
  client: ({ leaders: [leader] }) => {
    if (!leader) return undefined;
    const status = hasCommitted(leader, 1)
      ? '✓ has a reply'
      : leader.log.length > 0
        ? `waits for ${leader.id}`
        : 'has a write';
    return { server: leader.id, status };
  },
  opening: [electLeader],
  beats: [
    (cluster) => {
      const leader = leaderOf(cluster);
      return {
        text: `${leader.id} is the leader. A follower's arc shows how long it will still wait for a heartbeat. The grid has a row for each server's log, and all three logs are empty.`,
        next: {
          label: `Send ${leader.id} a write`,
          meanwhile: `A client sends a command to ${leader.id}.`,
          choice: writeTo(leader, 'x1'),
          until: (now) => hasStored(leaderOf(now), 1) && leaderOf(now).messageCount > 0,
        },
      };
    },
    (cluster) => ({
      text: `${leaderOf(cluster).id} has stored the command as entry 1, and sends it to the followers in AppendEntries. One copy is not a majority, so the entry is not committed.`,
      next: {
        label: 'Deliver the entry',
        meanwhile: 'A follower writes the entry to disk before it replies.',
        until: ({ servers }) => servers.some((server) => isFollower(server) && hasStored(server, 1)),
      },
    }),
    (cluster) => {
      const follower = findServer(cluster.servers, (server) => isFollower(server) && hasStored(server, 1));
      const { id } = leaderOf(cluster);
      return {
        text: `${follower.id} has written entry 1 to disk, and replies “success”. A majority now stores the entry, but ${id} doesn't know that yet.`,
        next: {
          label: 'Deliver the reply',
          meanwhile: `Watch entry 1 in ${id}'s row.`,
          until: (now) => hasCommitted(leaderOf(now), 1),
        },
      };
    },
    (cluster) => ({
      text: `${leaderOf(cluster).id} has counted two copies, so it commits entry 1, applies it and replies to the client. Its entry now has a solid colour. The followers don't know about the commit yet.`,
      next: {
        label: 'Tell the followers',
        meanwhile: "The next AppendEntries carries the leader's commitIndex.",
        until: ({ servers }) => servers.every((server) => hasCommitted(server, 1)),
      },
    }),
    () => ({
      text: "The followers have learned the leader's commitIndex, and have applied entry 1 too. All three servers hold the same data.",
    }),
  ],
};

const partition: Scene = {
  title: 'A partition',
  serverCount: 5,
  opening: [
    electLeader,
    (cluster) => ({
      choice: writeTo(leaderOf(cluster), 'x1'),
      until: (now) => now.servers.every((server) => hasCommitted(server, 1)) && isQuiet(now),
    }),
  ],
  beats: [
    (cluster) => {
      const { id, term } = leaderOf(cluster);
      return {
        text: `${id} is the leader of ${term}, and all five servers have committed entry 1. Now let the network fail around ${id}.`,
        next: {
          label: `Cut off ${id}`,
          meanwhile: `${id} loses all its links.`,
          choice: { do: 'cut', node: id },
          until: (now) => leaderOf(now).isCutOff,
        },
      };
    },
    (cluster) => {
      const leader = leaderOf(cluster);
      return {
        text: `${leader.id} can't reach any other server, but it doesn't know that. It still acts as the leader, and accepts writes.`,
        next: {
          label: `Send ${leader.id} a write`,
          meanwhile: `${leader.id}'s messages are lost. Watch what the others do without its heartbeats.`,
          choice: writeTo(leader, 'x2'),
          until: (now) => now.leaders.length > 1 && isQuiet(now),
        },
      };
    },
    (cluster) => {
      const leader = leaderOf(cluster);
      const old = findServer(cluster.leaders, ({ isCutOff }) => isCutOff);
      return {
        text: `${old.id} has stored entry 2, but can't commit it without a majority. Meanwhile the other side has elected ${leader.id} in ${leader.term}, so two servers act as leaders.`,
        next: {
          label: `Send ${leader.id} a write`,
          meanwhile: `${leader.id} can reach a majority. Watch index 2 in the logs.`,
          choice: writeTo(leader, 'x3'),
          until: ({ servers }) => servers.every((server) => server.isCutOff || hasCommitted(server, 2)),
        },
      };
    },
    ({ servers }) => {
      const old = findServer(servers, ({ isCutOff }) => isCutOff);
      const majority = servers.filter((server) => server !== old);
      return {
        text: `${namesOf(majority)} have committed a different entry 2. ${old.id}'s own entry 2 is still not committed, so there is no split brain.`,
        next: {
          label: `Reconnect ${old.id}`,
          meanwhile: `Watch ${old.id}'s role, and its entry 2.`,
          choice: { do: 'heal', node: old.id },
          until: (now) => now.servers.every((server) => hasCommitted(server, 2)),
        },
      };
    },
    (cluster, first) => ({
      text: `${leaderOf(first).id} saw a higher term and stepped down, and ${leaderOf(cluster).id}'s entry 2 has replaced its own. No client was told that the replaced write had succeeded.`,
    }),
  ],
};

/**
 * The introduction's scenes, by the `data-scene` attribute that marks their place. The marked `div` in
 * `tasks/README.md` holds what Markdown, print and pages without scripts show instead. A test compares the scenes'
 * texts with their runs, so changing Raft's timing may require new texts.
 */
export const SCENES: Readonly<Record<string, Scene>> = { write, partition, election };
