import { shuffled, type Random } from '../../../../harness/kernel/random.ts';
import { formatList } from '../../../../base/text/grammar.ts';
import type { Answer, QuizQuestion } from '../question.ts';
import { majorityOf } from '../sampling.ts';
import { sum } from '../../../../base/arithmetic.ts';

const SITE_NAMES = ['A', 'B', 'C', 'D'];
const LOCAL_ROUND_TRIP_MS = 1;
const REMOTE_ROUND_TRIPS_MS = [12, 20, 35, 48, 65, 80, 110, 150];

interface Site {
  readonly name: string;
  readonly voters: number;
  /** How many of the voters are down. */
  readonly down: number;
}

/** Which site's loss does this cluster survive? */
export function siteLossQuestion(random: Random, protocol: string): QuizQuestion {
  const isByzantine = protocol === 'Tendermint';
  const sites = randomSites(random, isByzantine ? 4 : random.pick([2, 3, 3, 3]));
  const total = sum(sites.map(({ voters }) => voters));
  const running = sum(sites.map(runningIn));
  const quorumOf = (count: number): number => (isByzantine ? Math.floor((2 * count) / 3) + 1 : majorityOf(count));
  const quorum = quorumOf(total);
  const survivedWith = (needed: number): Answer =>
    sites.filter((site) => running - runningIn(site) >= needed).map(({ name }) => name);
  const key = survivedWith(quorum);
  const [cluster, share] = isByzantine
    ? [
        'A Tendermint cluster has these voters (validators). They have equal voting power, and none of them lies.',
        'two thirds',
      ]
    : [`A ${protocol} cluster has these voting servers.`, 'half'];
  return {
    setting: [
      `${cluster} Now one whole site fails. No server comes back, the other sites stay connected, and the membership does not change.`,
    ],
    figures: [
      { kind: 'table', columns: ['site', 'voters'], rows: sites.map((site) => [site.name, describeVoters(site)]) },
    ],
    prompt: 'Which sites could be the one that fails, if the cluster is to go on committing?',
    form: { kind: 'several', options: sites.map(({ name }) => name) },
    key,
    witnesses: [
      { text: `A quorum is more than ${share} of all ${total} voters, which is ${quorum}.` },
      ...sites.map((site) => ({
        option: site.name,
        text: `Losing ${site.name} leaves ${running - runningIn(site)} running, which is ${key.includes(site.name) ? 'enough' : 'too few'}.`,
      })),
    ],
    misconceptions: [
      {
        answer: survivedWith(isByzantine ? (2 * total) / 3 : total / 2),
        text: `Exactly ${share} of the voters is not a quorum.`,
      },
      {
        answer: survivedWith(quorumOf(running)),
        text: 'Your answer fits a quorum that leaves out the server that was already down. It still counts as a member.',
      },
    ],
    guesses: [[], ...(isByzantine ? [survivedWith(majorityOf(total))] : [])],
    study: isByzantine
      ? { lesson: 'task-20-tendermint', card: 'what-does-the-lock-protect-and-from-what', puzzle: 'half-a-quorum' }
      : { lesson: 'production', card: 'placement-across-zones' },
  };
}

/** What is this cluster's commit latency? */
export function latencyQuestion(random: Random): QuizQuestion {
  const roundTrips = [LOCAL_ROUND_TRIP_MS, ...shuffled(REMOTE_ROUND_TRIPS_MS, random)];
  const sites = randomSites(random, random.between(3, 4)).map((site, i) => ({ ...site, ms: roundTrips[i] ?? 0 }));
  const total = sum(sites.map(({ voters }) => voters));
  const quorum = majorityOf(total);
  const nearestFirst = sites.toSorted((a, b) => a.ms - b.ms);
  const copiesAfter = (ms: number): number => sum(sites.filter((site) => site.ms <= ms).map(runningIn));
  const timeFor = (copies: number): number => nearestFirst.find(({ ms }) => copiesAfter(ms) >= copies)?.ms ?? 0;
  const latency = timeFor(quorum);
  const replies = nearestFirst.flatMap((site) => {
    const count = runningIn(site) - (site === sites[0] ? 1 : 0);
    return count > 0 && site.ms <= latency ? `${count} from site ${site.name} after ${site.ms} ms` : [];
  });
  return {
    setting: [
      'A Raft leader is one of the voters in site A. The table gives its round-trip time to a server in each site. All running followers are up to date, no message is lost, and disks and processing take no time.',
    ],
    figures: [
      {
        kind: 'table',
        columns: ['site', 'round trip', 'voters'],
        rows: sites.map((site) => [site.name, `${site.ms} ms`, describeVoters(site)]),
      },
    ],
    prompt: 'How many milliseconds after it receives a write can the leader commit it?',
    form: { kind: 'number', unit: 'ms' },
    key: [String(latency)],
    witnesses: [
      {
        text: `The leader sends to all followers at once, and needs copies on ${quorum} of the ${total} voters. It has one itself. Then the replies arrive: ${formatList(replies)}.`,
      },
    ],
    misconceptions: [
      {
        answer: [String(timeFor(copiesAfter(Infinity)))],
        text: 'Your answer is the time of the slowest follower. The leader waits only for a majority.',
      },
      {
        answer: [String(timeFor(Math.min(quorum + 1, copiesAfter(Infinity))))],
        text: 'Your answer waits for one more reply. The leader’s own copy counts towards the majority.',
      },
    ],
    study: { lesson: 'production', card: 'commit-latency-across-regions' },
  };
}

/** At most one voter is down, and every site has one that runs. */
function randomSites(random: Random, count: number): readonly Site[] {
  const degraded = random.pick(SITE_NAMES);
  return SITE_NAMES.slice(0, count).map((name) => {
    const voters = random.between(1, 3);
    return { name, voters, down: name === degraded && voters > 1 ? 1 : 0 };
  });
}

function describeVoters({ voters, down }: Site): string {
  return down === 0 ? String(voters) : `${voters}, of which ${down} is down`;
}

function runningIn({ voters, down }: Site): number {
  return voters - down;
}
