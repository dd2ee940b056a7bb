import type { Evidence, Mistake, WrongRow } from '#mistake';

const previousEntryTest = 'names the entry before the ones it sends';

/**
 * Whether, in a failed test case, prevLogIndex and prevLogTerm don't identify the entry before the ones sent. An index
 * past the log's end counts only for an empty log, since a wrong nextIndex could cause it otherwise.
 */
function hasWrongPreviousEntry({ tags, kind, details: { prevLogIndex } }: WrongRow): boolean {
  if (kind === 'wrong-prev-term' || kind === 'wrong-entries') return true;
  return tags.includes('empty-log') && kind === 'prev-index-outside-log' && Number(prevLogIndex) > 0;
}

/** Whether the call blamed for the failure (`cause`) handled a rejection without lowering nextIndex. */
function keepsNextIndexAfterRejection({ cause }: Evidence): boolean {
  const { success } = (cause?.reply ?? {}) as { readonly success?: unknown };
  const first = cause?.deviations?.[0];
  return success === false && first?.field === 'nextIndex' && first.changed === false;
}

export const mistake: Mistake = {
  id: 'L1-WRONG-PREV',
  title: 'prevLogIndex and prevLogTerm don’t name the entry before the ones sent, or stay the same after a refusal',
  symptom:
    'Healthy followers refuse. Replication never starts, or never recovers after a refusal: each message names the same previous entry again, or one that doesn’t come right before the entries sent.',
  why: '"Previous" is read as the leader’s own last entry, which works while no follower lags, or as the first entry sent. Or the message is built once and sent again unchanged.',
  fix: 'For each message, set prevLogIndex to this peer’s nextIndex − 1, and prevLogTerm to the term of the entry at that index.',
  hints: [
    'Write down the entries of one message and find them in the log: which entry comes right before the first of them? And after a refusal, does the next message name a different one?',
    'prevLogIndex and prevLogTerm are the index and term of the entry immediately preceding the new ones. The follower refuses unless its own log has exactly that entry (Raft §5.3; Fig. 2, AppendEntries RPC, arguments).',
    'prevLogIndex is this peer’s nextIndex − 1, prevLogTerm is the term of your entry there (0 at index 0), and the entries start at nextIndex. After a refusal, lower nextIndex first, then build the next message.',
  ],
  source: 'Raft §5.3, Fig. 2 (AppendEntries RPC, arguments)',
  affects: ['makeAppendEntries', 'onAppendEntriesReply'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'prevLogIndex and prevLogTerm are not those of the entry before the ones sent',
      seen: ({ rows }) => rows({ test: previousEntryTest }).some(hasWrongPreviousEntry),
    },
    {
      kind: 'test',
      weight: 3,
      says: 'after a refusal the next message names the same previous entry again',
      seen: keepsNextIndexAfterRejection,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'it is nextIndex or matchIndex that is wrong from the start',
      seen: ({ rows }) =>
        rows({
          test: 'starts each leadership knowing nothing about its followers',
          kind: ['next-index', 'match-index'],
        }).length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'successes teach it nothing either, or end its leadership',
      seen: ({ rows }) =>
        rows({ test: 'counts what the answered request carried', kind: 'match-index', details: { actual: 0 } }).length >
          0 || rows({ test: 'heeds the terms of requests and replies', tag: 'same-term-refusal' }).length > 0,
    },
    {
      kind: 'rule',
      weight: -4,
      says: 'a refusal is counted as a success',
      seen: ({ broke, answers }) =>
        broke('MATCH-SOUND') && answers.some(({ reply, match }) => !reply.success && match[1] > match[0]),
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a leader sent entries with a prevLogIndex or prevLogTerm that is not that of the entry before them in its log',
      seen: ({ sent }) => sent.some(({ fitsLog }) => !fitsLog),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'prevLogIndex is not this peer’s nextIndex − 1, or prevLogTerm is another entry’s',
      find: (code) => {
        const message = code.in('makeAppendEntries');
        const [index] = message.fields('prevLogIndex');
        const [term] = message.fields('prevLogTerm');
        if (index && !index.reads('nextIndex[]')) return index;
        return term?.reads('currentTerm') ||
          term?.calls('termAt').some(({ args }) => args[1] && !args[1].reads('nextIndex[]'))
          ? term
          : undefined;
      },
      examples: {
        wrong: [
          `export function makeAppendEntries(s, peer, ctx) {
            const prevLogIndex = ctx.log.lastIndex(s);
            return { prevLogIndex, prevLogTerm: ctx.log.termAt(s, prevLogIndex), entries: ctx.log.entriesFrom(s, s.nextIndex[peer]) };
          }`,
          'export function makeAppendEntries(s, peer) { const n = s.nextIndex[peer]; return { prevLogIndex: n - 1, prevLogTerm: s.currentTerm }; }',
          'export function makeAppendEntries(s, p, ctx) { return { prevLogIndex: s.nextIndex[p] - 1, prevLogTerm: ctx.log.termAt(s, ctx.log.lastIndex(s)) }; }',
        ],
        right: [
          `export function makeAppendEntries(s, peer, ctx) {
            const first = s.nextIndex[peer] ?? ctx.log.lastIndex(s) + 1;
            const prevLogIndex = first - 1;
            return { term: s.currentTerm, prevLogIndex, prevLogTerm: ctx.log.termAt(s, prevLogIndex) ?? 0 };
          }`,
          `export function makeAppendEntries({ log, nextIndex, currentTerm }, peer) {
            const prev = nextIndex[peer] - 1;
            return { term: currentTerm, prevLogIndex: prev, prevLogTerm: prev === 0 ? 0 : log[prev - 1].term, entries: log.slice(prev) };
          }`,
        ],
      },
    },
  ],
};
