import type { Checklist } from '#mistake';

const faultCount = 'computes how many faults n replicas tolerate';
const range = 'computes the range of safe and live quorum sizes';
const noRange = 'returns null only when no quorum size is both safe and live';
const safety = 'checks that a quorum size is safe, or gives a counterexample';
const liveness = 'checks that a quorum size is live, or gives a counterexample';
const split = 'finds an attack on agreement when quorums are too small';
const stall = 'finds an attack on progress when quorums are too large';
const noAttack = 'finds no attack only when quorums are safe and live';
const tolerantQuorums = 'chooses quorums that tolerate Byzantine and silent replicas';
const allBounds = 'computes the right bounds for every cluster of up to 13 replicas';
const allQuorums = 'verifies every quorum size for clusters of up to eight replicas';
const everyAttack = 'chooses a quorum that is safe against every attack by the primary';

export const checklist: Checklist = [
  {
    step: 1,
    title: 'an overlap of exactly f replicas counts as safe, although all f may be Byzantine',
    tests: [faultCount, range, noRange, tolerantQuorums, allBounds, everyAttack, safety, allQuorums, split],
  },
  {
    step: 1,
    title: '`quorumRange` returns `null` if `least` equals `most`, although that one size is both safe and live',
    affects: ['quorumRange', 'maxFaults'],
    tests: [faultCount, range, noRange, tolerantQuorums, allBounds, everyAttack],
  },
  {
    step: 1,
    title: '`quorumRange` returns a range whose `least` is greater than its `most`, instead of `null`',
    affects: ['quorumRange', 'maxFaults'],
    tests: [faultCount, noRange, allBounds],
  },
  {
    step: 1,
    title: '`maxFaults` uses the bound for crashes, n ≥ 2f + 1',
    affects: ['maxFaults'],
    tests: [faultCount, allBounds],
  },
  {
    step: 1,
    title: 'a division is not rounded, so a bound can be a fraction',
    affects: ['maxFaults', 'quorumRange'],
    tests: [faultCount, range, noRange, tolerantQuorums, allBounds, everyAttack],
  },
  {
    step: 2,
    title: "the `faulty` replicas of a `split` don't include all replicas that its two quorums share",
    affects: ['verify'],
    tests: [safety, allQuorums],
  },
  {
    step: 2,
    title:
      '`safe` and `live` depend on each other, although a size can meet either condition without the other, or neither',
    affects: ['verify', 'findAttack'],
    tests: [safety, liveness, allQuorums],
  },
  {
    step: 2,
    title: "the two quorums of a `split` don't have exactly Q replicas each, or overlap more than necessary",
    affects: ['verify'],
    tests: [safety, allQuorums],
  },
  {
    step: 2,
    title:
      '`silent` or `faulty` names more than f replicas, for example because `slice(-f)` returns all of them if f is 0',
    affects: ['verify'],
    tests: [safety, liveness, allQuorums],
  },
  {
    step: 2,
    title: '`split` or `silent` is not `null` although its condition holds',
    affects: ['verify'],
    tests: [safety, liveness, allQuorums],
  },
  {
    step: 3,
    title: 'the attack on agreement leaves the primary correct, although only S1 can send the two pre-prepares',
    affects: ['findAttack'],
    tests: [split, stall],
  },
  {
    step: 3,
    title:
      'a faulty replica leaves out a vote: a group may need a prepare from each faulty backup, and a commit from each faulty replica',
    affects: ['findAttack'],
    tests: [split, stall],
  },
  {
    step: 3,
    title: 'the correct replicas are not divided into two separate, nearly equal groups, so one request gets no quorum',
    affects: ['findAttack'],
    tests: [split],
  },
  {
    step: 3,
    title: 'the attack on progress makes the primary faulty, instead of only backups',
    affects: ['findAttack'],
    tests: [stall, noAttack],
  },
  {
    step: 3,
    title: "the choice between an attack and `null` doesn't test this `quorum` for both safety and liveness",
    affects: ['findAttack', 'verify'],
  },
  {
    step: 4,
    title: 'signatures alone are assumed to remove the bound, although a slow replica still looks like a silent one',
    affects: ['needsThirds'],
  },
  {
    step: 4,
    title: 'synchrony alone is assumed to remove the bound, although a replica can still lie about what it has heard',
    affects: ['needsThirds'],
  },
  {
    step: 4,
    title: 'the result is inverted: `needsThirds` must return true if the bound applies',
    affects: ['needsThirds'],
  },
];
