// Calls the four functions directly, and compares each result with a model. applyEntry must depend on the log alone,
// and findExpired must report a lease once its ttlMs has passed on this server's clock. onRead and onWrite must reject
// a token below the highest one that they have seen for that lock, even after a restart.

import { lockRules, sample, table, test } from '#harness/suite';
import { heldByC1, LogHistory, readWith, writeWith } from './calls.ts';
import { anyAccesses, anyLog } from './fuzz.ts';
import { crashAfterEachWrite } from './last-write-scenarios.ts';
import { historyRow, overlapRow, storageRow } from './rows.ts';

const clockReason =
  'Each replica applies these entries at a different time, but all replicas must get the same results.';
const fenceReason =
  'The storage server rejects only tokens below the highest one seen for that lock. A rejected request changes nothing.';
const restartReason = 'The storage server must persist every change to a token or value before it replies.';

test('grants a lock to one client at a time', () => {
  const because = 'Only the holder, with its current token, may renew or release a lock.';
  return table({
    rule: lockRules.results,
    rows: [
      historyRow({
        name: 'two clients try to acquire the same lock',
        tags: ['basic'],
        history: heldByC1().acquire('C2').acquire('C1').acquire('C2', 'b'),
        because: 'A lock has one holder, and locks are independent.',
      }),
      historyRow({
        name: 'a renewal and a release',
        tags: ['basic'],
        history: heldByC1().renew('C1', 1).acquire('C2').release('C1', 1),
        because,
      }),
      historyRow({
        name: 'a request for a lock that is not held',
        tags: ['free'],
        history: heldByC1().release('C1', 1).release('C1', 1).renew('C1', 1).release('C1', 1, 'b'),
        because,
      }),
      historyRow({
        name: "another client uses the holder's token",
        tags: ['not-owner'],
        history: heldByC1().release('C2', 1).renew('C2', 1).acquire('C3'),
        because,
      }),
      historyRow({
        name: 'a request from a former holder',
        tags: ['not-owner'],
        history: heldByC1().expire(1).acquire('C2').release('C1', 1).renew('C1', 1).acquire('C3'),
        because,
      }),
      historyRow({
        name: 'the holder uses its previous token',
        tags: ['not-owner'],
        history: heldByC1().expire(1).acquire('C1').release('C1', 1).renew('C1', 1).acquire('C3'),
        because,
      }),
    ],
  });
});

test('issues a higher fencing token with every grant', () => {
  const because = 'The storage server can tell the new holder from the old one only by a higher token.';
  return table({
    rule: lockRules.tokens,
    rows: [
      historyRow({
        name: 'a grant after a release',
        tags: ['same-server'],
        history: heldByC1().release('C1', 1).acquire('C2').release('C2', 3).acquire('C2'),
        because,
      }),
      historyRow({
        name: 'a grant after an expiry',
        tags: ['same-server'],
        history: heldByC1().expire(1).acquire('C2'),
        because,
      }),
      historyRow({
        name: 'a grant after a leader change',
        tags: ['new-server'],
        history: heldByC1().release('C1', 1).acquire('C2').release('C2', 3).failOver(-20_000).acquire('C3'),
        because,
      }),
      historyRow({
        name: 'a grant after a failed acquire',
        tags: ['after-failure'],
        history: heldByC1().acquire('C2').release('C1', 1).acquire('C2'),
        because: 'Only an acquire of a free lock gets a token, which must be higher than the last one.',
      }),
    ],
  });
});

test('returns the original result for a retried request', () => {
  const because =
    'A retry of a client\'s latest request gets the original result. An older request gets the error "stale". Neither request changes the lock.';
  return table({
    rule: lockRules.retries,
    rows: [
      historyRow({
        name: 'a retry of an acquire whose reply was lost',
        tags: ['retry'],
        history: heldByC1().retry(1),
        because,
      }),
      historyRow({
        name: 'a retry of an acquire after its lease has expired',
        tags: ['retry'],
        history: heldByC1().expire(1).retry(1).acquire('C2'),
        because,
      }),
      historyRow({
        name: 'a retry of a failed acquire',
        tags: ['retry'],
        history: heldByC1().acquire('C2').release('C1', 1).retry(2),
        because,
      }),
      historyRow({
        name: 'a retry of a release',
        tags: ['retry'],
        history: heldByC1().release('C1', 1).retry(2),
        because,
      }),
      historyRow({
        name: 'a duplicate acquire arrives after the release',
        tags: ['retry'],
        history: heldByC1().release('C1', 1).retry(1).retry(2).acquire('C2'),
        because,
      }),
      historyRow({
        name: 'an older request for another lock',
        tags: ['retry'],
        history: heldByC1().acquire('C1', 'b').retry(1),
        because,
      }),
      historyRow({
        name: 'a retry at a new leader',
        tags: ['retry'],
        history: heldByC1().failOver().retry(1),
        because,
      }),
      historyRow({
        name: 'a retry of a renewal',
        tags: ['retried-renewal'],
        history: heldByC1().renew('C1', 1).retry(2).expire(2),
        because,
      }),
    ],
  });
});

test('expires a lease only when it applies a matching expire entry', () => {
  const staleExpiryReason = 'This expire entry refers to an earlier lease, so it must not end the current lease.';
  return table({
    rule: lockRules.results,
    rows: [
      historyRow({
        name: 'an expire entry for the current lease',
        tags: ['expire'],
        history: heldByC1().expire(1).expire(1).expire(1, 'b').renew('C1', 1),
        because: 'An expire entry frees the lock, and a duplicate has no effect.',
      }),
      historyRow({
        name: 'five seconds pass between two entries',
        tags: ['clock'],
        history: heldByC1().wait(5000).acquire('C2').renew('C1', 1),
        because: clockReason,
      }),
      historyRow({
        name: 'a replica starts from a snapshot',
        tags: ['snapshot'],
        history: heldByC1().failOver().acquire('C2').renew('C1', 1),
        because: 'A snapshot saves only state.machine, so the leases must be there.',
      }),
      historyRow({
        name: 'a renewal comes before the expire entry in the log',
        tags: ['stale-expiry'],
        history: heldByC1().renew('C1', 1).expire(1).acquire('C2').expire(2),
        because: staleExpiryReason,
      }),
      historyRow({
        name: 'the expire entry is applied after the lock has a new holder',
        tags: ['stale-expiry'],
        history: heldByC1().release('C1', 1).acquire('C2').expire(1).acquire('C3'),
        because: staleExpiryReason,
      }),
    ],
  });
});

test('reports a lease as expired once its ttlMs has passed', async () => {
  const ttlReason =
    'Each lease has its own ttlMs. When that time has passed, findExpired must report the lease on every call until an entry ends or renews it.';
  const localClockReason =
    "This server doesn't know how old the lease is, so it counts the whole ttlMs on its own clock.";
  // Only a log entry ends a lease. Neither the time nor a call of findExpired may change a later result.
  await table({
    rule: lockRules.results,
    rows: [
      historyRow({
        name: 'a replica that applies the entries slowly',
        tags: ['clock'],
        history: heldByC1().poll().wait(5000).acquire('C2').renew('C1', 1),
        because: clockReason,
      }),
      historyRow({
        name: 'an expiry is proposed, but not applied',
        tags: ['clock'],
        history: heldByC1().poll().wait(5000).poll().acquire('C2').release('C1', 1),
        because: clockReason,
      }),
    ].map((row) => ({ ...row, explains: ['outcome'] })),
  });
  // The polls come before and after the end of each lease, which lasts 400 ms unless the row says otherwise.
  await table({
    rule: lockRules.lease,
    rows: [
      historyRow({
        name: 'one lease',
        tags: ['plain-lease'],
        history: new LogHistory()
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
          .poll(),
        because: ttlReason,
      }),
      historyRow({
        name: 'three leases',
        tags: ['plain-lease'],
        history: heldByC1().acquire('C2', 'b', 100).acquire('C3', 'c', 2000).poll().wait(150).poll().wait(300).poll(),
        because: ttlReason,
      }),
      historyRow({
        name: 'a renewal with a longer ttlMs',
        tags: ['next-lease'],
        history: heldByC1().poll().wait(300).renew('C1', 1, 'a', 800).poll().wait(750).poll().wait(100).poll(),
        because: ttlReason,
      }),
      historyRow({
        name: 'a renewal with a shorter ttlMs',
        tags: ['next-lease'],
        history: heldByC1().poll().renew('C1', 1, 'a', 100).poll().wait(150).poll(),
        because: ttlReason,
      }),
      historyRow({
        name: 'a renewal with the same ttlMs',
        tags: ['next-lease'],
        history: heldByC1().poll().wait(300).renew('C1', 1).poll().wait(350).poll().wait(100).poll(),
        because: ttlReason,
      }),
      historyRow({
        name: 'a new holder',
        tags: ['next-lease'],
        history: heldByC1().poll().wait(300).release('C1', 1).acquire('C2').poll().wait(350).poll(),
        because: ttlReason,
      }),
      historyRow({
        name: 'a retry and failed requests',
        tags: ['no-extension'],
        history: heldByC1().poll().wait(300).retry(1).acquire('C2').renew('C2', 1).poll().wait(150).poll(),
        because: ttlReason,
      }),
      // A deadline from the old leader's clock would end the lease 20 seconds too early or too late.
      ...[20_000, -20_000].map((offsetMs) =>
        historyRow({
          name: `a new leader whose clock is ${offsetMs > 0 ? 'ahead' : 'behind'}`,
          tags: ['inherited'],
          history: heldByC1().poll().failOver(offsetMs).poll().wait(350).poll().wait(100).poll(),
          because: localClockReason,
        }),
      ),
    ],
  });
  // Random logs of three clients and three locks, with polls, pauses and changes of leader.
  await sample(anyLog, 100);
});

// Step 4 ignores the tokens of reads, so no read here has a token that would matter.
test('rejects late writes, even after a crash', async () => {
  // One request at a time. A restart keeps only what the server has persisted.
  await table({
    rule: lockRules.lateWrites,
    rows: [
      storageRow({
        name: 'one holder',
        tags: ['same-token'],
        events: [readWith(3), writeWith(3, 1), writeWith(3, 0), readWith(3)],
        because: fenceReason,
      }),
      storageRow({
        name: 'a late write from a former holder',
        tags: ['after-write'],
        events: [writeWith(9, 'x'), writeWith(10, 'y'), writeWith(9, 'z'), writeWith(9, 'z'), readWith(10)],
        because: fenceReason,
      }),
      storageRow({
        name: 'two locks',
        tags: ['two-locks'],
        events: [writeWith(7, 'x'), writeWith(2, 'y', 'b'), readWith(7), readWith(2, 'b')],
        because: fenceReason,
      }),
      storageRow({
        name: 'a crash after a write',
        tags: ['restart'],
        events: [writeWith(2, 'x'), 'restart', writeWith(1, 'y'), readWith(2)],
        because: restartReason,
      }),
      storageRow({
        name: 'a crash after a write with a known token',
        tags: ['restart'],
        events: [readWith(2), writeWith(2, 'x'), 'restart', readWith(2)],
        because: restartReason,
      }),
      storageRow({
        name: 'a crash after two writes with one token',
        tags: ['restart'],
        events: [writeWith(2, 'x'), writeWith(2, 'y'), 'restart', readWith(2)],
        because: restartReason,
      }),
    ],
  });
  // These rows blame an await, so they run only on code that handles one request at a time correctly.
  await table({
    rule: lockRules.lateWrites,
    rows: [
      overlapRow({
        name: 'two writes overlap, the late one first',
        first: writeWith(1, 'x'),
        second: writeWith(2, 'y'),
        reads: [readWith(2)],
      }),
      overlapRow({
        name: 'two writes overlap, the late one last',
        first: writeWith(2, 'y'),
        second: writeWith(1, 'x'),
        reads: [readWith(2)],
      }),
    ],
  });
  // A row restarts the server only after all its disk writes. Here it crashes after each one, which shows whether a
  // value reaches the disk before its token.
  await crashAfterEachWrite();
});

test('rejects a former holder once a later one has used the value', async () => {
  // Reads are fenced too, and their tokens must be remembered like those of writes.
  await table({
    rule: lockRules.fencing,
    rows: [
      storageRow({
        name: 'a late read from a former holder',
        tags: ['after-write'],
        events: [writeWith(5, 'x'), readWith(3), writeWith(4, 'y')],
        because: fenceReason,
      }),
      storageRow({
        name: "a late write arrives after the new holder's read",
        tags: ['after-read'],
        events: [readWith(1), readWith(2), writeWith(1, 1), writeWith(2, 1)],
        because:
          'A read must also raise the highest token. Otherwise the late write succeeds, and the new holder then overwrites a value that it never read.',
      }),
      storageRow({
        name: 'a crash after a write of the same value',
        tags: ['restart'],
        events: [writeWith(1, 'x'), writeWith(2, 'x'), 'restart', readWith(1)],
        because: restartReason,
      }),
      storageRow({
        name: 'a crash after a read',
        tags: ['restart'],
        events: [writeWith(1, 'x'), readWith(2), 'restart', writeWith(1, 'y')],
        because: restartReason,
      }),
    ],
  });
  // These rows blame an await, so they run only on code that handles one request at a time correctly.
  await table({
    rule: lockRules.fencing,
    rows: [
      overlapRow({ name: 'the new holder reads during a late write', first: writeWith(1, 'x'), second: readWith(2) }),
      overlapRow({
        name: 'the new holder writes during a late write',
        first: writeWith(1, 'x'),
        second: writeWith(2, 'y'),
      }),
      // The value stays the same, because it does no harm if the late read returns the newer one.
      overlapRow({
        name: 'the new holder writes during a late read',
        before: [writeWith(1, 'x')],
        first: readWith(1),
        second: writeWith(2, 'x'),
      }),
      overlapRow({
        name: "a late write arrives during the new holder's read",
        first: readWith(2),
        second: writeWith(1, 'x'),
      }),
      overlapRow({
        name: "a late write arrives during the new holder's write",
        first: writeWith(2, 'y'),
        second: writeWith(1, 'x'),
      }),
    ],
  });
  // Random reads, writes and restarts, with five adjacent tokens and two locks.
  await sample(anyAccesses, 100);
});
