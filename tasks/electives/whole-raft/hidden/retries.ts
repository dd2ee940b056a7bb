import { connect, note, type Scenario } from '#harness/suite';
import type { KvOperation } from '#tasks/electives/whole-raft';
import { Driver, type Steps } from './driver.ts';
import { cas, read, scripted, withRetries, write } from './scenario.ts';

/** C1's operations take effect, but their replies are lost. C1 retries them only after the interlude. */
export function lostReplies(interludeName: string, tag: string, interlude: (driver: Driver) => Steps): Scenario {
  return scripted(
    `a reply is lost, and the client retries ${interludeName}`,
    { ...withRetries, tags: [tag] },
    function* (d) {
      yield* d.requireStableLeader();
      yield* d.requireResult('C1', write(1, 'y'));
      const operations: readonly KvOperation[] = [cas(1, 2, 'y'), write(4, 'y')];
      for (const operation of operations) {
        yield note('the reply to C1 is lost');
        yield { do: 'cut', links: d.servers.map((server) => [server, 'C1'] as const) };
        yield* d.begin('C1', operation);
        yield* d.inject('pause', ['C1']);
        d.assume('the leader applied the first attempt', yield* d.waitForApply(yield* d.requireLeader(), 500));
        for (const other of [read('y'), write(3, 'y')]) yield* d.requireResult('C2', other);
        yield* interlude(d);
        yield connect(d.servers);
        yield* d.inject('resume', ['C1']);
        d.assume('the retry got a result', (yield* d.waitForOutcome('C1', 5000))?.type === 'ok');
        yield* d.requireResult('C1', read('y'));
      }
    },
  );
}
