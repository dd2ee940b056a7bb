import { lockRules, sample, table, test } from '#harness/suite';
import { anyAccesses, anyLog } from './fuzz.ts';
import { crashAfterEachWrite } from './last-writes.ts';
import { LogHistory } from './log-history.ts';
import { overlapRow, read, storageRow, write } from './storage-rows.ts';

/** Returns a history in which C1 has acquired the lock `a` in entry 1. */
const heldByC1 = (): LogHistory => new LogHistory().acquire('C1');

test('grants a lock to one client at a time', () => {
  const because = 'Only the holder, with its current token, may renew or release a lock.';
  return table({
    rule: lockRules.results,
    rows: [
      heldByC1()
        .acquire('C2')
        .acquire('C1')
        .acquire('C2', 'b')
        .row('basic', 'two clients try to acquire the same lock', 'A lock has one holder, and locks are independent.'),
      heldByC1().renew('C1', 1).acquire('C2').release('C1', 1).row('basic', 'a renewal and a release', because),
      heldByC1()
        .release('C1', 1)
        .release('C1', 1)
        .renew('C1', 1)
        .release('C1', 1, 'b')
        .row('free', 'a request for a lock that is not held', because),
      heldByC1()
        .release('C2', 1)
        .renew('C2', 1)
        .acquire('C3')
        .row('not-owner', "another client uses the holder's token", because),
      heldByC1()
        .expire(1)
        .acquire('C2')
        .release('C1', 1)
        .renew('C1', 1)
        .acquire('C3')
        .row('not-owner', 'a request from a former holder', because),
      heldByC1()
        .expire(1)
        .acquire('C1')
        .release('C1', 1)
        .renew('C1', 1)
        .acquire('C3')
        .row('not-owner', 'the holder uses its previous token', because),
    ],
  });
});

test('issues a higher fencing token with every grant', () => {
  const because = 'The storage server can tell the new holder from the old one only by a higher token.';
  return table({
    rule: lockRules.tokens,
    rows: [
      heldByC1()
        .release('C1', 1)
        .acquire('C2')
        .release('C2', 3)
        .acquire('C2')
        .row('same-server', 'a grant after a release', because),
      heldByC1().expire(1).acquire('C2').row('same-server', 'a grant after an expiry', because),
      heldByC1()
        .release('C1', 1)
        .acquire('C2')
        .release('C2', 3)
        .failOver(-20_000)
        .acquire('C3')
        .row('new-server', 'a grant after a leader change', because),
      heldByC1()
        .acquire('C2')
        .release('C1', 1)
        .acquire('C2')
        .row(
          'after-failure',
          'a grant after a failed acquire',
          'Only an acquire of a free lock gets a token, which must be higher than the last one.',
        ),
    ],
  });
});

test('returns the original result for a retried request', () => {
  const because =
    'A retry of a client\'s latest request gets the original result. An older request gets the error "stale". Neither request changes the lock.';
  return table({
    rule: lockRules.retries,
    rows: [
      heldByC1().retry(1).row('retry', 'a retry of an acquire whose reply was lost', because),
      heldByC1()
        .expire(1)
        .retry(1)
        .acquire('C2')
        .row('retry', 'a retry of an acquire after its lease has expired', because),
      heldByC1().acquire('C2').release('C1', 1).retry(2).row('retry', 'a retry of a failed acquire', because),
      heldByC1().release('C1', 1).retry(2).row('retry', 'a retry of a release', because),
      heldByC1()
        .release('C1', 1)
        .retry(1)
        .retry(2)
        .acquire('C2')
        .row('retry', 'a duplicate acquire arrives after the release', because),
      heldByC1().acquire('C1', 'b').retry(1).row('retry', 'an older request for another lock', because),
      heldByC1().failOver().retry(1).row('retry', 'a retry at a new leader', because),
      heldByC1().renew('C1', 1).retry(2).expire(2).row('retried-renewal', 'a retry of a renewal', because),
    ],
  });
});

const clockReason =
  'Each replica applies these entries at a different time, but all replicas must get the same results.';

test('expires a lease only when it applies a matching expire entry', () => {
  const staleExpiryReason = 'This expire entry refers to an earlier lease, so it must not end the current lease.';
  return table({
    rule: lockRules.results,
    rows: [
      heldByC1()
        .expire(1)
        .expire(1)
        .expire(1, 'b')
        .renew('C1', 1)
        .row(
          'expire',
          'an expire entry for the current lease',
          'An expire entry frees the lock, and a duplicate has no effect.',
        ),
      heldByC1()
        .wait(5000)
        .acquire('C2')
        .renew('C1', 1)
        .row('clock', 'five seconds pass between two entries', clockReason),
      heldByC1()
        .failOver()
        .acquire('C2')
        .renew('C1', 1)
        .row(
          'snapshot',
          'a replica starts from a snapshot',
          'A snapshot saves only state.machine, so the leases must be there.',
        ),
      heldByC1()
        .renew('C1', 1)
        .expire(1)
        .acquire('C2')
        .expire(2)
        .row('stale-expiry', 'a renewal comes before the expire entry in the log', staleExpiryReason),
      heldByC1()
        .release('C1', 1)
        .acquire('C2')
        .expire(1)
        .acquire('C3')
        .row('stale-expiry', 'the expire entry is applied after the lock has a new holder', staleExpiryReason),
    ],
  });
});

test('reports a lease as expired once its ttlMs has passed', async () => {
  const ttlReason =
    'Each lease has its own ttlMs. When that time has passed, findExpired must report the lease on every call until an entry ends or renews it.';
  const localClockReason =
    "This server doesn't know how old the lease is, so it counts the whole ttlMs on its own clock.";
  await table({
    rule: lockRules.results,
    rows: [
      heldByC1()
        .poll()
        .wait(5000)
        .acquire('C2')
        .renew('C1', 1)
        .row('clock', 'a replica that applies the entries slowly', clockReason),
      heldByC1()
        .poll()
        .wait(5000)
        .poll()
        .acquire('C2')
        .release('C1', 1)
        .row('clock', 'an expiry is proposed, but not applied', clockReason),
    ].map((row) => ({ ...row, explains: ['outcome'] })),
  });
  await table({
    rule: lockRules.lease,
    rows: [
      new LogHistory()
        .poll()
        .acquire('C1')
        .poll()
        .wait(399)
        .poll()
        .wait(2)
        .poll()
        .wait(50)
        .poll()
        .expire(1)
        .poll()
        .row('plain-lease', 'one lease', ttlReason),
      heldByC1()
        .acquire('C2', 'b', 100)
        .acquire('C3', 'c', 2000)
        .poll()
        .wait(150)
        .poll()
        .wait(300)
        .poll()
        .row('plain-lease', 'three leases', ttlReason),
      heldByC1()
        .poll()
        .wait(300)
        .renew('C1', 1, 'a', 800)
        .poll()
        .wait(750)
        .poll()
        .wait(100)
        .poll()
        .row('next-lease', 'a renewal with a longer ttlMs', ttlReason),
      heldByC1()
        .poll()
        .renew('C1', 1, 'a', 100)
        .poll()
        .wait(150)
        .poll()
        .row('next-lease', 'a renewal with a shorter ttlMs', ttlReason),
      heldByC1()
        .poll()
        .wait(300)
        .release('C1', 1)
        .acquire('C2')
        .poll()
        .wait(350)
        .poll()
        .row('next-lease', 'a new holder', ttlReason),
      heldByC1()
        .poll()
        .wait(300)
        .retry(1)
        .acquire('C2')
        .renew('C2', 1)
        .poll()
        .wait(150)
        .poll()
        .row('no-extension', 'a retry and failed requests', ttlReason),
      ...[20_000, -20_000].map((offsetMs) =>
        heldByC1()
          .poll()
          .failOver(offsetMs)
          .poll()
          .wait(350)
          .poll()
          .wait(100)
          .poll()
          .row('inherited', `a new leader whose clock is ${offsetMs > 0 ? 'ahead' : 'behind'}`, localClockReason),
      ),
    ],
  });
  await sample(anyLog, 60);
});

const fenceReason =
  'The storage server rejects only tokens below the highest one seen for that lock. A rejected request changes nothing.';
const restartReason = 'The storage server must persist every change to a token or value before it replies.';

// Step 4 ignores the tokens of reads, so no read here has a token that would matter.
test('rejects late writes, even after a crash', async () => {
  await table({
    rule: lockRules.lateWrites,
    rows: [
      storageRow('same-token', 'one holder', [read(3), write(3, 1), write(3, 0), read(3)], fenceReason),
      storageRow(
        'after-write',
        'a late write from a former holder',
        [write(9, 'x'), write(10, 'y'), write(9, 'z'), write(9, 'z'), read(10)],
        fenceReason,
      ),
      storageRow('two-locks', 'two locks', [write(7, 'x'), write(2, 'y', 'b'), read(7), read(2, 'b')], fenceReason),
      storageRow('restart', 'a crash after a write', [write(2, 'x'), 'restart', write(1, 'y'), read(2)], restartReason),
      storageRow(
        'restart',
        'a crash after a write with a known token',
        [read(2), write(2, 'x'), 'restart', read(2)],
        restartReason,
      ),
      storageRow(
        'restart',
        'a crash after two writes with one token',
        [write(2, 'x'), write(2, 'y'), 'restart', read(2)],
        restartReason,
      ),
    ],
  });
  // These rows blame an await, so they run only on code that handles one request at a time correctly.
  await table({
    rule: lockRules.lateWrites,
    rows: [
      overlapRow('two writes overlap, the late one first', write(1, 'x'), write(2, 'y'), [read(2)]),
      overlapRow('two writes overlap, the late one last', write(2, 'y'), write(1, 'x'), [read(2)]),
    ],
  });
  await crashAfterEachWrite();
});

test('rejects a former holder once a later one has used the value', async () => {
  await table({
    rule: lockRules.fencing,
    rows: [
      storageRow(
        'after-write',
        'a late read from a former holder',
        [write(5, 'x'), read(3), write(4, 'y')],
        fenceReason,
      ),
      storageRow(
        'after-read',
        "a late write arrives after the new holder's read",
        [read(1), read(2), write(1, 1), write(2, 1)],
        'A read must also raise the highest token. Otherwise the late write succeeds, and the new holder then overwrites a value that it never read.',
      ),
      storageRow(
        'restart',
        'a crash after a write of the same value',
        [write(1, 'x'), write(2, 'x'), 'restart', read(1)],
        restartReason,
      ),
      storageRow('restart', 'a crash after a read', [write(1, 'x'), read(2), 'restart', write(1, 'y')], restartReason),
    ],
  });
  // These rows blame an await, so they run only on code that handles one request at a time correctly.
  await table({
    rule: lockRules.fencing,
    rows: [
      overlapRow('the new holder reads during a late write', write(1, 'x'), read(2)),
      overlapRow('the new holder writes during a late write', write(1, 'x'), write(2, 'y')),
      overlapRow("a late write arrives during the new holder's read", read(2), write(1, 'x')),
      overlapRow("a late write arrives during the new holder's write", write(2, 'y'), write(1, 'x')),
    ],
  });
  await sample(anyAccesses, 30);
});
