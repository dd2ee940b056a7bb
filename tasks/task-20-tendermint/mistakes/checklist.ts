import type { Checklist } from '#mistake';

const proposesAgain = 'proposes its validValue again, with its validRound';
const prevotesOnce = 'proposes in its turn, and prevotes once per round';
const lockedPrevote = 'prevotes for its locked value, and for no new value';
const proof = 'checks the proof for a validRound, and lets only a newer quorum override its lock';
const precommits = 'locks and precommits a value after a quorum of prevotes';
const quorumPower = 'requires more than two thirds of the voting power for a quorum';
const decides = 'decides a value after a quorum of precommits in one round';
const laterRounds = 'proposes, votes and decides after timeouts and in later rounds';
const anyOrder = 'applies each rule regardless of which message arrives last';
const roundChanges = 'votes nil or starts the next round on a timeout, and skips to later rounds';
const staleTimeouts = 'ignores stale timeouts from an earlier step, round or height';
const persistsFirst = 'persists its proposal and its prevote before sending them';
const manyHeights = 'decides several heights in a row despite faulty validators';
const stableNetwork = 'decides a value after the network becomes stable again';
const keepsLock = 'keeps its lock when later rounds propose other values';
const growingTimeouts = 'starts timeouts that grow with the round, and decides in any round';
const restart = 'keeps its votes and its lock after a restart';
const resending = 'resends its signed messages after a restart';
const everyOrder = 'keeps its lock in every message order, despite a Byzantine proposer';
const everyCrash = 'never signs conflicting votes, no matter when it crashes';

export const checklist: Checklist = [
  {
    step: 1,
    title: "the proposer doesn't prevote on its own proposal, which it never receives as a message",
    tests: [prevotesOnce, persistsFirst, precommits],
  },
  {
    step: 1,
    title:
      '`state.step` is not checked before a vote, or is set only after an `await`, so the validator votes twice in one round',
    tests: [prevotesOnce, precommits, staleTimeouts, everyCrash],
  },
  {
    step: 1,
    title: 'an invalid value gets a prevote for its id or no prevote at all, instead of a prevote for nil',
    tests: [prevotesOnce, persistsFirst],
  },
  {
    step: 1,
    title: 'a message is broadcast before it is in `state.signed` and `ctx.persist()` has been called',
    tests: [persistsFirst, everyCrash],
  },
  {
    step: 1,
    title: 'a proposal is dropped because it is for another round, or because its round already has one',
    tests: [anyOrder, laterRounds, decides],
  },
  {
    step: 2,
    title: "a handler applies only one rule, although the validator's own vote can complete a quorum for the next rule",
    tests: [anyOrder, quorumPower, laterRounds],
  },
  {
    step: 2,
    title:
      'a quorum leads to a precommit or a decision without a check that the round has a valid proposal with that `id`',
    tests: [precommits, decides, anyOrder],
  },
  {
    step: 2,
    title: 'prevotes for different values count as a quorum for one value or for nil, whose `id` is `null`',
    tests: [precommits, roundChanges],
  },
  {
    step: 2,
    title: "a signer's power is added once per message, so a duplicated vote counts twice",
    tests: [precommits, decides, quorumPower],
  },
  {
    step: 2,
    title: '`ctx.commit` is called after `state.height` is raised, or the new height is not persisted after it',
    tests: [decides, quorumPower],
  },
  {
    step: 2,
    title: 'a handler continues after an `await` without checking that the height, round and `step` are still the same',
    tests: [decides, manyHeights],
  },
  {
    step: 3,
    title: "the record of started timeouts survives a new round or height, so a timeout doesn't start there",
    tests: [growingTimeouts, manyHeights, stableNetwork],
  },
  {
    step: 3,
    title:
      "the `'prevote'` or `'precommit'` timeout waits for a quorum with one `id`, instead of a quorum of any votes",
    tests: [growingTimeouts, stableNetwork],
  },
  {
    step: 3,
    title: "one of the three timeouts doesn't grow with the round, or stops growing at a limit",
    tests: [growingTimeouts, stableNetwork],
  },
  {
    step: 3,
    title:
      'after a timeout or a skip to a later round, the rules are not tried on the messages that are already stored',
    tests: [laterRounds, roundChanges, staleTimeouts, growingTimeouts],
  },
  {
    step: 3,
    title: 'a skip depends on a proposal or a number of messages, or needs only a third of the power instead of more',
    tests: [roundChanges, laterRounds],
  },
  {
    step: 4,
    title: 'a lock from round 0 counts as no lock, because `lockedRound` is tested with `> 0` or for truthiness',
    tests: [lockedPrevote, keepsLock, everyOrder],
  },
  {
    step: 4,
    title: 'a timeout, or the vote for nil that it causes, clears or overwrites the lock',
    tests: [lockedPrevote, keepsLock, everyOrder],
  },
  {
    step: 4,
    title:
      'the proposal is compared with `lockedValue` by `===`, or an id with a value, so the locked value gets no prevote',
    tests: [lockedPrevote, keepsLock],
  },
  {
    step: 4,
    title: 'a locked validator sends no prevote at all when another value is proposed',
    tests: [lockedPrevote, keepsLock],
  },
  {
    step: 4,
    title: '`lockedValue` or `lockedRound` keeps its old value when the validator precommits a value in a later round',
    tests: [lockedPrevote, proof, keepsLock],
  },
  {
    step: 5,
    title:
      '`validValue` is not recorded if the last prevote or the proposal arrives after the validator has precommitted nil',
    tests: [proposesAgain],
  },
  {
    step: 5,
    title: "the proposal's `validRound` is not the round in which its value had the quorum of prevotes",
    tests: [proposesAgain, stableNetwork],
  },
  {
    step: 5,
    title: 'a `validRound` of 0 counts as no valid value, because it is tested with `> 0` or for truthiness',
    tests: [proposesAgain],
  },
  {
    step: 5,
    title: "`validValue` is set only once per height, so a quorum in a later round doesn't replace it",
    tests: [proposesAgain],
  },
  {
    step: 6,
    title:
      'the validator prevotes nil at once if the proof is missing, instead of waiting for the proof or the timeout',
    tests: [proof, manyHeights],
  },
  {
    step: 6,
    title: 'a prevote from an earlier round is dropped or triggers no rule, although it may complete the proof',
    tests: [proof, manyHeights, stableNetwork],
  },
  {
    step: 6,
    title:
      'the proof is not limited to prevotes for the proposed value in exactly `validRound`, which must be an earlier round',
    tests: [proof, everyOrder],
  },
  {
    step: 6,
    title: "a proposal without proof disables the `'propose'` timeout, so the validator never prevotes in that round",
    tests: [proof, manyHeights, stableNetwork, keepsLock],
  },
  {
    step: 7,
    title:
      "`onStart` goes back to round 0 or to the step `'propose'`, instead of continuing in the saved round and step",
    tests: [restart, resending, everyOrder, everyCrash],
  },
  {
    step: 7,
    title:
      'a write saves a half-finished change, such as a new height with the old round and step, or a precommit without its lock',
    tests: [restart, everyOrder, everyCrash],
  },
  {
    step: 7,
    title:
      "a timeout doesn't start again after a restart, because `onStart` omits it or a persisted record says that it is running",
    tests: [restart, resending],
  },
  {
    step: 7,
    title: '`state.signed` keeps only the latest votes, so the proposal or the votes of earlier rounds are not resent',
    tests: [resending, restart],
  },
  {
    step: 7,
    title: "`onStart` doesn't try the rules after it has restored its own messages",
    tests: [restart, resending],
  },
];
