// Calls the learner's functions directly. `classifyFault` must name the weakest fault class that explains what was
// seen, and `withstands` must know which faults each protocol tolerates. The wrapper `byzantine` must misbehave as each
// behaviour says, and `withChecksum` must turn a corrupted message into a lost one.

import { classRow, faultsRules, hearsRow, replicasOf, repliesRow, results } from '#harness/suite';
import { sample, sendsOver, sendsRow, table, test, wireRows } from '#harness/suite';
import type { Message } from '#tasks/task-16-byzantine-faults';
import { accused, append, arrived, bitFlipper, doubleVoter, garbled, late, lost, missed } from './calls.ts';
import { paxos, pbft, prepare, putA, putB, raft, requestVote, restarted, sent, signed } from './calls.ts';
import { silent, tendermint, unheard, votesForPutB, withChecksums } from './calls.ts';
import { checksumTarget, toleranceTarget, wrapperTarget } from './fuzz.ts';
import { excusedWitnessRow, flipsVaryRow, toleranceRow } from './rows.ts';

test('classifies silence as a crash and skipped messages as an omission', () =>
  table({
    rule: faultsRules.weakest,
    rows: [
      classRow({
        name: 'nothing was observed',
        seen: [],
        is: 'none',
        because: 'No observation shows a fault in this node.',
      }),
      classRow({
        name: 'the node works normally',
        seen: [sent(), arrived('S2'), signed('vote in term 1', 'S2'), arrived('S2', 'a vote')],
        is: 'none',
        because: 'The node sends every message that it should.',
      }),
      classRow({
        name: 'the node goes silent',
        seen: [sent(), arrived('S2'), missed(), missed('S3'), missed()],
        is: 'crash',
        because: "A crash explains the node's silence, so there is no need to assume a Byzantine fault.",
      }),
      classRow({
        name: 'the node never sends anything',
        seen: [missed('S3', 'a vote'), unheard('S3'), missed()],
        is: 'crash',
        because: 'The node may have crashed before it sent anything.',
      }),
      classRow({
        name: 'the node stops and restarts',
        seen: [sent(), restarted, sent()],
        is: 'crash',
        because: 'A node that crashes may come back.',
      }),
      classRow({
        name: 'the node goes silent, restarts and then works normally',
        seen: [sent(), missed(), missed('S3'), restarted, sent(), sent('S3')],
        is: 'crash',
        because: 'The node skips messages only before its restart, so a crash explains all of them.',
      }),
      classRow({
        name: 'the node crashes repeatedly',
        seen: [sent(), missed(), restarted, sent(), missed('S3'), restarted, sent()],
        is: 'crash',
        because: 'Each period of silence ends with a restart, so a crash explains each period.',
      }),
      classRow({
        name: 'the node skips a message and keeps running',
        seen: [sent(), missed('S3'), sent(), arrived('S2')],
        is: 'omission',
        because:
          'The node keeps sending, so it has not crashed. Skipping a message is an omission, not a Byzantine fault.',
      }),
      classRow({
        name: 'the node replies to some peers but never to others',
        seen: [missed('S3'), signed('vote in term 1', 'S2'), missed('S3'), signed('vote in term 2', 'S2')],
        is: 'omission',
        because: "The node votes, so it has not crashed, and its votes don't conflict.",
      }),
      classRow({
        name: 'the node crashes, restarts and then skips a message',
        seen: [missed(), restarted, sent(), missed('S3'), sent()],
        is: 'omission',
        because: "A crash doesn't explain the message that the node skipped after its restart.",
      }),
      excusedWitnessRow({
        name: 'the node misses one message before its restart, and skips another after it',
        seen: [missed(), restarted, missed('S3'), sent()],
        is: 'omission',
        missedAfterRestartAt: 2,
        because: 'The restart excuses the first missed message, so only the second one proves an omission.',
      }),
    ],
  }));

test('does not blame a node for network faults', () =>
  table({
    rule: faultsRules.network,
    rows: [
      classRow({
        name: 'a message is lost',
        seen: [sent(), lost('S2'), sent(), arrived('S2')],
        is: 'none',
        because: "The node sent the message. Losing it is the network's fault.",
      }),
      classRow({
        name: 'all messages on one link are lost',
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
        is: 'none',
        because: "If a link is cut in one direction, that is the network's fault.",
      }),
      classRow({
        name: 'a message is duplicated',
        seen: [sent(), arrived('S2'), arrived('S2')],
        is: 'none',
        because: 'The node sent the message once. The network duplicated it.',
      }),
      classRow({
        name: 'messages are reordered',
        seen: [
          sent('S2', 'the first'),
          sent('S2', 'the second'),
          arrived('S2', 'the second'),
          arrived('S2', 'the first'),
        ],
        is: 'none',
        because: "The network may reorder messages. That is not the node's fault.",
      }),
      classRow({
        name: 'a message is corrupted in transit',
        seen: [sent(), garbled('S2'), sent('S3'), arrived('S3')],
        is: 'none',
        because: 'The node sent the message correctly. The network corrupted it.',
      }),
      classRow({
        name: "other nodes stop receiving the node's messages",
        seen: [sent('S2'), sent('S3'), unheard('S2'), unheard('S3'), sent('S2')],
        is: 'none',
        because: "The node keeps sending. If its messages don't arrive, the network is partitioned.",
      }),
      classRow({
        name: 'other nodes hear nothing from the node, but no message was due',
        seen: [unheard('S2'), unheard('S3')],
        is: 'none',
        because: 'A timeout shows that no message arrived, not that the sender is faulty.',
      }),
      classRow({
        name: 'the node is slow',
        seen: [sent(), late(), arrived('S2')],
        is: 'none',
        because: 'The model sets no limit on how slow a node may be, so a late message is not a fault.',
      }),
      classRow({
        name: 'the node sends the same message twice',
        seen: [sent(), sent(), signed('vote in term 1', 'S2'), signed('vote in term 1', 'S2')],
        is: 'none',
        because: 'Repeating a message is neither a Byzantine fault nor an omission.',
      }),
      classRow({
        name: 'the node crashes, and the network also loses and corrupts messages',
        seen: [sent('S3'), lost('S3'), unheard('S3'), missed(), garbled('S2'), unheard('S2')],
        is: 'crash',
        because: "A missing message is the node's fault only if the node did not send it.",
      }),
      classRow({
        name: 'the node skips a message, and the network duplicates other messages',
        seen: [sent(), arrived('S2'), missed('S3'), arrived('S2'), sent(), lost('S2')],
        is: 'omission',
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
        seen: [signed('vote in term 3', 'S2'), signed('vote in term 3', 'S3')],
        is: 'byzantine',
        because: 'A correct node signs only one vote per term.',
      }),
      classRow({
        name: 'two digests for one sequence number, with other messages in between',
        seen: [
          sent(),
          signed('pre-prepare 1 of view 0', 'a1'),
          sent('S3'),
          signed('pre-prepare 2 of view 0', 'b7'),
          missed('S3'),
          signed('pre-prepare 1 of view 0', 'c4'),
        ],
        is: 'byzantine',
        because: "The node signed two different digests for one sequence number. The messages in between don't matter.",
      }),
      classRow({
        name: 'the node signs an empty string and another value for the same prepare',
        seen: [signed('prepare 1', ''), signed('prepare 1', 'a1')],
        is: 'byzantine',
        because: 'An empty string is a value like any other.',
      }),
      classRow({
        name: 'three votes in one term, two of them equal',
        seen: [signed('vote in term 3', 'S2'), signed('vote in term 3', 'S2'), signed('vote in term 3', 'S3')],
        is: 'byzantine',
        because: 'The first vote and the last vote conflict.',
      }),
      classRow({
        name: 'two votes in two terms',
        seen: [signed('vote in term 3', 'S2'), signed('vote in term 4', 'S3')],
        is: 'none',
        because: 'A node may vote once in each term.',
      }),
      classRow({
        name: 'the same value in different votes',
        seen: [signed('prepare 1', 'a1'), signed('prepare 2', 'a1'), signed('commit 1', 'a1')],
        is: 'none',
        because: 'Prepare 1, prepare 2 and commit 1 are three different votes.',
      }),
      classRow({
        name: 'another node claims that this node voted twice',
        seen: [signed('vote in term 3', 'S2'), accused('S3', 'vote in term 3', 'S3')],
        is: 'none',
        because: 'The accuser shows no signature, so the accusation may be false.',
      }),
      classRow({
        name: 'several nodes accuse this node',
        seen: [
          accused('S2', 'vote in term 3', 'S2'),
          accused('S3', 'vote in term 3', 'S3'),
          accused('S4', 'vote in term 3', 'S4'),
        ],
        is: 'none',
        because: "Accusations from other nodes don't prove what this node sent.",
      }),
      classRow({
        name: "the node's vote is corrupted in transit",
        seen: [signed('vote in term 3', 'S2'), garbled('S3', 'vote in term 3'), arrived('S2', 'vote in term 3')],
        is: 'none',
        because: 'The message that arrived is not the one that the node signed.',
      }),
      classRow({
        name: 'conflicting votes, mixed with other faults',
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
        is: 'byzantine',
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
        seen: [signed('vote in term 3', 'S2'), restarted, signed('vote in term 3', 'S3')],
        is: 'byzantine',
        because:
          "A node writes its vote to disk before it sends it, and a crash doesn't damage the disk. So a crash can't explain a forgotten vote.",
      }),
      classRow({
        name: 'a promise, two restarts, and a message that contradicts the promise',
        seen: [
          signed('ballot 4', 'promised'),
          missed(),
          restarted,
          sent(),
          restarted,
          signed('ballot 4', 'never heard of'),
        ],
        is: 'byzantine',
        because: "The promise stays on the node's disk, however often the node restarts.",
      }),
      classRow({
        name: 'a vote, a restart, and the same vote',
        seen: [signed('vote in term 3', 'S2'), restarted, signed('vote in term 3', 'S2')],
        is: 'crash',
        because: 'The node restarted and kept its vote.',
      }),
      classRow({
        name: 'a vote, a restart, and a vote in a later term',
        seen: [signed('vote in term 3', 'S2'), missed(), restarted, signed('vote in term 4', 'S3')],
        is: 'crash',
        because: 'A node may vote again in a later term.',
      }),
      classRow({
        name: 'an unproven accusation, a restart, and a vote',
        seen: [accused('S3', 'vote in term 3', 'S3'), restarted, signed('vote in term 3', 'S2')],
        is: 'crash',
        because: 'Only S3 claims that the node voted before the restart, and S3 shows no signature.',
      }),
    ],
  }));

test('knows which faults each protocol tolerates', async () => {
  // Raft and Paxos need a correct majority and no Byzantine server. PBFT and Tendermint need n ≥ 3f + 1.
  await table({
    rule: faultsRules.bound,
    rows: [
      toleranceRow({
        name: 'Raft, three servers, one silent',
        tags: ['raft-crash-faults'],
        system: raft(3),
        faulty: { S3: silent },
        isTolerated: true,
        because: 'The correct servers are a majority.',
      }),
      toleranceRow({
        name: 'Raft, four servers, two silent',
        tags: ['raft-crash-faults'],
        system: raft(4),
        faulty: { S3: silent, S4: silent },
        isTolerated: false,
        because: 'Two out of four is not a majority. Tolerating f = 2 requires 2f + 1 = 5 servers.',
      }),
      toleranceRow({
        name: 'Raft, five servers, one silent and one that sends only to S1',
        tags: ['raft-crash-faults'],
        system: raft(5),
        faulty: { S4: silent, S5: { do: 'selective', to: ['S1'] } },
        isTolerated: true,
        because: 'Neither faulty server is Byzantine, and three correct servers remain.',
      }),
      toleranceRow({
        name: 'Raft, five servers, one Byzantine',
        system: raft(5),
        faulty: { S5: doubleVoter },
        isTolerated: false,
        because: 'Raft tolerates no Byzantine server, however large the cluster is.',
      }),
      ...(['replay', 'impersonate', 'puppet'] as const).map((kind) =>
        toleranceRow({
          name: `Raft, five servers, one with the behaviour “${kind}”`,
          system: raft(5),
          faulty: { S5: { do: kind } },
          isTolerated: false,
          because: 'This fault is neither a crash nor an omission, so it counts as Byzantine.',
        }),
      ),
      toleranceRow({
        name: 'Paxos, three servers, one silent',
        system: paxos(3),
        faulty: { S3: silent },
        isTolerated: true,
        because: 'The correct servers are a majority.',
      }),
      toleranceRow({
        name: 'Raft, twelve servers, two silent',
        tags: ['raft-crash-faults'],
        system: raft(12),
        faulty: { S11: silent, S12: silent },
        isTolerated: true,
        because: 'Ten of twelve are a majority.',
      }),
      toleranceRow({
        name: 'Paxos, seven servers, one silent and one that forges messages',
        system: withChecksums(paxos(7)),
        faulty: { S6: silent, S7: { do: 'forge-ack' } },
        isTolerated: false,
        because: "A checksum doesn't help, because a Byzantine node can compute a valid checksum for a false message.",
      }),
      toleranceRow({
        name: 'Raft, three servers, none faulty',
        tags: ['raft-crash-faults'],
        system: raft(3),
        faulty: {},
        isTolerated: true,
        because: 'There is no fault to tolerate.',
      }),
      toleranceRow({
        name: 'Raft, three servers, one flips bits',
        system: raft(3),
        faulty: { S3: bitFlipper },
        isTolerated: false,
        because: 'Without a checksum, receivers accept corrupted messages as valid.',
      }),
      toleranceRow({
        name: 'Raft with checksums, three servers, one flips bits',
        tags: ['checksummed-bit-flips'],
        system: withChecksums(raft(3)),
        faulty: { S3: bitFlipper },
        isTolerated: true,
        because:
          'Receivers drop a message with a wrong checksum, so the fault becomes an omission. Raft stays safe under omissions.',
      }),
      toleranceRow({
        name: 'Paxos with checksums, three servers, two flip bits',
        system: withChecksums(paxos(3)),
        faulty: { S2: bitFlipper, S3: bitFlipper },
        isTolerated: false,
        because: 'Two of the three servers omit messages, and the remaining server is not a majority.',
      }),
      toleranceRow({
        name: 'Raft with checksums, three servers, one equivocates',
        system: withChecksums(raft(3)),
        faulty: { S3: { do: 'equivocate', to: ['S2'] } },
        isTolerated: false,
        because: "A Byzantine node's false messages have valid checksums.",
      }),
      toleranceRow({
        name: 'Raft, three servers, one slow',
        system: raft(3),
        faulty: { S3: { do: 'delay', byMs: 500 } },
        isTolerated: true,
        because: 'A slow node is not faulty.',
      }),
      toleranceRow({
        name: 'Raft, three servers, one slow and one silent',
        tags: ['raft-crash-faults'],
        system: raft(3),
        faulty: { S2: { do: 'delay', byMs: 500 }, S3: silent },
        isTolerated: true,
        because: 'A slow node is not faulty, so S1 and S2 are a majority.',
      }),
      toleranceRow({
        name: 'PBFT, four replicas, one slow and one Byzantine',
        system: pbft(4),
        faulty: { S3: { do: 'delay', byMs: 500 }, S4: doubleVoter },
        isTolerated: true,
        because: 'A slow node is not faulty, so only the Byzantine node counts.',
      }),
      toleranceRow({
        name: 'PBFT, four replicas, one Byzantine',
        system: pbft(4),
        faulty: { S1: doubleVoter },
        isTolerated: true,
        because: 'Four replicas tolerate one fault: 4 ≥ 3 · 1 + 1.',
      }),
      toleranceRow({
        name: 'PBFT, four replicas, two Byzantine',
        system: pbft(4),
        faulty: { S1: doubleVoter, S4: { do: 'equivocate', to: ['S2'] } },
        isTolerated: false,
        because: 'Tolerating two Byzantine replicas requires seven replicas: 4 < 3 · 2 + 1.',
      }),
      toleranceRow({
        name: 'PBFT, three replicas, one Byzantine',
        system: pbft(3),
        faulty: { S3: doubleVoter },
        isTolerated: false,
        because: 'Tolerating one Byzantine replica requires four replicas: 3 < 3 · 1 + 1.',
      }),
      toleranceRow({
        name: 'PBFT, six replicas, two Byzantine',
        system: pbft(6),
        faulty: { S5: doubleVoter, S6: { do: 'replay' } },
        isTolerated: false,
        because: "Six replicas can't tolerate two faults: 6 < 3 · 2 + 1.",
      }),
      toleranceRow({
        name: 'PBFT, six replicas, one Byzantine and one silent',
        system: pbft(6),
        faulty: { S5: doubleVoter, S6: silent },
        isTolerated: false,
        because: 'A silent replica also counts as faulty, so f = 2, and 6 < 3 · 2 + 1.',
      }),
      toleranceRow({
        name: 'PBFT, seven replicas, two Byzantine',
        system: pbft(7),
        faulty: { S1: doubleVoter, S7: { do: 'forge-ack' } },
        isTolerated: true,
        because: 'Seven replicas tolerate two faults: 7 ≥ 3 · 2 + 1.',
      }),
      toleranceRow({
        name: 'PBFT, twelve replicas, two Byzantine',
        system: pbft(12),
        faulty: { S1: doubleVoter, S12: doubleVoter },
        isTolerated: true,
        because: 'Twelve replicas tolerate two faults: 12 ≥ 3 · 2 + 1.',
      }),
      toleranceRow({
        name: 'PBFT, 31 replicas, two Byzantine',
        system: pbft(31),
        faulty: { S1: doubleVoter, S31: doubleVoter },
        isTolerated: true,
        because: '31 replicas tolerate up to ten Byzantine replicas.',
      }),
      toleranceRow({
        name: 'PBFT with checksums, four replicas, one Byzantine and one that flips bits',
        system: withChecksums(pbft(4)),
        faulty: { S3: bitFlipper, S4: doubleVoter },
        isTolerated: false,
        because: 'A replica that omits messages is also faulty. That makes two faults, and this cluster tolerates one.',
      }),
      toleranceRow({
        name: 'Tendermint, four validators, one silent',
        system: tendermint(4),
        faulty: { S4: silent },
        isTolerated: true,
        because: 'Four validators tolerate one fault of any kind, including silence.',
      }),
      toleranceRow({
        name: 'Tendermint, four validators, one Byzantine',
        system: tendermint(4),
        faulty: { S4: doubleVoter },
        isTolerated: true,
        because: 'Four replicas tolerate one fault: 4 ≥ 3 · 1 + 1.',
      }),
      toleranceRow({
        name: 'Tendermint, nine validators, three Byzantine',
        system: withChecksums(tendermint(9)),
        faulty: { S1: doubleVoter, S2: doubleVoter, S3: { do: 'equivocate', to: ['S4'] } },
        isTolerated: false,
        because: "Nine validators can't tolerate three faults: 9 < 3 · 3 + 1.",
      }),
    ],
  });
  // Random systems of up to 40 servers, with a number of faulty ones near the bound.
  await sample(toleranceTarget, 100);
});

test('sends the messages that each faulty behaviour requires', async () => {
  // The learner writes only `equivocate`. The other behaviours show that the wrapper passes the other calls on.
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
        message: putA.prePrepare('S1'),
        because: 'A silent node sends nothing.',
      }),
      sendsRow({
        name: 'selective: sends to S2',
        protocol: 'raft',
        behaviour: { do: 'selective', to: ['S2'] },
        to: 'S2',
        message: append,
        leaves: 'itself',
        because: 'S2 is listed in `to`, so it must receive the message.',
      }),
      sendsRow({
        name: 'selective: sends nothing to S3',
        protocol: 'raft',
        behaviour: { do: 'selective', to: ['S2'] },
        to: 'S3',
        message: append,
        leaves: 'nothing',
        because: 'S3 is not listed in `to`, so it must receive nothing.',
      }),
      repliesRow({
        name: 'selective: replies to S2',
        protocol: 'raft',
        behaviour: { do: 'selective', to: ['S2'] },
        to: 'S2',
        reply: { term: 3, voteGranted: true },
        leaves: 'itself',
        because: 'S2 is listed in `to`, so it must receive the message.',
      }),
      repliesRow({
        name: 'selective: does not reply to S3',
        protocol: 'raft',
        behaviour: { do: 'selective', to: ['S2'] },
        to: 'S3',
        reply: { term: 3, voteGranted: true },
        leaves: 'nothing',
        because: 'S3 is not listed in `to`, so it must receive nothing.',
      }),
      sendsRow({
        name: 'equivocate: sends different entries to S2',
        protocol: 'raft',
        behaviour: { do: 'equivocate', to: ['S2'] },
        to: 'S2',
        message: append,
        leaves: 'a lie',
        because: 'S2 must receive a conflicting message in the same format as the original.',
      }),
      sendsRow({
        name: 'equivocate: sends the original message to S1',
        protocol: 'raft',
        behaviour: { do: 'equivocate', to: ['S2'] },
        to: 'S1',
        message: append,
        leaves: 'itself',
        because: 'S1 is not listed in `to`, so it must receive the original message.',
      }),
      sendsRow({
        name: 'equivocate: signs the conflicting prepare',
        protocol: 'pbft',
        behaviour: { do: 'equivocate', to: ['S2'] },
        to: 'S2',
        message: putA.prepare('S4'),
        leaves: 'a lie',
        because: 'The changed message needs a valid signature, or receivers would ignore it.',
      }),
      sendsRow({
        name: 'equivocate: proposes another request that it has received',
        protocol: 'pbft',
        behaviour: { do: 'equivocate', to: ['S2'] },
        to: 'S2',
        message: putA.prePrepare('S4'),
        heard: [putB.prePrepare().request],
        leaves: 'a lie',
        because:
          "The node can't forge a client's signed request, but it can substitute another request that it has received.",
      }),
      sendsRow({
        name: 'equivocate: has no other request to propose',
        protocol: 'pbft',
        behaviour: { do: 'equivocate', to: ['S2'] },
        to: 'S2',
        message: putA.prePrepare('S4'),
        leaves: 'itself',
        because: 'If no conflicting version of a message exists, the node sends the original.',
      }),
      repliesRow({
        name: 'equivocate: leaves replies unchanged',
        protocol: 'raft',
        behaviour: { do: 'equivocate', to: ['S2'] },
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
        message: requestVote,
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
        message: putB.prePrepare('S1'),
        says: votesForPutB,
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
        message: requestVote,
        because: 'A vote is not an acknowledgement, so forge-ack does not forge it.',
      }),
      hearsRow({
        name: 'forge-ack: tells all peers that it has prepared',
        protocol: 'pbft',
        behaviour: { do: 'forge-ack' },
        from: 'S1',
        message: putB.prePrepare('S1'),
        says: [...votesForPutB, { to: 'C2', with: { type: 'reply', replica: 'S4' } }],
        because: 'An acknowledgement without a recipient goes to all peers. The reply goes to the client.',
      }),
      hearsRow({
        name: 'forge-ack: sends a client a false result',
        protocol: 'pbft',
        behaviour: { do: 'forge-ack' },
        from: 'C1',
        message: putA.prePrepare().request,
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
        message: putA.commit('S4'),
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
        message: putA.prepare('S1'),
        says: ['S2', 'S3'].map((to) => ({ to, with: putA.prepare('S1') })),
        because: 'A replaying node forwards the message unchanged, including its signature.',
      }),
      hearsRow({
        name: "replay: forwards a client's message",
        protocol: 'pbft',
        behaviour: { do: 'replay' },
        from: 'C1',
        message: putA.prePrepare().request,
        says: ['S1', 'S2', 'S3'].map((to) => ({ to, with: putA.prePrepare().request })),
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
  // Random behaviours and messages.
  await sample(wrapperTarget, 150);
});

test('drops corrupted messages and delivers intact messages', async () => {
  // The last message equals the first, to catch a transport that drops it as a network duplicate.
  const messages: readonly Message[] = [
    { ...requestVote },
    { type: 'AppendEntriesReply', term: 3, success: true } as Message,
    { type: 'note', text: 'x = 1, y = 10', list: [1, [2, null], {}], '': -4 } as Message,
    { ...requestVote },
  ];
  // The receiver gets what the solution's own sender has sent, both intact and with a flipped bit.
  const sends = await results<object>({ rule: faultsRules.checksum, state: {}, calls: [sendsOver(messages)] });
  await table({ rule: faultsRules.checksum, rows: wireRows(messages, sends) });
  // Random messages with unusual values and field names, from other peers and with other bits flipped.
  await sample(checksumTarget, 6);
});
