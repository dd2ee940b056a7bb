import { rangeRow, table, tagged, test, thresholdRules, verdictsRow, type Row } from '#harness/suite';

const maxFaultsRow = (n: number, f: number, because: string): Row => ({
  name: `n = ${n}`,
  inputs: { n },
  calls: [{ call: 'maxFaults', args: [n] }],
  returns: f,
  because,
});

test('tells how many faults so many replicas bear', () =>
  table({
    rule: thresholdRules.threshold,
    rows: [
      maxFaultsRow(1, 0, 'Nobody is left when the only replica is faulty.'),
      maxFaultsRow(3, 0, 'Three are 3f for f = 1, and it takes one more.'),
      maxFaultsRow(4, 1, 'Four are 3f + 1.'),
      maxFaultsRow(5, 1, 'It takes seven replicas to tolerate the next fault.'),
      maxFaultsRow(6, 1, 'Six are 3f for f = 2, and it takes one more.'),
      maxFaultsRow(7, 2, 'Seven are 3f + 1.'),
      maxFaultsRow(9, 2, 'Nine are 3f for f = 3, and it takes one more.'),
      maxFaultsRow(10, 3, 'Ten are 3f + 1.'),
      maxFaultsRow(12, 3, 'Twelve are 3f for f = 4, and it takes one more.'),
      maxFaultsRow(13, 4, 'Thirteen are 3f + 1.'),
    ],
  }));

const quorumRangeRow = (n: number, f: number, because: string): Row => rangeRow({ n, f, because });

test('names the quorums of some sizes', () =>
  table({
    rule: thresholdRules.overlap,
    rows: [
      quorumRangeRow(
        4,
        1,
        'Two quorums of 3 share two of four, and one of these is correct; three are left when one is silent.',
      ),
      quorumRangeRow(5, 1, 'Two quorums of 3 share one of five, and that one may lie.'),
      quorumRangeRow(6, 1, 'Two quorums of 4 share two of six. Five are left when one is silent, so 5 will do, too.'),
      quorumRangeRow(7, 1, 'Two quorums of 4 share one of seven, and that one may lie.'),
      quorumRangeRow(7, 2, 'Two quorums of 5 share three of seven.'),
      quorumRangeRow(8, 2, 'Two quorums of 5 share two of eight, and both may lie.'),
      quorumRangeRow(
        9,
        1,
        'Two quorums of 6 share three of nine, of 5 only one; and eight are left when one is silent.',
      ),
      quorumRangeRow(10, 2, 'Two quorums of 7 share four of ten, of 6 only two.'),
      quorumRangeRow(10, 3, 'Two quorums of 7 share four of ten.'),
      quorumRangeRow(3, 0, 'If nobody is faulty, a majority is enough, and a quorum of all is allowed, too.'),
      quorumRangeRow(
        12,
        3,
        'Two quorums of 8 share four of twelve, of 7 only two; and nine are left when three are silent.',
      ),
      quorumRangeRow(13, 4, 'Two quorums of 9 share five of 13.'),
    ],
  }));

test('names no quorum where there is none', () =>
  table({
    rule: thresholdRules.threshold,
    rows: [
      quorumRangeRow(
        3,
        1,
        'Two are left when one is silent; but two quorums of 2 share one of three, and that one may lie.',
      ),
      quorumRangeRow(2, 1, 'One is left when one is silent, and two quorums of 1 share nobody.'),
      quorumRangeRow(5, 2, 'Three are left when two are silent, and two quorums of 3 share one of five.'),
      quorumRangeRow(6, 2, 'Four are left when two are silent, and two quorums of 4 share two of six: both may lie.'),
      quorumRangeRow(9, 3, 'Six are left when three are silent, and two quorums of 6 share three of nine.'),
      quorumRangeRow(12, 4, 'Eight are left when four are silent, and two quorums of 8 share four of twelve.'),
    ],
  }));

const verdict =
  (looksAt: 'safe' | 'live') =>
  (n: number, f: number, quorum: number, because: string): Row =>
    verdictsRow({ n, f, quorums: [quorum], looksAt, because });

test('sees which quorums are safe, and shows why others aren’t', () => {
  const row = verdict('safe');
  return table({
    rule: thresholdRules.overlap,
    rows: [
      row(4, 1, 3, 'Two quorums of 3 share two of four, and one at most lies.'),
      row(4, 1, 2, 'S1, S2 and S3, S4 share nobody.'),
      row(5, 1, 3, 'Two quorums of 3 may share one replica alone, and it may lie to both.'),
      row(5, 1, 4, 'Two quorums of 4 share three of five.'),
      row(3, 1, 2, 'Two quorums of 2 share one of three, and it may lie to both.'),
      row(3, 1, 3, 'All three are in each quorum: two of them are correct.'),
      row(7, 2, 4, 'Two quorums of 4 may share one replica alone.'),
      row(7, 2, 5, 'Two quorums of 5 share three of seven, and two at most lie.'),
      row(6, 2, 4, 'Two quorums of 4 may share two of six, and both may lie.'),
      row(8, 2, 5, 'Two quorums of 5 may share two of eight, and both may lie.'),
      row(5, 0, 3, 'Nobody lies: one in both is enough.'),
      row(4, 0, 2, 'Nobody lies, but these two quorums share no replica.'),
      row(11, 9, 10, 'Two quorums of 10 share nine of eleven, and all nine may lie.'),
      row(11, 0, 2, 'Nobody lies, but two quorums of 2 need share no replica.'),
      row(10, 2, 10, 'All ten are in each quorum: eight of them are correct.'),
    ],
  });
});

test('sees which quorums are live, and shows who stops others', () => {
  const row = verdict('live');
  return table({
    rule: thresholdRules.availability,
    rows: [
      row(4, 1, 3, 'Three are left when one is silent, whoever it is.'),
      row(4, 1, 4, 'One that is silent is missing in the only quorum.'),
      row(3, 1, 3, 'One that is silent is missing in the only quorum.'),
      row(3, 1, 2, 'Two are left when one is silent.'),
      row(7, 2, 5, 'Five are left when two are silent.'),
      row(7, 2, 6, 'Five are left when two are silent, and these are not a quorum.'),
      row(6, 1, 5, 'Five are left when one is silent.'),
      row(6, 2, 5, 'Four are left when two are silent.'),
      row(4, 0, 4, 'Nobody is silent.'),
      row(10, 2, 1, 'Eight are left when two are silent, and each of them is a quorum.'),
      row(11, 1, 9, 'Ten are left when one is silent.'),
    ],
  });
});

const modelRow = (name: string, isSynchronous: boolean, isSigned: boolean, returns: boolean, because: string): Row => ({
  name,
  calls: [{ call: 'needsThirds', args: [{ isSynchronous, isSigned }] }],
  returns,
  because,
});

test('knows in which models the bound holds', () =>
  table({
    rule: thresholdRules.model,
    rows: [
      tagged(
        'bound-holds',
        modelRow(
          'synchronous, unsigned',
          true,
          false,
          true,
          'Nobody can prove to others what a replica has said: this is Pease, Shostak & Lamport’s own model.',
        ),
      ),
      tagged(
        'bound-holds',
        modelRow(
          'partially synchronous, unsigned',
          false,
          false,
          true,
          'What a synchronous system can’t tolerate, one with late messages can’t tolerate either.',
        ),
      ),
      tagged(
        'bound-holds',
        modelRow(
          'partially synchronous, signed',
          false,
          true,
          true,
          'Nobody can tell a slow replica from a silent one, so the others must go on without f. And f of those that answer may lie. Signatures don’t help with that.',
        ),
      ),
      tagged(
        'bound-lifted',
        modelRow(
          'synchronous, signed',
          true,
          true,
          false,
          'A silent replica is known to be faulty, and signed messages can be shown to others. So more than a third may be faulty.',
        ),
      ),
    ],
  }));
