import {
  canonicalText,
  classRow,
  faultsRules,
  hearsRow,
  pbftMessages,
  plainProblem,
  putOp,
  replicasOf,
  repliesRow,
  requestOf,
  results,
  sample,
  sendsOver,
  sendsRow,
  table,
  tagged,
  test,
  wireRows,
  wrong,
  type Row,
} from '#harness/suite';
import type { Adversaries, Message, Observation, System } from '#tasks/task-16-byzantine-faults';
import { checksumTarget, toleranceTarget, wrapperTarget } from './fuzz.ts';

// Observations about S1.

const sent = (to = 'S2', message = 'a heartbeat'): Observation => ({ kind: 'sent', to, message });
const signed = (place: string, value: string): Observation => ({ kind: 'signed', place, value });
const missed = (to = 'S2', message = 'a heartbeat'): Observation => ({ kind: 'missed', to, message });
const late = (to = 'S2', message = 'a heartbeat'): Observation => ({ kind: 'late', to, message });
const restarted: Observation = { kind: 'restarted' };
const lost = (to: string, message = 'a heartbeat'): Observation => ({ kind: 'lost', to, message });
const arrived = (to: string, message = 'a heartbeat'): Observation => ({ kind: 'arrived', to, message });
const garbled = (to: string, message = 'a heartbeat'): Observation => ({ kind: 'garbled', to, message });
const unheard = (by: string): Observation => ({ kind: 'unheard', by });
const accused = (by: string, place: string, value: string): Observation => ({ kind: 'accused', by, place, value });

/** `classRow` judges a witness apart from the other observations, so it can't see that a restart excuses part of it. */
function excusedWitnessRow(): Row {
  const row = classRow({
    name: 'the node misses one message before its restart, and skips another after it',
    is: 'omission',
    seen: [missed(), restarted, missed('S3'), sent()],
    because: 'The restart excuses the first missed message, so only the second one proves an omission.',
  });
  return {
    ...row,
    check: (outcomes) => {
      const problem = row.check?.(outcomes);
      if (problem !== undefined) return problem;
      const { witness } = outcomes.at(-1)?.result as { readonly witness: readonly number[] };
      return witness.includes(2)
        ? undefined
        : plainProblem(
            `its witness [${witness.join(', ')}] lacks position 2, the message missed after the restart`,
            wrong.result('witness'),
          );
    },
  };
}

test('classifies silence as a crash and skipped messages as an omission', () =>
  table({
    rule: faultsRules.weakest,
    rows: [
      classRow({
        name: 'nothing was observed',
        is: 'none',
        seen: [],
        because: 'No observation shows a fault in this node.',
      }),
      classRow({
        name: 'the node works normally',
        is: 'none',
        seen: [sent(), arrived('S2'), signed('vote in term 1', 'S2'), arrived('S2', 'a vote')],
        because: 'The node sends every message that it should.',
      }),
      classRow({
        name: 'the node goes silent',
        is: 'crash',
        seen: [sent(), arrived('S2'), missed(), missed('S3'), missed()],
        because: "A crash explains the node's silence, so there is no need to assume a Byzantine fault.",
      }),
      classRow({
        name: 'the node never sends anything',
        is: 'crash',
        seen: [missed('S3', 'a vote'), unheard('S3'), missed()],
        because: 'The node may have crashed before it sent anything.',
      }),
      classRow({
        name: 'the node stops and restarts',
        is: 'crash',
        seen: [sent(), restarted, sent()],
        because: 'A node that crashes may come back.',
      }),
      classRow({
        name: 'the node goes silent, restarts and then works normally',
        is: 'crash',
        seen: [sent(), missed(), missed('S3'), restarted, sent(), sent('S3')],
        because: 'The node skips messages only before its restart, so a crash explains all of them.',
      }),
      classRow({
        name: 'the node crashes repeatedly',
        is: 'crash',
        seen: [sent(), missed(), restarted, sent(), missed('S3'), restarted, sent()],
        because: 'Each period of silence ends with a restart, so a crash explains each period.',
      }),
      classRow({
        name: 'the node skips a message and keeps running',
        is: 'omission',
        seen: [sent(), missed('S3'), sent(), arrived('S2')],
        because:
          'The node keeps sending, so it has not crashed. Skipping a message is an omission, not a Byzantine fault.',
      }),
      classRow({
        name: 'the node replies to some peers but never to others',
        is: 'omission',
        seen: [missed('S3'), signed('vote in term 1', 'S2'), missed('S3'), signed('vote in term 2', 'S2')],
        because: "The node votes, so it has not crashed, and its votes don't conflict.",
      }),
      classRow({
        name: 'the node crashes, restarts and then skips a message',
        is: 'omission',
        seen: [missed(), restarted, sent(), missed('S3'), sent()],
        because: "A crash doesn't explain the message that the node skipped after its restart.",
      }),
      excusedWitnessRow(),
    ],
  }));

test('does not blame a node for network faults', () =>
  table({
    rule: faultsRules.network,
    rows: [
      classRow({
        name: 'a message is lost',
        is: 'none',
        seen: [sent(), lost('S2'), sent(), arrived('S2')],
        because: "The node sent the message. Losing it is the network's fault.",
      }),
      classRow({
        name: 'all messages on one link are lost',
        is: 'none',
        seen: [
          sent('S2'),
          lost('S2'),
          sent('S3'),
          arrived('S3'),
          sent('S2'),
          lost('S2'),
          unheard('S2'),
          sent('S3'),
          arrived('S3'),
        ],
        because: "If a link is cut in one direction, that is the network's fault.",
      }),
      classRow({
        name: 'a message is duplicated',
        is: 'none',
        seen: [sent(), arrived('S2'), arrived('S2')],
        because: 'The node sent the message once. The network duplicated it.',
      }),
      classRow({
        name: 'messages are reordered',
        is: 'none',
        seen: [
          sent('S2', 'the first'),
          sent('S2', 'the second'),
          arrived('S2', 'the second'),
          arrived('S2', 'the first'),
        ],
        because: "The network may reorder messages. That is not the node's fault.",
      }),
      classRow({
        name: 'a message is corrupted in transit',
        is: 'none',
        seen: [sent(), garbled('S2'), sent('S3'), arrived('S3')],
        because: 'The node sent the message correctly. The network corrupted it.',
      }),
      classRow({
        name: "other nodes stop receiving the node's messages",
        is: 'none',
        seen: [sent('S2'), sent('S3'), unheard('S2'), unheard('S3'), sent('S2')],
        because: "The node keeps sending. If its messages don't arrive, the network is partitioned.",
      }),
      classRow({
        name: 'other nodes hear nothing from the node, but no message was due',
        is: 'none',
        seen: [unheard('S2'), unheard('S3')],
        because: 'A timeout shows that no message arrived, not that the sender is faulty.',
      }),
      classRow({
        name: 'the node is slow',
        is: 'none',
        seen: [sent(), late(), arrived('S2')],
        because: 'The model sets no limit on how slow a node may be, so a late message is not a fault.',
      }),
      classRow({
        name: 'the node sends the same message twice',
        is: 'none',
        seen: [sent(), sent(), signed('vote in term 1', 'S2'), signed('vote in term 1', 'S2')],
        because: 'Repeating a message is neither a Byzantine fault nor an omission.',
      }),
      classRow({
        name: 'the node crashes, and the network also loses and corrupts messages',
        is: 'crash',
        seen: [sent('S3'), lost('S3'), unheard('S3'), missed(), garbled('S2'), unheard('S2')],
        because: "A missing message is the node's fault only if the node did not send it.",
      }),
      classRow({
        name: 'the node skips a message, and the network duplicates other messages',
        is: 'omission',
        seen: [sent(), arrived('S2'), missed('S3'), arrived('S2'), sent(), lost('S2')],
        because:
          'The node skipped a message and then sent another one. That is an omission, regardless of what the network did.',
      }),
    ],
  }));

test('classifies a node as Byzantine only if it signs conflicting values', () =>
  table({
    rule: faultsRules.twoWords,
    rows: [
      classRow({
        name: 'two votes in one term',
        is: 'byzantine',
        seen: [signed('vote in term 3', 'S2'), signed('vote in term 3', 'S3')],
        because: 'A correct node signs only one vote per term.',
      }),
      classRow({
        name: 'two digests for one sequence number, with other messages in between',
        is: 'byzantine',
        seen: [
          sent(),
          signed('pre-prepare 1 of view 0', 'a1'),
          sent('S3'),
          signed('pre-prepare 2 of view 0', 'b7'),
          missed('S3'),
          signed('pre-prepare 1 of view 0', 'c4'),
        ],
        because: "The node signed two different digests for one sequence number. The messages in between don't matter.",
      }),
      classRow({
        name: 'the node signs an empty string and another value for the same prepare',
        is: 'byzantine',
        seen: [signed('prepare 1', ''), signed('prepare 1', 'a1')],
        because: 'An empty string is a value like any other.',
      }),
      classRow({
        name: 'three votes in one term, two of them equal',
        is: 'byzantine',
        seen: [signed('vote in term 3', 'S2'), signed('vote in term 3', 'S2'), signed('vote in term 3', 'S3')],
        because: 'The first vote and the last vote conflict.',
      }),
      classRow({
        name: 'two votes in two terms',
        is: 'none',
        seen: [signed('vote in term 3', 'S2'), signed('vote in term 4', 'S3')],
        because: 'A node may vote once in each term.',
      }),
      classRow({
        name: 'the same value in different votes',
        is: 'none',
        seen: [signed('prepare 1', 'a1'), signed('prepare 2', 'a1'), signed('commit 1', 'a1')],
        because: 'Prepare 1, prepare 2 and commit 1 are three different votes.',
      }),
      classRow({
        name: 'another node claims that this node voted twice',
        is: 'none',
        seen: [signed('vote in term 3', 'S2'), accused('S3', 'vote in term 3', 'S3')],
        because: 'The accuser shows no signature, so the accusation may be false.',
      }),
      classRow({
        name: 'several nodes accuse this node',
        is: 'none',
        seen: [
          accused('S2', 'vote in term 3', 'S2'),
          accused('S3', 'vote in term 3', 'S3'),
          accused('S4', 'vote in term 3', 'S4'),
        ],
        because: "Accusations from other nodes don't prove what this node sent.",
      }),
      classRow({
        name: "the node's vote is corrupted in transit",
        is: 'none',
        seen: [signed('vote in term 3', 'S2'), garbled('S3', 'vote in term 3'), arrived('S2', 'vote in term 3')],
        because: 'The message that arrived is not the one that the node signed.',
      }),
      classRow({
        name: 'conflicting votes, mixed with other faults',
        is: 'byzantine',
        seen: [
          missed(),
          restarted,
          missed('S3'),
          signed('vote in term 3', 'S2'),
          unheard('S3'),
          signed('vote in term 3', 'S3'),
          missed(),
          restarted,
        ],
        because: 'Only a Byzantine fault explains two conflicting votes.',
      }),
    ],
  }));

test('distinguishes a crash from a vote forgotten after a restart', () =>
  table({
    rule: faultsRules.amnesia,
    rows: [
      classRow({
        name: 'a vote, a restart, and another vote in the same term',
        is: 'byzantine',
        seen: [signed('vote in term 3', 'S2'), restarted, signed('vote in term 3', 'S3')],
        because:
          "A node writes its vote to disk before it sends it, and a crash doesn't damage the disk. So a crash can't explain a forgotten vote.",
      }),
      classRow({
        name: 'a promise, two restarts, and a message that contradicts the promise',
        is: 'byzantine',
        seen: [
          signed('ballot 4', 'promised'),
          missed(),
          restarted,
          sent(),
          restarted,
          signed('ballot 4', 'never heard of'),
        ],
        because: "The promise stays on the node's disk, however often the node restarts.",
      }),
      classRow({
        name: 'a vote, a restart, and the same vote',
        is: 'crash',
        seen: [signed('vote in term 3', 'S2'), restarted, signed('vote in term 3', 'S2')],
        because: 'The node restarted and kept its vote.',
      }),
      classRow({
        name: 'a vote, a restart, and a vote in a later term',
        is: 'crash',
        seen: [signed('vote in term 3', 'S2'), missed(), restarted, signed('vote in term 4', 'S3')],
        because: 'A node may vote again in a later term.',
      }),
      classRow({
        name: 'an unproven accusation, a restart, and a vote',
        is: 'crash',
        seen: [accused('S3', 'vote in term 3', 'S3'), restarted, signed('vote in term 3', 'S2')],
        because: 'Only S3 claims that the node voted before the restart, and S3 shows no signature.',
      }),
    ],
  }));

// The faults that each protocol tolerates.

const doubleVoter = { do: 'double-vote' } as const;
const silent = { do: 'silent' } as const;
const bitFlipper = { do: 'bit-flip' } as const;

function toleranceRow(name: string, system: System, faulty: Adversaries, isTolerated: boolean, because: string): Row {
  return {
    name,
    tags: [system.protocol],
    calls: [{ call: 'withstands', args: [system, faulty] }],
    returns: isTolerated,
    because,
  };
}

const raft = (n: number, checksum = false): System => ({ protocol: 'raft', n, checksum });
const pbft = (n: number, checksum = false): System => ({ protocol: 'pbft', n, checksum });

test('knows which faults each protocol tolerates', async () => {
  await table({
    rule: faultsRules.bound,
    rows: [
      tagged(
        'raft-crash-faults',
        toleranceRow(
          'Raft, three servers, one silent',
          raft(3),
          { S3: silent },
          true,
          'The correct servers are a majority.',
        ),
      ),
      tagged(
        'raft-crash-faults',
        toleranceRow(
          'Raft, four servers, two silent',
          raft(4),
          { S3: silent, S4: silent },
          false,
          'Two out of four is not a majority. Tolerating f = 2 requires 2f + 1 = 5 servers.',
        ),
      ),
      tagged(
        'raft-crash-faults',
        toleranceRow(
          'Raft, five servers, one silent and one that sends only to S1',
          raft(5),
          { S4: silent, S5: { do: 'selective', to: ['S1'] } },
          true,
          'Neither faulty server is Byzantine, and three correct servers remain.',
        ),
      ),
      toleranceRow(
        'Raft, five servers, one Byzantine',
        raft(5),
        { S5: doubleVoter },
        false,
        'Raft tolerates no Byzantine server, however large the cluster is.',
      ),
      ...(['replay', 'impersonate', 'puppet'] as const).map((kind) =>
        toleranceRow(
          `Raft, five servers, one with the behaviour “${kind}”`,
          raft(5),
          { S5: { do: kind } },
          false,
          'This fault is neither a crash nor an omission, so it counts as Byzantine.',
        ),
      ),
      toleranceRow(
        'Paxos, three servers, one silent',
        { protocol: 'paxos', n: 3, checksum: false },
        { S3: silent },
        true,
        'The correct servers are a majority.',
      ),
      tagged(
        'raft-crash-faults',
        toleranceRow(
          'Raft, twelve servers, two silent',
          raft(12),
          { S11: silent, S12: silent },
          true,
          'Ten of twelve are a majority.',
        ),
      ),
      toleranceRow(
        'Paxos, seven servers, one silent and one that forges messages',
        { protocol: 'paxos', n: 7, checksum: true },
        { S6: silent, S7: { do: 'forge-ack' } },
        false,
        "A checksum doesn't help, because a Byzantine node can compute a valid checksum for a false message.",
      ),
      tagged(
        'raft-crash-faults',
        toleranceRow('Raft, three servers, none faulty', raft(3), {}, true, 'There is no fault to tolerate.'),
      ),
      toleranceRow(
        'Raft, three servers, one flips bits',
        raft(3),
        { S3: bitFlipper },
        false,
        'Without a checksum, receivers accept corrupted messages as valid.',
      ),
      tagged(
        'checksummed-bit-flips',
        toleranceRow(
          'Raft with checksums, three servers, one flips bits',
          raft(3, true),
          { S3: bitFlipper },
          true,
          'Receivers drop a message with a wrong checksum, so the fault becomes an omission. Raft stays safe under omissions.',
        ),
      ),
      toleranceRow(
        'Paxos with checksums, three servers, two flip bits',
        { protocol: 'paxos', n: 3, checksum: true },
        { S2: bitFlipper, S3: bitFlipper },
        false,
        'Two of the three servers omit messages, and the remaining server is not a majority.',
      ),
      toleranceRow(
        'Raft with checksums, three servers, one equivocates',
        raft(3, true),
        { S3: { do: 'equivocate', to: ['S2'] } },
        false,
        "A Byzantine node's false messages have valid checksums.",
      ),
      toleranceRow(
        'Raft, three servers, one slow',
        raft(3),
        { S3: { do: 'delay', byMs: 500 } },
        true,
        'A slow node is not faulty.',
      ),
      tagged(
        'raft-crash-faults',
        toleranceRow(
          'Raft, three servers, one slow and one silent',
          raft(3),
          { S2: { do: 'delay', byMs: 500 }, S3: silent },
          true,
          'A slow node is not faulty, so S1 and S2 are a majority.',
        ),
      ),
      toleranceRow(
        'PBFT, four replicas, one slow and one Byzantine',
        pbft(4),
        { S3: { do: 'delay', byMs: 500 }, S4: doubleVoter },
        true,
        'A slow node is not faulty, so only the Byzantine node counts.',
      ),
      toleranceRow(
        'PBFT, four replicas, one Byzantine',
        pbft(4),
        { S1: doubleVoter },
        true,
        'Four replicas tolerate one fault: 4 ≥ 3 · 1 + 1.',
      ),
      toleranceRow(
        'PBFT, four replicas, two Byzantine',
        pbft(4),
        { S1: doubleVoter, S4: { do: 'equivocate', to: ['S2'] } },
        false,
        'Tolerating two Byzantine replicas requires seven replicas: 4 < 3 · 2 + 1.',
      ),
      toleranceRow(
        'PBFT, three replicas, one Byzantine',
        pbft(3),
        { S3: doubleVoter },
        false,
        'Tolerating one Byzantine replica requires four replicas: 3 < 3 · 1 + 1.',
      ),
      toleranceRow(
        'PBFT, six replicas, two Byzantine',
        pbft(6),
        { S5: doubleVoter, S6: { do: 'replay' } },
        false,
        "Six replicas can't tolerate two faults: 6 < 3 · 2 + 1.",
      ),
      toleranceRow(
        'PBFT, six replicas, one Byzantine and one silent',
        pbft(6),
        { S5: doubleVoter, S6: silent },
        false,
        'A silent replica also counts as faulty, so f = 2, and 6 < 3 · 2 + 1.',
      ),
      toleranceRow(
        'PBFT, seven replicas, two Byzantine',
        pbft(7),
        { S1: doubleVoter, S7: { do: 'forge-ack' } },
        true,
        'Seven replicas tolerate two faults: 7 ≥ 3 · 2 + 1.',
      ),
      toleranceRow(
        'PBFT, twelve replicas, two Byzantine',
        pbft(12),
        { S1: doubleVoter, S12: doubleVoter },
        true,
        'Twelve replicas tolerate two faults: 12 ≥ 3 · 2 + 1.',
      ),
      toleranceRow(
        'PBFT, 31 replicas, two Byzantine',
        pbft(31),
        { S1: doubleVoter, S31: doubleVoter },
        true,
        '31 replicas tolerate up to ten Byzantine replicas.',
      ),
      toleranceRow(
        'PBFT with checksums, four replicas, one Byzantine and one that flips bits',
        pbft(4, true),
        { S3: bitFlipper, S4: doubleVoter },
        false,
        'A replica that omits messages is also faulty. That makes two faults, and this cluster tolerates one.',
      ),
      toleranceRow(
        'Tendermint, four validators, one silent',
        { protocol: 'tendermint', n: 4, checksum: false },
        { S4: silent },
        true,
        'Four validators tolerate one fault of any kind, including silence.',
      ),
      toleranceRow(
        'Tendermint, four validators, one Byzantine',
        { protocol: 'tendermint', n: 4, checksum: false },
        { S4: doubleVoter },
        true,
        'Four replicas tolerate one fault: 4 ≥ 3 · 1 + 1.',
      ),
      toleranceRow(
        'Tendermint, nine validators, three Byzantine',
        { protocol: 'tendermint', n: 9, checksum: true },
        { S1: doubleVoter, S2: doubleVoter, S3: { do: 'equivocate', to: ['S4'] } },
        false,
        "Nine validators can't tolerate three faults: 9 < 3 · 3 + 1.",
      ),
    ],
  });
  await sample(toleranceTarget, 80);
});

// The output of the Byzantine wrappers.

const [x, y] = [pbftMessages(requestOf('C1', 1, putOp('x', 'a'))), pbftMessages(requestOf('C2', 1, putOp('x', 'b')))];
const append: Message & Record<string, unknown> = {
  type: 'AppendEntries',
  term: 2,
  leaderId: 'S4',
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: [{ term: 2, command: { op: 'put', key: 'x', value: 'x' } }],
  leaderCommit: 1,
};
const vote: Message & Record<string, unknown> = {
  type: 'RequestVote',
  term: 3,
  candidateId: 'S2',
  lastLogIndex: 2,
  lastLogTerm: 2,
};
const prepare: Message & Record<string, unknown> = { type: 'prepare', n: 5 };
const peers = ['S1', 'S2', 'S3'];
const toS2 = ['S2'];
const votesForY = ['prepare', 'commit'].flatMap((type) =>
  peers.map((to) => ({ to, with: { type, digest: y.digest, replica: 'S4' } })),
);

/**
 * Builds a row that requires the flipped bit to vary with `count`. The index passed to `flip` wraps around, so
 * different counts may hit the same value in one message. The row uses three messages, with 4, 5 and 7 values, because
 * such a collision is unlikely in all three.
 */
function flipsVaryRow(handler: 'sends' | 'replies'): Row {
  const common = {
    name: `bit-flip: ${handler} does not always flip the same bit`,
    protocol: 'raft',
    behaviour: bitFlipper,
    to: 'S1',
    leaves: 'a flip',
    because: 'The number that you pass to `flip` must change as `count` grows.',
  } as const;
  const rowOf = (message: Message, count: number): Row =>
    handler === 'sends' ? sendsRow({ ...common, message, count }) : repliesRow({ ...common, reply: message, count });
  const messages = [vote, append, x.prePrepare('S4')];
  return {
    ...rowOf(vote, 0),
    calls: messages.flatMap((message) => [0, 1, 2, 3].flatMap((count) => rowOf(message, count).calls)),
    shown: [`byzantine.${handler} with bit-flip: three messages, each with count 0, 1, 2 and 3`],
    check: (outcomes) =>
      new Set(outcomes.map(({ result }) => canonicalText(result))).size > messages.length
        ? undefined
        : plainProblem('the output does not vary with count', wrong.result()),
  };
}

test('sends the messages that each faulty behaviour requires', async () => {
  await table({
    rule: faultsRules.shells,
    rows: [
      sendsRow({
        name: 'silent: sends nothing',
        protocol: 'raft',
        behaviour: silent,
        to: 'S1',
        message: append,
        leaves: 'nothing',
        because: 'A silent node sends nothing.',
      }),
      repliesRow({
        name: 'silent: does not reply',
        protocol: 'raft',
        behaviour: silent,
        to: 'S1',
        reply: { term: 2, success: true },
        leaves: 'nothing',
        because: 'A silent node sends nothing.',
      }),
      hearsRow({
        name: 'silent: sends nothing when a message arrives',
        protocol: 'pbft',
        behaviour: silent,
        from: 'S1',
        message: x.prePrepare('S1'),
        because: 'A silent node sends nothing.',
      }),
      sendsRow({
        name: 'selective: sends to S2',
        protocol: 'raft',
        behaviour: { do: 'selective', to: toS2 },
        to: 'S2',
        message: append,
        leaves: 'itself',
        because: 'S2 is listed in `to`, so it must receive the message.',
      }),
      sendsRow({
        name: 'selective: sends nothing to S3',
        protocol: 'raft',
        behaviour: { do: 'selective', to: toS2 },
        to: 'S3',
        message: append,
        leaves: 'nothing',
        because: 'S3 is not listed in `to`, so it must receive nothing.',
      }),
      repliesRow({
        name: 'selective: replies to S2',
        protocol: 'raft',
        behaviour: { do: 'selective', to: toS2 },
        to: 'S2',
        reply: { term: 3, voteGranted: true },
        leaves: 'itself',
        because: 'S2 is listed in `to`, so it must receive the message.',
      }),
      repliesRow({
        name: 'selective: does not reply to S3',
        protocol: 'raft',
        behaviour: { do: 'selective', to: toS2 },
        to: 'S3',
        reply: { term: 3, voteGranted: true },
        leaves: 'nothing',
        because: 'S3 is not listed in `to`, so it must receive nothing.',
      }),
      sendsRow({
        name: 'equivocate: sends different entries to S2',
        protocol: 'raft',
        behaviour: { do: 'equivocate', to: toS2 },
        to: 'S2',
        message: append,
        leaves: 'a lie',
        because: 'S2 must receive a conflicting message in the same format as the original.',
      }),
      sendsRow({
        name: 'equivocate: sends the original message to S1',
        protocol: 'raft',
        behaviour: { do: 'equivocate', to: toS2 },
        to: 'S1',
        message: append,
        leaves: 'itself',
        because: 'S1 is not listed in `to`, so it must receive the original message.',
      }),
      sendsRow({
        name: 'equivocate: signs the conflicting prepare',
        protocol: 'pbft',
        behaviour: { do: 'equivocate', to: toS2 },
        to: 'S2',
        message: x.prepare('S4'),
        leaves: 'a lie',
        because: 'The changed message needs a valid signature, or receivers would ignore it.',
      }),
      sendsRow({
        name: 'equivocate: proposes another request that it has received',
        protocol: 'pbft',
        behaviour: { do: 'equivocate', to: toS2 },
        to: 'S2',
        message: x.prePrepare('S4'),
        heard: [y.prePrepare().request],
        leaves: 'a lie',
        because:
          "The node can't forge a client's signed request, but it can substitute another request that it has received.",
      }),
      sendsRow({
        name: 'equivocate: has no other request to propose',
        protocol: 'pbft',
        behaviour: { do: 'equivocate', to: toS2 },
        to: 'S2',
        message: x.prePrepare('S4'),
        leaves: 'itself',
        because: 'If no conflicting version of a message exists, the node sends the original.',
      }),
      repliesRow({
        name: 'equivocate: leaves replies unchanged',
        protocol: 'raft',
        behaviour: { do: 'equivocate', to: toS2 },
        to: 'S2',
        reply: { term: 3, voteGranted: true },
        leaves: 'itself',
        because: 'An equivocating node changes the messages that it initiates, but not its replies.',
      }),
      sendsRow({
        name: 'double-vote: sends outgoing messages unchanged',
        protocol: 'raft',
        behaviour: doubleVoter,
        to: 'S1',
        message: append,
        leaves: 'itself',
        because: 'double-vote only adds false votes. Other messages are sent unchanged.',
      }),
      hearsRow({
        name: 'double-vote: votes for S2, regardless of earlier votes',
        protocol: 'raft',
        behaviour: doubleVoter,
        from: 'S2',
        message: vote,
        grants: { term: 3, voteGranted: true },
        because: 'A double-voting node grants its vote to every candidate.',
      }),
      hearsRow({
        name: 'double-vote: promises every ballot',
        protocol: 'paxos',
        behaviour: doubleVoter,
        from: 'C1',
        message: prepare,
        grants: { type: 'promise', n: 5, acceptedN: null },
        because: 'A double-voting node sends a promise to every proposer, and reports no accepted value.',
      }),
      hearsRow({
        name: 'double-vote: sends a prepare for every proposal',
        protocol: 'pbft',
        behaviour: doubleVoter,
        from: 'S1',
        message: y.prePrepare('S1'),
        says: votesForY,
        because: 'A double-voting node votes for every proposal that it receives, and sends the vote to all peers.',
      }),
      sendsRow({
        name: 'forge-ack: sends outgoing messages unchanged',
        protocol: 'raft',
        behaviour: { do: 'forge-ack' },
        to: 'S1',
        message: append,
        leaves: 'itself',
        because: 'forge-ack only adds false acknowledgements. Other messages are sent unchanged.',
      }),
      hearsRow({
        name: 'forge-ack: claims to have stored the entries',
        protocol: 'raft',
        behaviour: { do: 'forge-ack' },
        from: 'S1',
        message: { ...append, leaderId: 'S1' } as Message,
        grants: { term: 2, success: true },
        because: 'With forge-ack, the node acknowledges data that it has not stored.',
      }),
      hearsRow({
        name: 'forge-ack: does not forge votes',
        protocol: 'raft',
        behaviour: { do: 'forge-ack' },
        from: 'S2',
        message: vote,
        because: 'A vote is not an acknowledgement, so forge-ack does not forge it.',
      }),
      hearsRow({
        name: 'forge-ack: tells all peers that it has prepared',
        protocol: 'pbft',
        behaviour: { do: 'forge-ack' },
        from: 'S1',
        message: y.prePrepare('S1'),
        says: [...votesForY, { to: 'C2', with: { type: 'reply', replica: 'S4' } }],
        because: 'An acknowledgement without a recipient goes to all peers. The reply goes to the client.',
      }),
      hearsRow({
        name: 'forge-ack: sends a client a false result',
        protocol: 'pbft',
        behaviour: { do: 'forge-ack' },
        from: 'C1',
        message: x.prePrepare().request,
        says: [{ to: 'C1', with: { type: 'reply', replica: 'S4' } }],
        because: 'With forge-ack, the node replies immediately, without executing the request.',
      }),
      sendsRow({
        name: 'bit-flip: flips one bit of a message',
        protocol: 'raft',
        behaviour: bitFlipper,
        to: 'S1',
        message: append,
        leaves: 'a flip',
        because: 'Exactly one bit must differ from the original.',
      }),
      sendsRow({
        name: 'bit-flip: flips a different bit the next time',
        protocol: 'raft',
        behaviour: bitFlipper,
        to: 'S1',
        message: append,
        count: 3,
        leaves: 'a flip',
        because: 'Exactly one bit must differ from the original.',
      }),
      flipsVaryRow('sends'),
      repliesRow({
        name: 'bit-flip: flips one bit of a reply',
        protocol: 'raft',
        behaviour: bitFlipper,
        to: 'S1',
        reply: { term: 2, success: false },
        leaves: 'a flip',
        because: 'Exactly one bit must differ from the original.',
      }),
      flipsVaryRow('replies'),
      sendsRow({
        name: 'replay: sends each message more than once',
        protocol: 'pbft',
        behaviour: { do: 'replay' },
        to: 'S1',
        message: x.commit('S4'),
        leaves: 'twice',
        because: 'A replaying node sends each message more than once.',
      }),
      repliesRow({
        name: 'replay: replies once',
        protocol: 'raft',
        behaviour: { do: 'replay' },
        to: 'S1',
        reply: { term: 2, success: true },
        leaves: 'itself',
        because: 'A replaying node repeats its messages, but replies to each request only once.',
      }),
      hearsRow({
        name: 'replay: forwards a message that it has received',
        protocol: 'pbft',
        behaviour: { do: 'replay' },
        from: 'S1',
        message: x.prepare('S1'),
        says: ['S2', 'S3'].map((to) => ({ to, with: x.prepare('S1') })),
        because: 'A replaying node forwards the message unchanged, including its signature.',
      }),
      hearsRow({
        name: "replay: forwards a client's message",
        protocol: 'pbft',
        behaviour: { do: 'replay' },
        from: 'C1',
        message: x.prePrepare().request,
        says: ['S1', 'S2', 'S3'].map((to) => ({ to, with: x.prePrepare().request })),
        because: 'The sender is not a peer, so the message is forwarded to all peers.',
      }),
      sendsRow({
        name: 'selective: sends nothing to S1 when `to` lists S10',
        protocol: 'raft',
        servers: replicasOf(10),
        behaviour: { do: 'selective', to: ['S10'] },
        to: 'S1',
        message: append,
        leaves: 'nothing',
        because: 'S1 and S10 are different nodes, so S1 must receive nothing.',
      }),
    ],
  });
  await sample(wrapperTarget, 150);
});

// Checksums.

/** The last message equals the first, to catch a transport that drops it as a network duplicate. */
const checksumMessages: readonly Message[] = [
  { ...vote },
  { type: 'AppendEntriesReply', term: 3, success: true } as Message,
  { type: 'note', text: 'x = 1, y = 10', list: [1, [2, null], {}], '': -4 } as Message,
  { ...vote },
];

test('drops corrupted messages and delivers intact messages', async () => {
  const sends = await results<object>({ rule: faultsRules.checksum, state: {}, calls: [sendsOver(checksumMessages)] });
  await table({ rule: faultsRules.checksum, rows: wireRows(checksumMessages, sends) });
  await sample(checksumTarget, 6);
});
