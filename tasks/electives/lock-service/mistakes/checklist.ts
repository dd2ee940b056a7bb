import type { Checklist } from '#mistake';

const grants = 'grants a lock to one client at a time';
const tokens = 'issues a higher fencing token with every grant';
const retries = 'returns the original result for a retried request';
const expireEntry = 'expires a lease only when it applies a matching expire entry';
const deadlines = 'reports a lease as expired once its ttlMs has passed';
const lateWrites = 'rejects late writes, even after a crash';
const formerHolder = 'rejects a former holder once a later one has used the value';
const pausedHolder = 'loses no update when a lock holder pauses';
const failover = 'handles lost replies, crashed lock holders and leader changes';
const randomFaults = 'keeps the lock service correct under random faults';
const anyOrder = 'loses no update in any order of an expiry, a late write and a crash';

export const checklist: Checklist = [
  {
    step: 5,
    title: 'a read stores its token without calling `ctx.persist()`, so a restart forgets that token',
    affects: ['onRead', 'onWrite'],
  },
  {
    step: 5,
    title: 'a read of a lock without a value returns early, before its token is checked and stored',
    affects: ['onRead', 'onWrite'],
  },
  {
    step: 5,
    title: "a read with a lower token is answered or lowers the stored token, instead of getting `'fenced'`",
    affects: ['onRead', 'onWrite'],
  },
  {
    step: 4,
    title: 'a token that equals the stored one is rejected, although a holder uses its token many times',
    affects: ['onRead', 'onWrite'],
    tests: [lateWrites, formerHolder, pausedHolder, failover, anyOrder],
  },
  {
    step: 4,
    title: 'a read returns `undefined` for a missing value, or `null` for a stored value such as 0',
    affects: ['onRead', 'onWrite'],
    tests: [lateWrites],
  },
  {
    step: 4,
    title:
      "a write calls `ctx.persist()` only if its token is higher than the stored one, so the same holder's next value is not saved",
    affects: ['onRead', 'onWrite'],
    tests: [lateWrites, formerHolder, randomFaults, anyOrder],
  },
  {
    step: 4,
    title: 'all locks share one highest token, instead of each having its own in `state.fences`',
    affects: ['onRead', 'onWrite'],
    tests: [lateWrites, randomFaults],
  },
  {
    step: 3,
    title:
      "a lease is reported only once, or its deadline is deleted when it is reported, although the `'expire'` can be lost",
    affects: ['applyEntry', 'findExpired'],
    tests: [deadlines, failover, randomFaults],
  },
  {
    step: 3,
    title: 'every call of `findExpired` computes the deadline anew from `ctx.now()`, so the deadline is never reached',
    affects: ['applyEntry', 'findExpired'],
    tests: [deadlines, failover, pausedHolder],
  },
  {
    step: 3,
    title: '`findExpired` changes `state.machine`: it deletes a lease, or stores a time there',
    affects: ['applyEntry', 'findExpired'],
    tests: [deadlines, failover, randomFaults],
  },
  {
    step: 3,
    title: 'a retried or failed request restarts the deadline of the current lease',
    affects: ['applyEntry', 'findExpired'],
    tests: [deadlines],
  },
  {
    step: 3,
    title: '`findExpired` stops at the first expired lease, instead of returning all of them',
    affects: ['applyEntry', 'findExpired'],
    tests: [deadlines],
  },
  {
    step: 2,
    title: 'only successful results are saved, so the retry of a failed request is executed again',
    affects: ['applyEntry'],
    tests: [retries, randomFaults],
  },
  {
    step: 2,
    title: "a request with a lower `seq` is executed or replaces the saved `seq`, instead of only getting `'stale'`",
    affects: ['applyEntry'],
    tests: [retries, randomFaults],
  },
  {
    step: 2,
    title: 'the latest `seq` is kept per lock, although each client numbers its requests across all locks',
    affects: ['applyEntry'],
    tests: [retries, randomFaults],
  },
  {
    step: 2,
    title:
      'a Map is used with brackets, as in `map[client]`, instead of `get` and `set`, so a snapshot loses those values',
    affects: ['applyEntry'],
    tests: [retries, failover, randomFaults],
  },
  {
    step: 2,
    title: "an `'expire'` can be taken for a retry, although it has no `client` and no `seq`",
    affects: ['applyEntry'],
    tests: [retries, expireEntry, deadlines, failover],
  },
  {
    step: 1,
    title: "an acquire succeeds for the client that already holds the lock, instead of failing with `'held'`",
    affects: ['applyEntry'],
    tests: [grants],
  },
  {
    step: 1,
    title: 'a renew, release or expire assumes that the lock has a lease, although the lock may be free',
    affects: ['applyEntry'],
    tests: [grants, expireEntry],
  },
  {
    step: 1,
    title:
      'a command that fails still changes the lock, for example its holder, its token or the index that began its lease',
    affects: ['applyEntry'],
    tests: [grants, tokens, expireEntry],
  },
  {
    step: 1,
    title:
      'the leases or a token counter are kept in `state.own` or in a module variable, which a snapshot does not save',
    affects: ['applyEntry'],
    tests: [tokens, expireEntry, failover, randomFaults],
  },
  {
    step: 1,
    title: 'a successful release or expire does not free the lock, so the next acquire fails',
    affects: ['applyEntry'],
    tests: [grants, tokens, expireEntry],
  },
];
