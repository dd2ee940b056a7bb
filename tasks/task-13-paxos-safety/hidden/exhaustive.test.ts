// Calls the learner's model checker, explore, on correct and faulty variants of Paxos. If a run within the scope breaks
// a rule, it must return a counterexample that can be replayed (`broken`). Otherwise it must return none, and report
// whether a value can be chosen (`safe`) or not (`idle`). Each search has a limit on its steps.

import { paxosRules, sample, searchRow, table, test } from '#harness/suite';
import { accept, ballot1Proposal, promise, vote } from './calls.ts';
import { exploreTarget, flaws } from './fuzz.ts';
import { alternatingQuorums, forks, threeBallots, twoBallots, twoBallotsManyAcceptors } from './models.ts';
import { forkRows, protocolRow, singleRunRow } from './search-rows.ts';

test('finds protocol bugs that need at most two ballots', () =>
  table({
    rule: paxosRules.search,
    rows: [
      protocolRow({
        name: "one acceptor's promises omit the value that it has accepted",
        seedText: "one acceptor doesn't tell what it has accepted",
        tags: ['unreported-vote'],
        habits: ['tells-nothing'],
        at: 2,
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'broken',
        because: 'The promises for ballot 2 omit a chosen value, so a different value is chosen under ballot 2.',
      }),
      protocolRow({
        name: 'one acceptor promises a lower ballot, and forgets its higher promise',
        seedText: 'one acceptor answers a lower prepare, and forgets what it had promised',
        habits: ['takes-back'],
        at: 2,
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'broken',
        because: 'An acceptor can promise ballot 2, then promise ballot 1 and accept it.',
      }),
      protocolRow({
        name: 'one acceptor accepts ballots below its promise',
        seedText: 'one acceptor accepts without looking at its promise',
        habits: ['accepts-below'],
        at: 2,
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'broken',
        because: 'An acceptor can promise ballot 2, report no accepted value, and then accept ballot 1.',
      }),
      protocolRow({
        name: 'one acceptor forgets its promise in a crash',
        habits: ['forgets-promise'],
        at: 2,
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'broken',
        because: 'An acceptor can promise ballot 2, crash, and then accept ballot 1.',
      }),
      protocolRow({
        name: 'one acceptor forgets its vote in a crash',
        tags: ['vote-lost'],
        habits: ['forgets-vote'],
        at: 2,
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'broken',
        because:
          'An acceptor can help choose a value, crash, and then report no accepted value in its promise for ballot 2.',
      }),
      protocolRow({
        name: 'one acceptor may crash right after a promise, losing both its reply and the promise',
        seedText: 'one acceptor may crash right after a promise: its answer is lost, and the promise forgotten',
        tags: ['converging-paths'],
        habits: ['loses-promise'],
        at: 3,
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'broken',
        because:
          'An acceptor can promise ballot 2, crash, and accept ballot 1. Only the history shows the promise; the state does not.',
      }),
      protocolRow({
        name: 'proposers ignore the reported values and propose their own',
        seedText: 'proposers propose their own value, whatever they are told',
        habits: ['own-value'],
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'broken',
        because:
          'A promise for ballot 2 reports a value that may be chosen, but the proposer proposes a different one.',
      }),
      protocolRow({
        name: 'proposers propose after only one promise',
        seedText: 'one promise is enough for proposers',
        habits: ['one-promise'],
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'broken',
        because:
          'A proposer starts phase 2 with only one promise, so the other acceptors may choose a different value.',
      }),
      protocolRow({
        name: 'five acceptors; the promises of one omit the value that it has accepted',
        seedText: "one of five acceptors doesn't tell what it has accepted",
        tags: ['unreported-vote'],
        acceptors: 5,
        habits: ['tells-nothing'],
        at: 3,
        asks: [
          [1, 2, 3],
          [3, 4, 5],
        ],
        scope: twoBallotsManyAcceptors,
        truth: 'broken',
        because: 'Two majorities may overlap in only the faulty acceptor.',
      }),
      // Limited to one ballot, because a search may continue after its first counterexample. With two ballots, such a
      // search would take 63,000 steps.
      protocolRow({
        name: 'a proposer may propose a second value under its ballot',
        habits: ['two-values'],
        asks: alternatingQuorums,
        scope: { ...twoBallots, ballots: 1 },
        truth: 'broken',
        because: 'A ballot may have only one proposed value.',
      }),
      singleRunRow({
        name: 'a protocol with one possible run: S2 votes below its promise in the last of ten events',
        events: [
          ...ballot1Proposal,
          promise('S3', 1),
          vote('S1', 1, 'a'),
          promise('S1', 2, [1, 'a']),
          promise('S2', 2),
          accept(2, 'a'),
          vote('S1', 2, 'a'),
          vote('S2', 1, 'a'),
        ],
        breaks: 'PROMISE-MONO',
        because: 'S2 has promised ballot 2, and accepts ballot 1. Check every event, even in a long run.',
      }),
      singleRunRow({
        name: "a protocol with one possible run: three acceptors vote in one step, and S2's vote breaks its promise",
        events: [...ballot1Proposal, promise('S2', 2), [vote('S1', 1, 'a'), vote('S2', 1, 'a'), vote('S3', 1, 'a')]],
        breaks: 'PROMISE-MONO',
        because: 'One step may add several events to the history, and any of them may break a rule.',
      }),
      searchRow({
        name: 'S1 votes below its promise, in a step that does not change the state',
        protocol: {
          kind: 'listed',
          acceptors: ['S1', 'S2', 'S3'],
          steps: [
            { from: 'start', happened: [...ballot1Proposal, promise('S1', 2)], to: 'end' },
            { from: 'end', happened: [vote('S1', 1, 'a')], to: 'end' },
          ],
        },
        scope: twoBallots,
        truth: 'broken',
        because:
          'A step that leaves the state unchanged can still add to the history: an acceptor may reply and store nothing.',
      }),
      // Two paths reach the same model state, and only one history leads to a violation. A search must not merge them.
      ...forks.flatMap(forkRows),
    ],
  }));

test('finds protocol bugs that need three ballots', async () => {
  // These bugs show when a third ballot picks among two earlier values. The search is slow, so each row runs once.
  await table({
    rule: paxosRules.search,
    once: true,
    rows: [
      protocolRow({
        name: 'proposers pick the first reported value',
        seedText: 'of several values proposers take the first that they are told of',
        tags: ['wrong-value-picked'],
        habits: ['first-told'],
        asks: alternatingQuorums,
        scope: threeBallots,
        truth: 'broken',
        because: 'The promises for ballot 3 report two values, and the proposer picks the older one.',
      }),
      protocolRow({
        name: 'proposers pick the value that is reported most often',
        seedText: 'of several values proposers take the one that most tell of',
        tags: ['wrong-value-picked'],
        habits: ['most-told'],
        asks: alternatingQuorums,
        scope: threeBallots,
        truth: 'broken',
        because: 'Each of two values is reported by one promise for ballot 3, and the proposer picks the older value.',
      }),
      protocolRow({
        name: 'one acceptor does not raise its promise when it accepts a ballot',
        seedText: "what one acceptor accepts it doesn't count as promised",
        tags: ['vote-lost'],
        habits: ['no-raise'],
        at: 1,
        asks: alternatingQuorums,
        scope: threeBallots,
        truth: 'broken',
        because:
          'An acceptor accepts ballot 2 without promising it, and then accepts ballot 1. Its promise for ballot 3 then reports the wrong value.',
      }),
    ],
  });
  // Random models, each built from a history that may have a flaw, with optional steps, dead ends and cycles.
  await sample(exploreTarget(...flaws), 16);
});

test('reports no counterexample for a correct protocol', async () => {
  // The first rows have a single possible run, so they can require the exact number of states with a chosen value. The
  // protocols that follow break no rule, and all but the last can choose a value.
  await table({
    rule: paxosRules.search,
    rows: [
      singleRunRow({
        name: 'a protocol with one possible run: S1 and S2 choose "a", and then S2 also votes under ballot 2',
        tags: ['vote-overwritten'],
        events: [
          ...ballot1Proposal,
          vote('S1', 1, 'a'),
          vote('S2', 1, 'a'),
          promise('S2', 2, [1, 'a']),
          promise('S3', 2),
          accept(2, 'a'),
          vote('S2', 2, 'a'),
        ],
        expectedChoiceStates: 5,
        because:
          'After the fifth event, "a" is chosen. The value stays chosen in all later states, even when S2 votes again.',
      }),
      singleRunRow({
        name: 'a protocol with one possible run: S1 votes twice, and then S2 votes',
        tags: ['repeated-vote-in-search'],
        events: [...ballot1Proposal, vote('S1', 1, 'a'), vote('S1', 1, 'a'), vote('S2', 1, 'a')],
        expectedChoiceStates: 1,
        because: 'Repeated votes from S1 count once, so "a" is chosen only when S2 votes.',
      }),
      singleRunRow({
        name: 'a protocol with one possible run: S2 votes and promises ballot 2 in one step',
        events: [...ballot1Proposal, vote('S1', 1, 'a'), [vote('S2', 1, 'a'), promise('S2', 2, [1, 'a'])]],
        expectedChoiceStates: 1,
        because: 'One step may add several events to the history, and a value may be chosen at any of these events.',
      }),
      singleRunRow({
        name: 'a protocol with one possible run: S1 and S2 choose "a", and then ballot 10 starts',
        events: [...ballot1Proposal, vote('S1', 1, 'a'), vote('S2', 1, 'a'), promise('S2', 10, [1, 'a'])],
        expectedChoiceStates: 1,
        because: 'scope.ballots is 2, so the search must skip ballot 10.',
      }),
      ...[4, 5, 11].map((acceptors) => {
        const majority = Array.from({ length: Math.floor(acceptors / 2) + 1 }, (_, i) => `S${i + 1}`);
        return singleRunRow({
          name: `a protocol with one possible run and ${acceptors} acceptors: ${majority.length} of them vote in turn`,
          acceptors,
          events: [
            ...majority.map((from) => promise(from, 1)),
            accept(1, 'a'),
            ...majority.map((from) => vote(from, 1, 'a')),
          ],
          expectedChoiceStates: 1,
          because:
            `${majority.length - 1} out of ${acceptors} is not a majority, so "a" is chosen only when ` +
            `${majority.at(-1) ?? ''} votes.`,
        });
      }),
      searchRow({
        name: 'S1 and S2 choose "a", and then repeat their votes for ever',
        protocol: {
          kind: 'listed',
          acceptors: ['S1', 'S2', 'S3'],
          steps: [
            { from: 'start', happened: ballot1Proposal, to: 'S1 is next' },
            { from: 'S1 is next', happened: [vote('S1', 1, 'a')], to: 'S2 is next' },
            { from: 'S2 is next', happened: [vote('S2', 1, 'a')], to: 'S1 is next' },
          ],
        },
        scope: { ...twoBallots, stepsMax: 100 },
        truth: 'safe',
        because:
          'A run can repeat an event for ever. The search ends only if a repeated event leaves the key unchanged.',
      }),
      protocolRow({
        name: 'Paxos, two ballots that use the same acceptors',
        seedText: 'Paxos, two ballots that ask the same acceptors',
        asks: [[1, 2]],
        scope: twoBallots,
        truth: 'safe',
        because: 'This protocol is safe, and can choose values.',
      }),
      protocolRow({
        name: 'Paxos, one ballot',
        tags: ['one-ballot'],
        asks: alternatingQuorums,
        scope: { ...twoBallots, ballots: 1 },
        truth: 'safe',
        because: 'This protocol is safe, and can choose a value.',
      }),
      protocolRow({
        name: 'Paxos with four acceptors, two ballots',
        acceptors: 4,
        asks: [
          [1, 2, 3],
          [2, 3, 4],
        ],
        scope: twoBallotsManyAcceptors,
        truth: 'safe',
        because: 'This protocol is safe: two out of four is not a majority.',
      }),
      protocolRow({
        name: 'one acceptor repeats its promise for a duplicate prepare',
        seedText: 'one acceptor answers a prepare that it has promised already, once more',
        habits: ['promises-again'],
        at: 2,
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'safe',
        because: 'This protocol is safe: no acceptor breaks a promise.',
      }),
      protocolRow({
        name: 'one acceptor also replies to lower prepares, but keeps its higher promise',
        seedText: 'one acceptor answers lower prepares too, and takes nothing back',
        habits: ['promises-below'],
        at: 2,
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'safe',
        because: 'This protocol is safe: an acceptor never accepts a ballot below its promise.',
      }),
      protocolRow({
        name: 'one acceptor may crash, and restarts with its persisted state',
        seedText: 'one acceptor may crash, and comes back with what it has written',
        habits: ['crashes'],
        at: 2,
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'safe',
        because: 'This protocol is safe: no acceptor loses its state.',
      }),
      protocolRow({
        name: 'two ballots; one acceptor does not raise its promise when it accepts a ballot',
        seedText: "what one acceptor accepts it doesn't count as promised; two ballots",
        habits: ['no-raise'],
        at: 2,
        asks: [[1, 2]],
        scope: twoBallots,
        truth: 'safe',
        because: 'The acceptor can accept only after it has promised both ballots, so no run breaks a rule.',
      }),
      protocolRow({
        name: 'acceptors accept only ballots strictly above their promise',
        seedText: 'acceptors accept only what is above their promise',
        habits: ['accepts-above'],
        asks: alternatingQuorums,
        scope: twoBallots,
        truth: 'idle',
        because:
          'In this protocol, acceptors never accept the ballot that they have promised, so no ballot gets a majority.',
      }),
    ],
  });
  // No counterexample ends this search early, and it must still keep to its step limit. It is slow, so it runs once.
  await table({
    rule: paxosRules.search,
    once: true,
    rows: [
      protocolRow({
        name: 'Paxos, three ballots',
        asks: alternatingQuorums,
        scope: threeBallots,
        truth: 'safe',
        because: 'This protocol is safe, and can choose values.',
      }),
    ],
  });
});

test('reports the Paxos nodes of tasks 11 and 12 as safe', async () => {
  // This model runs the reference solutions instead of an abstract protocol.
  await table({
    rule: paxosRules.search,
    rows: [
      searchRow({
        name: 'C1 has links to S1 and S2, C2 to S2 and S3',
        protocol: {
          kind: 'noded',
          acceptors: ['S1', 'S2', 'S3'],
          proposers: [
            { id: 'C1', asks: ['S1', 'S2'], value: 'a', times: 1 },
            { id: 'C2', asks: ['S2', 'S3'], value: 'b', times: 1 },
          ],
        },
        scope: twoBallots,
        truth: 'safe',
        because: 'These are the real nodes of tasks 11 and 12, and they are safe.',
      }),
    ],
  });
  // A search that never reports a counterexample would pass the row above.
  await table({
    rule: paxosRules.search,
    rows: [
      singleRunRow({
        name: 'a protocol with one possible run: S2 promises ballot 2, and then votes under ballot 1',
        events: [...ballot1Proposal, promise('S2', 2), vote('S2', 1, 'a')],
        breaks: 'PROMISE-MONO',
        because: 'A report that the nodes are safe means nothing unless the search can find a violation.',
      }),
    ],
  });
});
