import { swarm, type FuzzTarget, type Random } from '#harness/suite';
import { changingMajorities, unevenFollowers } from './majorities.ts';
import { runAll } from './scenario.ts';
import { electionSpace, requestSpace, snapshotSpace } from './spaces.ts';

function checkMajorities(random: Random): Promise<void> {
  const servers = random.pick([3, 3, 3, 4, 5]);
  return runAll(1, random.chance(0.5) ? unevenFollowers(servers) : changingMajorities(servers, 'snapshots'));
}

/** A new kind of case follows an old one, because another target would change what the released seeds draw. */
export const targets: readonly FuzzTarget[] = [
  swarm(electionSpace),
  { ...swarm(requestSpace), weight: 2, followUp: checkMajorities },
  { ...swarm(snapshotSpace, { converges: true }), weight: 2 },
];
