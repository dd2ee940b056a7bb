import { swarm, type FuzzTarget, type Random } from '#harness/suite';
import { changingMajorities, unevenFollowers } from './majorities.ts';
import { runAll } from './scenario.ts';
import { runFocusedSearch, runSearches, type Feature } from './search.ts';
import { recoverySizes, replicationSizes, retrySizes, snapshotSizes } from './sizes.ts';
import { electionSpace, requestSpace, snapshotSpace } from './spaces.ts';

function checkMajorities(random: Random): Promise<void> {
  const servers = random.pick([3, 3, 3, 4, 5]);
  return runAll(1, random.chance(0.5) ? unevenFollowers(servers) : changingMajorities(servers, 'snapshots'));
}

function searchesOf(...features: readonly Feature[]): FuzzTarget['check'] {
  return async (random) => {
    for (const feature of features) await runSearches(feature, [random.pick([3, 3, 3, 4, 5, 5])], 1);
    for (const feature of features) {
      const focus = random.pick(['vote', 'lost-election', feature === 'crashes' ? 'disk' : 'vote'] as const);
      await runFocusedSearch(feature, focus, 1, random.pick([3, 5]));
    }
  };
}

/** A new kind of case follows an old one, because another target would change what the released seeds draw. */
export const targets: readonly FuzzTarget[] = [
  { ...swarm(electionSpace), search: searchesOf('elections', 'replication', 'crashes') },
  {
    ...swarm(requestSpace, { outlasts: true, sizes: [replicationSizes, retrySizes] }),
    weight: 2,
    followUp: checkMajorities,
    search: searchesOf('replication', 'crashes', 'retries'),
  },
  {
    ...swarm(snapshotSpace, { converges: true, outlasts: true, sizes: [recoverySizes, snapshotSizes] }),
    weight: 2,
    search: searchesOf('crashes', 'snapshots'),
  },
];
