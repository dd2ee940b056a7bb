import type { Checklist } from '#mistake';

const numbering = 'assigns a sequence number to each correctly signed client request';
const prePrepareChecks = 'accepts a pre-prepare only if it passes every check';
const onePrePrepare = 'accepts only one pre-prepare per view and sequence number';
const prepareQuorum = 'sends a commit as soon as a quorum has voted';
const matchingPrepares = 'counts only signed prepares that match the first pre-prepare';
const matchingCommits = 'counts only signed commits that match the pre-prepare';
const quorumSize = 'requires 2f + 1 votes in both phases';
const commitQuorum = 'executes a prepared request on a quorum of commits, in any order';
const executionOrder = 'executes requests in sequence number order';
const executesOnce = 'executes each request once and replies to its client';
const clientReplies = 'makes the client wait for f + 1 matching replies';
const servesClients = 'serves clients and executes the same requests on all replicas';
const silentBackup = 'makes progress while a backup is silent or slow';
const byzantineBackup = 'makes progress while a backup is Byzantine';
const equivocatingPrimary = 'keeps replicas in agreement when the primary equivocates';
const lateMessages = 'executes in the same order on all replicas despite late messages';
const falseResult = "never lets a client accept a Byzantine replica's false result";
const everyOrder = 'tolerates a Byzantine primary, regardless of message order';

const voteHandlers = ['onPrePrepare', 'onPrepare', 'onCommit'];

export const checklist: Checklist = [
  {
    step: 1,
    title: 'a backup assigns a number too, although only `ctx.primaryOf(state.view)` may do so',
    affects: ['onRequest'],
    tests: [numbering, servesClients],
  },
  {
    step: 1,
    title:
      'the check of `state.high` is missing or off by one: the primary may assign `high` itself, but no higher number',
    affects: ['onRequest'],
    tests: [numbering, servesClients],
  },
  {
    step: 1,
    title: 'the new number is not stored in `state.seq`, or only after an `await`, so two requests get the same number',
    affects: ['onRequest'],
    tests: [numbering, servesClients],
  },
  {
    step: 1,
    title:
      "the pre-prepare's `digest` or `request` comes from a part of the request, instead of the whole signed request",
    affects: ['onRequest'],
    tests: [numbering],
  },
  {
    step: 2,
    title: 'the prepare names the primary as its `replica`, instead of the backup that votes',
    affects: ['onPrePrepare'],
    tests: [prePrepareChecks, onePrePrepare],
  },
  {
    step: 2,
    title: 'a watermark is compared the wrong way: `low` itself is invalid, but `high` is valid',
    affects: ['onPrePrepare'],
    tests: [prePrepareChecks],
  },
  {
    step: 2,
    title:
      "the request inside a pre-prepare lacks one check of the client's signature: `ctx.verify`, or that its `signer` is its `client`",
    affects: ['onPrePrepare'],
    tests: [prePrepareChecks],
  },
  {
    step: 2,
    title:
      'a pre-prepare is accepted without both checks of its signature: `ctx.verify`, and that the `signer` is the primary',
    affects: ['onPrePrepare'],
    tests: [prePrepareChecks, onePrePrepare],
  },
  {
    step: 2,
    title: "a pre-prepare's `view` is not compared with `state.view`, or its `digest` with `ctx.digest(request)`",
    affects: ['onPrePrepare'],
    tests: [prePrepareChecks, onePrePrepare, everyOrder],
  },
  {
    step: 2,
    title: 'a pre-prepare is recorded before it has passed every check, so an invalid one blocks the valid one',
    affects: ['onPrePrepare'],
    tests: [onePrePrepare],
  },
  {
    step: 3,
    title: 'a replica waits for its own pre-prepare or prepare to arrive, but never receives its own messages',
    affects: ['onRequest', 'onPrePrepare', 'onPrepare'],
    tests: [prepareQuorum, matchingPrepares, silentBackup],
  },
  {
    step: 3,
    title: 'the primary is counted twice: for its pre-prepare, and for a prepare that it also sends',
    affects: voteHandlers,
    tests: [prepareQuorum, quorumSize, equivocatingPrimary, everyOrder],
  },
  {
    step: 3,
    title: 'the quorum is checked only when a prepare arrives, although the pre-prepare may arrive last',
    affects: ['onPrePrepare', 'onPrepare'],
    tests: [prepareQuorum, matchingPrepares, lateMessages],
  },
  {
    step: 3,
    title: 'a vote counts for its `seq` even if it is from another `view`',
    affects: voteHandlers,
    tests: [matchingPrepares, matchingCommits],
  },
  {
    step: 3,
    title: 'a vote is recorded or marked as seen before its signature is checked, so a forged vote blocks the real one',
    affects: voteHandlers,
    tests: [matchingPrepares, matchingCommits, byzantineBackup],
  },
  {
    step: 4,
    title: 'only a commit triggers execution, although a prepare or the pre-prepare may be the last message to arrive',
    affects: voteHandlers,
    tests: [commitQuorum, executionOrder, lateMessages, everyOrder],
  },
  {
    step: 4,
    title: "a replica doesn't count its own commit, which it never receives as a message",
    affects: voteHandlers,
    tests: [commitQuorum, matchingCommits, executionOrder, executesOnce, silentBackup, byzantineBackup, everyOrder],
  },
  {
    step: 4,
    title: "the primary's commit is ignored, because commits go through the same check as prepares",
    affects: ['onCommit'],
    tests: [commitQuorum, matchingCommits, executionOrder, silentBackup, byzantineBackup],
  },
  {
    step: 4,
    title: "after it skips a repeated request, the replica stops executing, or doesn't advance `state.lastExecuted`",
    affects: voteHandlers,
    tests: [executesOnce, servesClients, lateMessages],
  },
  {
    step: 4,
    title:
      'a request is skipped because of a `timestamp` that is not from the last executed request of the same client',
    affects: ['onRequest', 'onPrePrepare', 'onPrepare', 'onCommit'],
    tests: [executesOnce, commitQuorum, executionOrder, servesClients],
  },
  {
    step: 5,
    title: 'results are compared with `===`, so two equal objects never match',
    affects: ['onReply'],
    tests: [clientReplies, servesClients, silentBackup, byzantineBackup, lateMessages, falseResult],
  },
  {
    step: 5,
    title: "a reply counts although its `client` or `timestamp` doesn't match the pending request",
    affects: ['onReply'],
    tests: [clientReplies, servesClients, lateMessages, falseResult],
  },
  {
    step: 5,
    title: 'the client counts all replies together, instead of only those with the same result',
    affects: ['onReply'],
    tests: [clientReplies, byzantineBackup, falseResult],
  },
  {
    step: 5,
    title: 'the client waits for more than f + 1 matching replies',
    affects: ['onReply'],
    tests: [clientReplies],
  },
  {
    step: 5,
    title: 'the client checks a reply or reads `state.replies` before an `await`, and relies on that afterwards',
    affects: ['onReply'],
    tests: [clientReplies, falseResult],
  },
  {
    step: 6,
    title: 'the larger quorum is used for only one of the two phases',
    affects: voteHandlers,
    tests: [quorumSize, equivocatingPrimary],
  },
  {
    step: 6,
    title: 'a count must exceed `state.config.quorum`, although exactly that many votes are enough',
    affects: voteHandlers,
    tests: [quorumSize, equivocatingPrimary, prepareQuorum, commitQuorum, silentBackup],
  },
  {
    step: 6,
    title:
      "a whole quorum of prepares from backups is required, although the pre-prepare is already the primary's vote",
    affects: voteHandlers,
    tests: [quorumSize, equivocatingPrimary, prepareQuorum, silentBackup],
  },
  {
    step: 6,
    title: 'the quorum size is a constant, or comes from a formula that fits only four and seven replicas',
    affects: voteHandlers,
    tests: [quorumSize, equivocatingPrimary],
  },
];
