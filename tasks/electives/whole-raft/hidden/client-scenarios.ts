// Runs in which a client is left without a reply.

import { connect, heal, note, wait, type Scenario } from '#harness/suite';
import type { KvOperation, NodeId } from '#tasks/electives/whole-raft';
import { casOp, readOp, writeOp } from './calls.ts';
import { Driver, type Steps } from './driver-scenarios.ts';
import { finalPhase, scripted, withRetries, type ClientSettings } from './scenarios.ts';

/** C1's operations take effect, but their replies are lost. C1 retries them only after the interlude. */
export function lostReplies(interludeName: string, tag: string, interlude: (driver: Driver) => Steps): Scenario {
  return scripted(
    `a reply is lost, and the client retries ${interludeName}`,
    { ...withRetries, tags: [tag] },
    function* (d) {
      yield* d.requireStableLeader();
      yield* d.requireResult('C1', writeOp(1, 'y'));
      const operations: readonly KvOperation[] = [casOp(1, 2, 'y'), writeOp(4, 'y')];
      for (const operation of operations) {
        yield note('the reply to C1 is lost');
        yield { do: 'cut', links: d.servers.map((server) => [server, 'C1'] as const) };
        yield* d.begin('C1', operation);
        yield* d.inject('pause', ['C1']);
        d.assume('the leader applied the first attempt', yield* d.waitForApply(yield* d.requireLeader(), 500));
        for (const other of [readOp('y'), writeOp(3, 'y')]) yield* d.requireResult('C2', other);
        yield* interlude(d);
        yield connect(d.servers);
        yield* d.inject('resume', ['C1']);
        d.assume('the retry got a result', (yield* d.waitForOutcome('C1', 5000))?.type === 'ok');
        yield* d.requireResult('C1', readOp('y'));
      }
    },
  );
}

/**
 * C1 behaves as usual. Each other client sends its first request to a server of its own, and waits long for the reply.
 */
export function withClientPerServer(settings: ClientSettings = {}, servers = 3): Partial<Scenario> {
  const start = Array.from(
    { length: servers },
    (_, i) => [`C${i + 2}`, { leaderId: `S${i + 1}`, timeoutMs: 2000, ...settings }] as const,
  );
  return { ...finalPhase, servers, clients: servers + 1, start: Object.fromEntries(start) };
}

export const clientOf = (server: NodeId): NodeId => `C${Number(server.slice(1)) + 1}`;

/** The client sends a single attempt, so it believes whatever the former leader says. */
export function pendingAtFormerLeader(fate: 'overwritten' | 'committed'): Scenario {
  const options = { ...withClientPerServer({ attemptsMax: 1, timeoutMs: 3000 }), tags: [`pending-${fate}`] };
  const name = `a leader is replaced while a client waits, and the client's entry is ${fate}`;
  return scripted(name, options, function* (d) {
    const old = yield* d.requireStableLeader();
    yield* d.requireResult('C1', writeOp(1));
    yield note(fate === 'committed' ? `${old} gets no replies` : `${old} is cut off`);
    yield { do: 'isolate', node: old, way: fate === 'committed' ? 'in' : 'both' };
    yield* d.begin(clientOf(old), writeOp(2));
    yield wait(100);
    d.assume('the client was waiting for the leader', d.hasHeard(old, clientOf(old)) && !d.run.isFree(clientOf(old)));
    yield connect(d.except(old));
    yield* d.requireLeader(d.except(old));
    for (const value of [1, 2]) yield* d.requireResult('C1', writeOp(value, 'y'));
    yield heal;
    yield* d.waitFor(() => d.run.isFree(clientOf(old)), 3000);
    yield* d.requireResult('C1', readOp());
  });
}
