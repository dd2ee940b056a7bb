import type { Checklist } from '#mistake';

const comparing = 'compares ballots in the correct order';
const creating = 'creates higher ballots that are unique to each proposer';
const preparing = 'persists a new ballot and sends prepares to at least a majority';
const promising = 'promises higher ballots and rejects lower ones';
const reporting = 'reports the accepted ballot and value in its promise';
const persisting = 'persists a promise before replying';
const counting = 'starts phase 2 exactly once, after a majority promises the ballot';
const afterNack = 'retries with a higher ballot than the nack reports';
const neverReused = 'never reuses a ballot, even after a crash';
const keptPromise = 'keeps its promise despite crashes and slow disk writes';
const retrying = 'retries until a majority promises, and never replaces a chosen value';
const progress = 'gets a value chosen despite rejections and lost messages';
const anyFault = 'chooses one value despite crashes, lost messages and other proposers';
const anyOrder = 'lets two proposers choose only one value, in any message order';
const anyCrash = 'remembers its promises and ballots after a crash at any point';

export const checklist: Checklist = [
  {
    step: 7,
    title: '`onNack` restarts the `retry` timer with a fixed wait, which replaces the random one',
    affects: ['onNack', 'startPrepare'],
    tests: [progress, anyFault],
  },
  {
    step: 7,
    title:
      'the random part of the wait is always under 1 ms, because `ctx.random()` is not scaled, or is rounded before it is scaled',
    affects: ['startPrepare', 'onNack'],
    tests: [progress, anyFault],
  },
  {
    step: 6,
    title: '`ctx.persist()` is called before `promised` is set, so the disk gets the previous promise',
    affects: ['onPrepare'],
    tests: [persisting, keptPromise, anyFault, anyCrash],
  },
  {
    step: 6,
    title: 'only some promises are persisted, such as the first one, or those of an acceptor that has voted',
    affects: ['onPrepare'],
    tests: [persisting, keptPromise, anyFault, anyCrash],
  },
  {
    step: 6,
    title: '`onPrepare` reads the last vote, and then awaits before it sets `promised`, so it can miss a newer vote',
    affects: ['onPrepare'],
    tests: [keptPromise, anyFault, anyOrder, anyCrash],
  },
  {
    step: 5,
    title:
      '`onNack` overwrites `lastBallot` without comparing, or compares before an `await`, so a late nack can lower it',
    affects: ['onNack'],
    tests: [afterNack, neverReused, anyFault],
  },
  {
    step: 5,
    title:
      "`onNack` doesn't raise `lastBallot` to the nack's `promised`: it stores `n`, or ignores nacks for accept requests",
    affects: ['onNack', 'startPrepare'],
    tests: [afterNack, retrying, progress],
  },
  {
    step: 5,
    title: 'the `retry` timer is not set in every `startPrepare`, but for example only after a nack',
    affects: ['startPrepare', 'onNack'],
    tests: [afterNack, retrying, progress, anyFault],
  },
  {
    step: 5,
    title:
      'the `retry` timer is cancelled after promises or a nack, so an attempt that then gets stuck is never repeated',
    affects: ['startPrepare', 'onPromise', 'onNack'],
    tests: [retrying, progress, anyFault],
  },
  {
    step: 5,
    title: 'every attempt asks the same majority, so one acceptor that is down blocks the proposer',
    affects: ['startPrepare'],
    tests: [retrying, progress, anyFault],
  },
  {
    step: 4,
    title: 'phase 2 starts again when another promise, or a duplicate, arrives after the majority',
    affects: ['onPromise'],
    tests: [counting],
  },
  {
    step: 4,
    title: 'the promises of the previous ballot are still in `state.promises` when a new ballot starts',
    affects: ['startPrepare', 'onPromise'],
    tests: [counting, retrying, anyFault, anyOrder],
  },
  {
    step: 4,
    title: 'ballot objects are compared with `===` or `!==`, instead of with `compareBallots`',
    affects: ['onPromise'],
    tests: [counting, retrying],
  },
  {
    step: 4,
    title: 'the proposer waits for more promises than it needs: more than half of `ctx.peers` is enough',
    affects: ['onPromise', 'startPrepare'],
    tests: [counting, retrying, progress],
  },
  {
    step: 4,
    title:
      'a promise is checked against `state.ballot` before an `await`, and counted afterwards, when a new ballot may have started',
    affects: ['onPromise', 'startPrepare'],
    tests: [counting, retrying, anyFault, anyOrder],
  },
  {
    step: 3,
    title: 'the comparison with `promised` is reversed, so higher ballots get the nack',
    affects: ['onPrepare', 'compareBallots'],
    tests: [promising, reporting],
  },
  {
    step: 3,
    title:
      'ballots are compared with `<` or `>` instead of `compareBallots`, so their rounds are not compared as numbers',
    affects: ['onPrepare', 'compareBallots'],
    tests: [promising, reporting],
  },
  {
    step: 3,
    title: 'the ballot is compared with `promised` even when `promised` is `null`',
    affects: ['onPrepare', 'compareBallots'],
    tests: [promising, reporting],
  },
  {
    step: 3,
    title: "the acceptor returns a promise, but doesn't record the ballot in `state.promised`",
    affects: ['onPrepare'],
    tests: [promising],
  },
  {
    step: 3,
    title: "the reply's `n` is not the prepare's ballot, or a nack's `promised` is not the acceptor's",
    affects: ['onPrepare'],
    tests: [promising, reporting],
  },
  {
    step: 2,
    title: 'the prepares are sent before `ctx.persist()` is called, or it is never called',
    affects: ['startPrepare'],
    tests: [preparing, neverReused, anyCrash],
  },
  {
    step: 2,
    title: 'the new ballot is not in both `ballot` and `lastBallot` when `ctx.persist()` is called',
    affects: ['startPrepare'],
    tests: [preparing, neverReused, anyCrash],
  },
  {
    step: 2,
    title: 'the new ballot is built from `state.ballot` instead of `lastBallot`, the highest one used or seen',
    affects: ['startPrepare', 'nextBallot'],
    tests: [preparing, afterNack, neverReused, anyCrash],
  },
  {
    step: 1,
    title: '`nextBallot` keeps the round of `highest`, so a proposer with a lower name gets a lower ballot',
    affects: ['nextBallot', 'compareBallots'],
    tests: [creating],
  },
  {
    step: 1,
    title:
      "`nextBallot` changes `highest` or keeps its `id`, instead of returning a new ballot with this proposer's `id`",
    affects: ['nextBallot'],
    tests: [creating],
  },
  {
    step: 1,
    title: '`compareBallots` subtracts the names, which gives `NaN`, or compares only a part of them',
    affects: ['compareBallots'],
    tests: [comparing, creating],
  },
  {
    step: 1,
    title: "`compareBallots` has its signs reversed, or doesn't return 0 for two copies of one ballot",
    affects: ['compareBallots'],
    tests: [comparing, creating],
  },
];
