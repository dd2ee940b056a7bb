import type { Evidence, Mistake } from '#mistake';

/**
 * Whether every wrong vote rejects a candidate whose last term and last index equal the voter's. `byTerm` and
 * `byLength` are the differences between the two.
 */
function refusesTies({ wrongVotes: wrong }: Evidence): boolean {
  return wrong.length > 0 && wrong.every(({ granted, byTerm, byLength }) => !granted && byTerm === 0 && byLength === 0);
}

export const mistake: Mistake = {
  id: 'L5-STRICT',
  title: 'a candidate with an equally good log is refused',
  symptom: 'When all logs are equal, as in a new cluster, no server can ever win an election.',
  why: 'The paper says “more up-to-date”, so a strict comparison looks right. But a voter refuses only if its own log is the better one.',
  fix: 'Refuse only if your own log is more up-to-date than the candidate’s. An equal one is good enough.',
  hints: [
    'Five servers have just been set up, with empty logs. Who votes for whom?',
    'A vote is granted if the candidate’s log is at least as up-to-date as the receiver’s (Raft Fig. 2, RequestVote RPC, receiver 2); it is denied if the voter’s own log is more up-to-date (§5.4.1).',
    'If the last terms and the last indices are equal, the answer is yes: the comparison of the indices has to accept equal ones.',
  ],
  source: 'Raft §5.4.1, Fig. 2 (RequestVote RPC, receiver 2)',
  affects: ['isUpToDate', 'onRequestVote'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'candidates whose logs end as the voter’s does are refused, and nobody else wrongly',
      seen: refusesTies,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the last indices are compared strictly',
      find: (code) =>
        code
          .in('isUpToDate')
          .compares(['$0.lastLogIndex'], ['$1.lastLogIndex'])
          .find(({ operator }) => operator === '>'),
      examples: {
        wrong: [
          'export function isUpToDate(a, b) { return a.lastLogTerm > b.lastLogTerm || (a.lastLogTerm === b.lastLogTerm && a.lastLogIndex > b.lastLogIndex); }',
        ],
        right: [
          'export function isUpToDate(a, b) { return a.lastLogTerm > b.lastLogTerm || (a.lastLogTerm === b.lastLogTerm && a.lastLogIndex >= b.lastLogIndex); }',
        ],
      },
    },
  ],
};
