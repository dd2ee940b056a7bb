import type { Checklist } from '#mistake';

const choosing = 'picks the value of the highest ballot reported in the promises';
const announcing = 'announces any value once, when a majority has voted for it';
const requesting = 'sends the same accept request to at least a majority';
const accepting = 'accepts a ballot unless it has promised a higher one';
const raising = 'updates its promised ballot when it accepts a higher ballot';
const persisting = 'persists an accepted value before replying';
const oneBallot = 'learns a value when a majority accepts it under one ballot';
const keptValue = 'keeps a chosen value when another proposer starts a ballot';
const highestValue = "proposes the highest ballot's value if promises report several values";
const notEarly = 'does not learn a value before it is chosen';
const keptVotes = 'keeps accepted values despite crashes and slow disk writes';
const progress = 'gets a value chosen, and every proposer learns it';
const anyFault = 'chooses one value despite crashes, lost messages and other proposers';
const anyOrder = 'chooses one value, regardless of message order';
const thirdBallot = 'never lets a third ballot change the chosen value';

export const checklist: Checklist = [
  {
    step: 5,
    title:
      'a ballot becomes a key through `String(n)` or a template string, which is the same for all objects; `keyOf(n)` tells them apart',
    affects: ['onAccepted', 'startAccept'],
    tests: [oneBallot, notEarly, anyFault, anyOrder, thirdBallot],
  },
  {
    step: 5,
    title: 'a late vote for an older ballot replaces or clears votes for the current ballot',
    affects: ['onAccepted'],
    tests: [oneBallot, progress, anyFault],
  },
  {
    step: 5,
    title: 'ballots are compared with `===` or by their fields, instead of with `ctx.compare`',
    affects: ['onAccepted'],
    tests: [announcing, oneBallot, keptValue, highestValue, notEarly, progress],
  },
  {
    step: 5,
    title: 'votes for an earlier ballot stay in `state.votes`, and count for the current one',
    affects: ['onAccepted', 'startAccept'],
    tests: [oneBallot, notEarly, anyFault, anyOrder, thirdBallot],
  },
  {
    step: 4,
    title:
      'the value is announced again on later votes, because `state.chosen` is not checked, or is set only after an `await`',
    affects: ['onAccepted'],
    tests: [announcing, keptValue, highestValue, progress, anyFault],
  },
  {
    step: 4,
    title: 'the proposer counts itself as an acceptor or as a vote, but only `ctx.peers` vote',
    affects: ['onAccepted', 'startAccept'],
    tests: [announcing, notEarly, progress],
  },
  {
    step: 4,
    title: 'an announcement only sets `state.chosen` or only calls `ctx.decide(v)`, or stores `v` instead of `{ v }`',
    affects: ['onAccepted'],
    tests: [announcing, keptValue, highestValue, progress],
  },
  {
    step: 4,
    title:
      'a value or ballot becomes a key through `String` or a template string instead of `keyOf`, so all objects get the same key',
    affects: ['onAccepted', 'startAccept'],
    tests: [announcing, keptValue, highestValue],
  },
  {
    step: 4,
    title: 'values are compared with `===` instead of `isEqual`, so two copies of one object count as different values',
    affects: ['onAccepted'],
    tests: [announcing],
  },
  {
    step: 3,
    title: '`ctx.persist()` is missing, or is called before `acceptedN`, `acceptedV` and `promised` are all set',
    affects: ['onAccept'],
    tests: [persisting, keptVotes, anyFault, anyOrder],
  },
  {
    step: 3,
    title: 'the ballot is checked before an `await`, and the vote is recorded after it, when `promised` may be higher',
    affects: ['onAccept'],
    tests: [accepting, raising, persisting, keptVotes, anyFault, anyOrder, thirdBallot],
  },
  {
    step: 3,
    title:
      'the acceptor accepts only the ballot that it has promised, and rejects a higher one, or any if `promised` is `null`',
    affects: ['onAccept'],
    tests: [accepting, raising, persisting, progress],
  },
  {
    step: 3,
    title: 'the ballot is compared with `acceptedN` instead of `promised`, or with `<` instead of `ctx.compare`',
    affects: ['onAccept'],
    tests: [accepting, raising, highestValue, anyOrder],
  },
  {
    step: 3,
    title: "the reply is not returned, or doesn't repeat the request's `n` and `v`",
    affects: ['onAccept'],
    tests: [accepting, raising, persisting],
  },
  {
    step: 2,
    title: 'the request carries `lastBallot` or a reported `acceptedN`, instead of `state.ballot`',
    affects: ['startAccept'],
    tests: [requesting, keptValue, highestValue],
  },
  {
    step: 2,
    title:
      '`state.ballot` is read after an `await`, so the value can go out under a newer ballot than its promises were for',
    affects: ['startAccept'],
    tests: [requesting, anyFault, anyOrder, thirdBallot],
  },
  {
    step: 2,
    title: 'the requests go to half of the acceptors or fewer, for example only to those that reported a vote',
    affects: ['startAccept'],
    tests: [requesting, progress],
  },
  {
    step: 1,
    title: '`chooseValue` returns `state.proposal` or a whole promise, instead of the value inside it',
    affects: ['chooseValue'],
    tests: [choosing, requesting],
  },
  {
    step: 1,
    title: 'a promise whose `acceptedN` is `null` is not skipped, so `null` reaches `ctx.compare` or counts as a vote',
    affects: ['chooseValue'],
    tests: [choosing, requesting],
  },
  {
    step: 1,
    title: 'reported ballots are compared with `>` or as strings, instead of with `ctx.compare`',
    affects: ['chooseValue'],
    tests: [choosing, highestValue, thirdBallot],
  },
];
