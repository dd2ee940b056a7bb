import type { Checklist } from '#mistake';

const commands = 'appends each write and cas with its clientId and seq';
const localState = 'answers no request from local state alone';
const outcomes = "converts a command's outcome into the client's reply";
const definiteErrors = 'returns a definite error only when the outcome is certain';
const register = 'specifies read, write and cas on a single register';
const partitioned = 'never serves a stale read from a partitioned server';
const confirming = 'confirms its leadership with a majority before it serves a read';
const clocks = "serves no stale read when the servers' clocks run at different speeds";
const mayCommit = 'does not report failure for a command that may still commit';
const once = 'executes an operation once, even if the client retries';
const earlierAttempt = 'does not report failure when an earlier attempt got no reply';
const noReply = 'reports an operation as unknown when no reply arrives';
const progress = 'makes progress with a majority and catches up after a partition';
const anyFault = 'stays linearizable despite crashes, partitions and message loss';
const anyOrder = 'stays linearizable in every order of events';

export const checklist: Checklist = [
  {
    step: 6,
    title:
      'a write or cas is answered from the local state machine, because it seems to change nothing or seems certain to fail',
    affects: ['onRequest'],
    tests: [localState, partitioned, anyFault, anyOrder],
  },
  {
    step: 6,
    title: 'a read without a log entry is answered before this leader has committed an entry of its own term',
    affects: ['onRequest'],
    tests: [partitioned, confirming, clocks, anyFault, anyOrder],
  },
  {
    step: 6,
    title:
      'a read without a log entry is answered before `lastApplied` has reached the `commitIndex` that the read must see',
    affects: ['onRequest'],
    tests: [partitioned, confirming, clocks, anyFault, anyOrder],
  },
  {
    step: 6,
    title: 'a request that waits together with others is dropped: it is neither answered nor proposed',
    affects: ['onRequest'],
    tests: [localState, partitioned, confirming, anyFault],
  },
  {
    step: 6,
    title: 'the server refuses a retry because the request is marked as in progress, even after its entry was lost',
    affects: ['onRequest'],
    tests: [once, progress, anyFault],
  },
  {
    step: 5,
    title:
      'after a timeout, the client asks the same server again, for example because `state.leaderId` still names it',
    affects: ['perform'],
    tests: [progress, anyFault],
  },
  {
    step: 5,
    title: 'error 13 ends the operation, or is returned as an `ok` result, instead of causing a retry',
    affects: ['perform'],
    tests: [mayCommit, once, earlierAttempt, progress, anyFault],
  },
  {
    step: 5,
    title:
      'after a timeout, the client always tries the next server in the list, whose stale hint sends it back to the silent one',
    affects: ['perform'],
    tests: [progress, anyFault],
  },
  {
    step: 5,
    title: "the client doesn't pause after an error, so it uses up its attempts before an election can finish",
    affects: ['perform'],
    tests: [mayCommit, once, progress, anyFault],
  },
  {
    step: 5,
    title: 'a late or duplicate reply in `onReply` is taken for the reply to the current attempt or operation',
    affects: ['perform'],
    tests: [once, earlierAttempt, anyFault],
  },
  {
    step: 4,
    title: 'errors 20 and 22 are treated as failures, although the operation was executed and its outcome is `ok`',
    affects: ['perform'],
    tests: [noReply, progress, anyFault],
  },
  {
    step: 4,
    title: '`state.seq` is not raised for every operation, for example not after one that ended without a result',
    affects: ['perform'],
    tests: [noReply, once, earlierAttempt, anyFault, anyOrder],
  },
  {
    step: 4,
    title: '`ctx.rpc` is not awaited inside the `try`, so `RpcTimeout` is never caught',
    affects: ['perform'],
    tests: [noReply, earlierAttempt],
  },
  {
    step: 4,
    title: "`perform` returns the server's reply itself, instead of an outcome of type `ok`, `fail` or `info`",
    affects: ['perform'],
    tests: [noReply],
  },
  {
    step: 3,
    title: "a read of `0`, `false` or `''` gets error 20, although only `null` means that the key is missing",
    affects: ['toReply'],
    tests: [outcomes, anyFault],
  },
  {
    step: 3,
    title: 'a read of a missing key gets `read_ok`, because the code looks for `undefined` instead of `null`',
    affects: ['toReply'],
    tests: [outcomes, definiteErrors],
  },
  {
    step: 3,
    title: "a failed cas gets error 22 before the code has checked for `'not-leader'` and `'unknown'`",
    affects: ['toReply'],
    tests: [outcomes, definiteErrors, mayCommit],
  },
  {
    step: 3,
    title: 'a cas that found another value gets error 13 or `cas_ok`, instead of the definite error 22',
    affects: ['toReply'],
    tests: [outcomes, definiteErrors],
  },
  {
    step: 2,
    title: "a read's reply is computed, but `onRequest` doesn't return it",
    affects: ['onRequest', 'toReply'],
    tests: [commands, outcomes],
  },
  {
    step: 2,
    title:
      "a server that doesn't lead drops the request, instead of passing it to `ctx.propose`, which sends the error",
    affects: ['onRequest'],
    tests: [commands, outcomes, progress],
  },
  {
    step: 2,
    title: "the command keeps the request's names: a write must become a `put`, and a cas needs `expected` and `value`",
    affects: ['onRequest'],
    tests: [commands],
  },
  {
    step: 2,
    title: '`onRequest` returns a reply for a proposed command, instead of leaving the reply to the node',
    affects: ['onRequest'],
    tests: [commands, outcomes],
  },
  {
    step: 1,
    title: "`0`, `false` or `''` counts as a missing key, although only `undefined` means that",
    affects: ['specify'],
    tests: [register],
  },
  {
    step: 1,
    title:
      'a cas compares objects with `===`, or as JSON text that depends on the order of fields, instead of with `isEqual`',
    affects: ['specify'],
    tests: [register],
  },
  {
    step: 1,
    title: 'a read or cas of a missing key is not answered with an error',
    affects: ['specify'],
    tests: [register],
  },
  {
    step: 1,
    title: "a read or a failed cas doesn't return the key's old `value` unchanged",
    affects: ['specify'],
    tests: [register],
  },
];
