import type { Code, Evidence, Mistake, Place } from '#mistake';

/** Whether the code is correct as long as calls don't overlap. `rows` returns the failed unit test cases. */
const areSingleCallsRight = ({ rows, applies, broke, found }: Evidence): boolean =>
  rows().length === 0 && applies.every(({ isCommitted }) => isCommitted) && !broke('REPLIES') && !found('G-NONDET');

/**
 * Whether two apply loops appear to have overlapped. The slower one passes the state machine an entry that is already
 * applied, which causes an unhandled rejection.
 */
const hasOverlappingCalls = (evidence: Evidence): boolean =>
  areSingleCallsRight(evidence) && evidence.errors.some(({ isUnawaited }) => isUnawaited);

/**
 * Finds an `await` in `applyCommitted` if neither `runExclusive` nor a flag in `state.own` prevents concurrent calls.
 */
function findUnguardedAwait(code: Code): Place | undefined {
  const applyLoop = code.in('applyCommitted');
  if (applyLoop.awaits.length === 0 || applyLoop.calls('runExclusive').length > 0 || applyLoop.reads('own'))
    return undefined;
  return applyLoop.awaits[0];
}

export const mistake: Mistake = {
  id: 'L4-REENTRANT',
  title: 'two calls of applyCommitted run at the same time and apply the same entries',
  symptom:
    'While one call waits for the machine or for a write, commitIndex rises and applyCommitted is called again. The second call starts at the same entry as the first: an entry is applied twice, or before the previous one.',
  why: 'The function looks like a loop that nothing interrupts. But at each await, the next heartbeat may call it again.',
  fix: 'Let only one call at a time apply entries. Any other call leaves the work to it, or waits for its turn and then reads lastApplied again.',
  hints: [
    'The machine needs a second for entry 5. Meanwhile entry 6 is committed, and applyCommitted is called. What does lastApplied say at that moment?',
    'Entries are applied one by one, in log order: the entry after lastApplied, then the next (Raft Fig. 2, rules for all servers). Two loops that read the same lastApplied break that order.',
    'Before the first await, set a flag in state.own, and return at once if it is set already. Read commitIndex again in each round, and clear the flag at the end. Or put the whole loop into ctx.runExclusive, and read lastApplied only inside.',
  ],
  source: 'Raft Fig. 2 (rules for all servers)',
  affects: ['applyCommitted'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'while one call was waiting, another gave the machine the same entry',
      seen: hasOverlappingCalls,
    },
    {
      kind: 'trace',
      weight: 3,
      says: 'a server applied an entry again, without a crash in between, though single calls are right',
      seen: (evidence) => areSingleCallsRight(evidence) && evidence.applies.some(({ isAgain }) => isAgain),
    },
    {
      kind: 'trace',
      weight: 1,
      says: 'the call of applyCommitted that goes wrong has waited on its way',
      seen: ({ cause }) =>
        cause?.function === 'applyCommitted' && (cause.order ?? []).some(({ kind }) => kind === 'wait'),
    },
    {
      kind: 'code',
      weight: -4,
      says: 'the code waits for nothing',
      find: (code) => (code.awaits.length === 0 ? code : undefined),
      examples: {
        wrong: [
          'export function applyCommitted(s, ctx) { while (s.lastApplied < s.commitIndex) ctx.apply(++s.lastApplied, {}, null); }',
        ],
        right: [
          'export async function applyCommitted(s, ctx) { await ctx.persist(); ctx.apply(++s.lastApplied, {}, null); }',
          'export function applyCommitted(s, ctx) { return ctx.execute(s.machine, {}).then((result) => ctx.apply(++s.lastApplied, {}, result)); }',
        ],
      },
    },
    {
      kind: 'code',
      weight: 2,
      says: 'there is an await here, and nothing keeps a second call out in the meantime',
      find: findUnguardedAwait,
      examples: {
        wrong: [
          'export async function applyCommitted(s, ctx) { while (s.lastApplied < s.commitIndex) { const r = await ctx.execute(s.machine, {}); ctx.apply(++s.lastApplied, {}, r); } }',
          'export async function applyCommitted(s, ctx) { await drain(s, ctx); }\nasync function drain(s, ctx) { await ctx.persist(); ctx.apply(++s.lastApplied, {}, null); }',
        ],
        right: [
          'export async function applyCommitted(s, ctx) { if (s.own.busy) return; s.own.busy = true; ctx.apply(1, {}, await ctx.execute(s.machine, {})); s.own.busy = false; }',
          'export function applyCommitted(s, ctx) { return ctx.runExclusive(async () => { ctx.apply(1, {}, await ctx.execute(s.machine, {})); }); }',
          'export function applyCommitted(s, ctx) { ctx.apply(++s.lastApplied, {}, null); }',
        ],
      },
    },
  ],
};
