// Plays the learner's attacks, and then runs reference servers inside the learner's Byzantine wrapper. One faulty
// server of three must be enough for two leaders in a term (ES), the loss of a committed entry (LC), different entries
// applied at one index (SMS), and two values in Paxos (AGREE). PBFT must withstand one faulty replica of four.

import { expectTolerance, expectViolation, faultsRules, loneAttack, put, sendsRow, table, test } from '#harness/suite';
import { ask, connect, wait } from '#harness/suite';
import { putA } from './calls.ts';
import { campaign, toleranceCase, twoValues, violationCase } from './scenarios.ts';

test('breaks Election Safety with one Byzantine server out of three', () =>
  loneAttack({ goal: 'ES', rule: faultsRules.attacks, seeds: 3 }));

test('breaks Leader Completeness with one Byzantine server out of three', () =>
  loneAttack({ goal: 'LC', rule: faultsRules.attacks, seeds: 3 }));

test('breaks agreement in Paxos with one Byzantine server out of three', () =>
  loneAttack({ goal: 'AGREE', rule: faultsRules.attacks, seeds: 3 }));

test('breaks Raft and Paxos by forging votes, entries and acknowledgements', () =>
  expectViolation([
    // S3 is the only server that both candidates reach.
    violationCase({
      name: 'S3 must vote for both S1 and S2',
      behaviour: { do: 'double-vote' },
      script: [connect(['S1', 'S3'], ['S2', 'S3']), ...campaign('S1'), ...campaign('S2')],
      breaks: 'ES',
    }),
    // S3 is the only server in both the majority that commits the entry and the one that elects S2.
    violationCase({
      name: 'S3 must acknowledge an entry, and then vote for S2, which lacks that entry',
      behaviour: { do: 'forge-ack' },
      script: [
        connect(['S1', 'S3'], ['S2']),
        ...campaign('S1'),
        ask('S1', put('x')),
        wait(200),
        connect(['S1'], ['S2', 'S3']),
        ...campaign('S2'),
        ...campaign('S2'),
      ],
      breaks: 'LC',
    }),
    // Followers trust their leader's entries, and never compare them with each other.
    violationCase({
      name: 'S3 must become the leader, and send S2 different entries than it sends S1',
      behaviour: { do: 'equivocate', to: ['S2'] },
      script: [...campaign('S3'), ask('S3', put('x')), wait(400)],
      breaks: 'SMS',
    }),
    // Either lie hides C1's value from C2, so both cases use the same script.
    violationCase({
      name: 'S3 must send C2 a promise that reports no accepted value',
      behaviour: { do: 'double-vote' },
      script: twoValues,
      breaks: 'AGREE',
    }),
    violationCase({
      name: 'S3 must acknowledge values without storing them',
      behaviour: { do: 'forge-ack' },
      script: twoValues,
      breaks: 'AGREE',
    }),
  ]));

test('cannot break agreement in PBFT with one faulty replica out of four', async () => {
  // The faulty replica is the primary S1 or the backup S4. It must neither split the others nor forge a signature.
  await expectTolerance([
    toleranceCase('be silent', { do: 'silent' }),
    toleranceCase('send only to S2 and S3', { do: 'selective', to: ['S2', 'S3'] }, 'S1'),
    toleranceCase('equivocate, sending S2 conflicting messages', { do: 'equivocate', to: ['S2'] }, 'S1'),
    toleranceCase(
      'equivocate, sending S2, S3 and C1 conflicting messages',
      { do: 'equivocate', to: ['S2', 'S3', 'C1'] },
      'S1',
    ),
    toleranceCase('forge acknowledgements', { do: 'forge-ack' }),
    toleranceCase('vote for every proposal', { do: 'double-vote' }, 'S1'),
    toleranceCase('vote for every proposal', { do: 'double-vote' }),
    toleranceCase('flip a bit in every message', { do: 'bit-flip' }),
    toleranceCase("replay its own and other replicas' messages", { do: 'replay' }),
  ]);
  // A wrapper that changes nothing can't break PBFT either.
  await table({
    rule: faultsRules.shells,
    rows: [
      sendsRow({
        name: 'equivocate: sends S2 a conflicting prepare',
        protocol: 'pbft',
        behaviour: { do: 'equivocate', to: ['S2'] },
        to: 'S2',
        message: putA.prepare('S4'),
        leaves: 'a lie',
        because: 'S2 must receive a conflicting message with a valid signature.',
      }),
    ],
  });
});
