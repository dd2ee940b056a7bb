import type { Checklist } from '#mistake';

const reporting = 'reports evidence and passes it on to all peers';
const conflicts = 'returns evidence only for two digests of one signer, type and slot';
const signatures = 'identifies the sender by the signature and ignores forged messages';
const firstVote = "remembers a replica's first vote when other votes arrive";
const validEvidence = 'accepts valid evidence and rejects invalid evidence';
const certificate = 'requires 2f + 1 votes for a certificate, not just the most votes';
const sameQuorum = 'still requires 2f + 1 votes after a replica is accused';
const noAccusation = 'accuses no replica unless one equivocates';
const detectsPrimary = 'detects a primary that sends conflicting pre-prepares to the backups';
const spreading = 'spreads evidence to all correct replicas';
const forgedEvidence = 'never accuses a correct replica, even if messages are forged';
const progress = 'keeps agreement and makes progress while a replica equivocates';
const slowReplica = 'keeps agreement when one replica is accused and another is slow';
const everyOrder = 'tolerates and detects an equivocating primary, regardless of message order';

export const checklist: Checklist = [
  {
    step: 1,
    title:
      'a new vote never reaches `state.evidence`, for example because its record is created with `??` instead of `??=`',
    affects: ['observe'],
    tests: [conflicts, signatures, firstVote, reporting],
  },
  {
    step: 1,
    title: 'whole votes are compared instead of their `digest` fields, so a copy of a vote looks like a conflict',
    affects: ['observe', 'onMessage'],
    tests: [conflicts, firstVote, noAccusation],
  },
  {
    step: 1,
    title: 'a vote is stored before `ctx.verify` has accepted it, so a forged vote is later used as the first vote',
    affects: ['observe', 'onMessage'],
    tests: [signatures, forgedEvidence],
  },
  {
    step: 1,
    title: 'a vote is attributed to its `replica` field, which anyone can fill in, instead of to its `signer`',
    affects: ['observe', 'onMessage'],
    tests: [signatures, conflicts],
  },
  {
    step: 1,
    title:
      'votes are deleted or ignored once they are old or executed, although a conflicting vote can arrive much later',
    affects: ['observe', 'onMessage'],
    tests: [firstVote, conflicts, reporting],
  },
  {
    step: 2,
    title:
      'known evidence is sent again whenever a copy arrives, for example because `includes` or `===` compares the objects',
    affects: ['onMessage', 'report'],
    tests: [reporting, spreading, progress, slowReplica, everyOrder],
  },
  {
    step: 2,
    title: 'evidence from a notice is kept, but not sent on to the peers',
    affects: ['onMessage'],
    tests: [reporting, spreading],
  },
  {
    step: 2,
    title:
      "`onMessage` doesn't observe every vote of `ballotsIn(message)`: it reads only the message itself, or stops at a conflict",
    affects: ['onMessage', 'report'],
    tests: [reporting, detectsPrimary, everyOrder],
  },
  {
    step: 2,
    title: 'only the evidence against one replica is kept or sent, although several replicas can equivocate',
    affects: ['onMessage', 'report'],
    tests: [reporting, spreading],
  },
  {
    step: 2,
    title: "`report` reads a field that doesn't exist until a message or evidence has arrived",
    affects: ['report'],
    tests: [reporting, noAccusation],
  },
  {
    step: 3,
    title: 'all of `candidate.votes` are counted, including those for another digest',
    affects: ['isCertified'],
    tests: [certificate, sameQuorum, slowReplica, everyOrder],
  },
  {
    step: 3,
    title: 'the count is compared with `>` or `===`, although any count of at least `state.config.quorum` is enough',
    affects: ['isCertified'],
    tests: [certificate, sameQuorum, noAccusation, progress, slowReplica],
  },
  {
    step: 3,
    title: 'the threshold is a majority or a constant, instead of `state.config.quorum`',
    affects: ['isCertified'],
    tests: [certificate, sameQuorum, slowReplica],
  },
  {
    step: 3,
    title: "votes are counted by their `replica` field, which a pre-prepare doesn't have, instead of by their `signer`",
    affects: ['isCertified'],
    tests: [certificate, sameQuorum, progress],
  },
  {
    step: 4,
    title:
      "the accepted pre-prepare is shared only with a commit, which is never sent if the request doesn't become prepared",
    affects: ['toEmbed', 'onMessage'],
    tests: [detectsPrimary, everyOrder],
  },
  {
    step: 4,
    title:
      'the replica shares its own vote or a changed copy of the pre-prepare, instead of the one that the primary signed',
    affects: ['toEmbed', 'onMessage'],
    tests: [detectsPrimary, noAccusation, everyOrder],
  },
  {
    step: 4,
    title: 'only some accepted pre-prepares are shared, such as the first one, or one per digest',
    affects: ['toEmbed', 'onMessage'],
    tests: [detectsPrimary, everyOrder],
  },
  {
    step: 4,
    title: 'a timer that forwards or checks votes is set only once, and not again after it fires',
    tests: [detectsPrimary, spreading],
  },
  {
    step: 5,
    title: '`verifyEvidence` checks the signature of only one of the two votes',
    affects: ['verifyEvidence', 'onMessage'],
    tests: [validEvidence, forgedEvidence],
  },
  {
    step: 5,
    title: "`verifyEvidence` doesn't compare all four of `signer`, `type`, `view` and `seq`",
    affects: ['verifyEvidence', 'onMessage'],
    tests: [validEvidence, forgedEvidence],
  },
  {
    step: 5,
    title: "`verifyEvidence` doesn't require different digests, so two versions of one vote count as evidence",
    affects: ['verifyEvidence', 'onMessage'],
    tests: [validEvidence, forgedEvidence],
  },
  {
    step: 5,
    title:
      '`verifyEvidence` also checks the `replica` fields, so it rejects real evidence against a replica that used a false name',
    affects: ['verifyEvidence'],
    tests: [validEvidence],
  },
  {
    step: 5,
    title: '`onMessage` keeps the evidence of a notice without checking it',
    affects: ['onMessage', 'report'],
    tests: [validEvidence, forgedEvidence],
  },
];
