import type { Evidence, Mistake } from '#mistake';

const comparing = 'compares the last terms first, and then the lengths';
const voting = 'votes as the servers of Figures 7 and 8 would';

/** Shorter logs get the vote where the last terms are equal, and everything else is right. */
function forgetsLength({ wrongVotes: wrong }: Evidence): boolean {
  return wrong.length > 0 && wrong.every(({ granted, byTerm, byLength }) => granted && byTerm === 0 && byLength < 0);
}

/** In a later term anybody gets the vote; in the term of the last entry the length decides. */
function takesTermOfCandidacy(evidence: Evidence): boolean {
  const inLastTerm = evidence.rows({ test: voting, tag: 'term-already-led' });
  const [only] = inLastTerm;
  const wrong = evidence.wrongVotes;
  const isAnyWhoAsks =
    wrong.every(({ granted }) => granted) && wrong.some(({ byTerm, byLength }) => byTerm < 0 && byLength < 0);
  return (
    isAnyWhoAsks &&
    evidence.passed(comparing) &&
    inLastTerm.length === 1 &&
    only?.tags.includes('longer-stale-log') === true
  );
}

export const mistake: Mistake = {
  id: 'L5-TERM-ONLY',
  title: 'the lengths of the logs are not compared, or the request’s term is used in place of lastLogTerm',
  symptom: 'A server that missed the last entries of a leader wins the next election, and committed entries are lost.',
  why: 'The last term comes first in the comparison, and it is easy to stop there. And a request has two terms in it: the term of the election, and the term of the candidate’s last entry.',
  fix: 'Compare lastLogTerm with the term of your own last entry. If they are equal, compare lastLogIndex with your last index.',
  hints: [
    'A leader wrote ten entries. One server has all ten, another has nine. Should the first one vote for the second?',
    'Logs are compared by the index and the term of their last entries; if they end with the same term, the longer log is more up-to-date (Raft §5.4.1). The term of the election says nothing about a log.',
    'You need two comparisons: lastLogTerm against the term of your last entry and, if these are equal, lastLogIndex against your last index. Don’t use the request’s term here.',
  ],
  source: 'Raft §5.4.1',
  affects: ['isUpToDate', 'onRequestVote'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'where the last terms are equal, shorter logs get the vote as well',
      seen: forgetsLength,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'logs that end in an earlier term get the vote, as if the term of the candidacy were that of the last entry',
      seen: takesTermOfCandidacy,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'lastLogIndex is not looked at',
      find: (code) => {
        const comparing = code.in('isUpToDate');
        return comparing.reads('lastLogIndex') ? undefined : comparing.comparisons[0];
      },
      examples: {
        wrong: ['export function isUpToDate(candidate, voter) { return candidate.lastLogTerm >= voter.lastLogTerm; }'],
        right: [
          'export function isUpToDate(a, b) { return a.lastLogTerm > b.lastLogTerm || (a.lastLogTerm === b.lastLogTerm && a.lastLogIndex >= b.lastLogIndex); }',
        ],
      },
    },
  ],
};
