import type { Mistake } from '#mistake';

const adding = 'adds one entry of its own term, and writes it';

export const mistake: Mistake = {
  id: 'L8-NONE',
  title: 'a new leader begins its term without a no-op',
  symptom:
    'The leader crashes, and no client sends a command. Entries of earlier leaders stay uncommitted though every server holds them, and no client can be served a read.',
  why: 'As long as clients keep sending commands, the next command does the same job, so nothing seems to be missing. Or the code adds a no-op only when the log seems to need one.',
  fix: 'Append one no-op at the start of every term that this server wins, whatever the log looks like.',
  hints: [
    'Every server holds entries 2 and 3 of term 2, and you lead term 3. Which of them may you commit now, and what are you waiting for?',
    'By counting copies, a leader commits only entries of its own term; earlier ones are committed along with them (Raft §5.4.2). So each leader commits a no-op entry at the start of its term (§8).',
    'In onElected, append an entry with the current term and a noop command each time this server wins a term: also if it has won one before, if the log ends with another leader’s no-op, or if everything is committed.',
  ],
  source: 'Raft §5.4.2, §8',
  affects: ['onElected'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the server won a term and added no entry',
      seen: ({ rows }) => rows({ test: adding, kind: 'no-entry' }).length > 0,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'it does add an entry, but of another term',
      seen: ({ rows }) => rows({ test: adding, kind: ['entry-term', 'log-rewritten'] }).length > 0,
    },
    {
      kind: 'trace',
      weight: 1,
      says: 'nothing was committed while a leader waited for clients',
      seen: ({ broke }) => broke('FIRST-ENTRY'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'nothing in onElected adds to the log',
      find: (code) => {
        const handler = code.in('onElected');
        const adds = handler.calls('append', 'log.push').length + handler.writes('log').length;
        return adds === 0 ? handler : undefined;
      },
      examples: {
        wrong: [
          'export function onElected(s, ctx) { void ctx.persist(); }',
          'export function onElected(s) { s.own.noop = { term: s.currentTerm, command: { op: "noop" } }; }',
        ],
        right: [
          'export function onElected(s, ctx) { ctx.log.append(s, { term: s.currentTerm, command: { op: "noop" } }); }',
          'export function onElected(s) { s.log = [...s.log, { term: s.currentTerm, command: { op: "noop" } }]; }',
          'export function onElected(s) { add(s.log, s.currentTerm); }\nfunction add(log, term) { log.push({ term, command: { op: "noop" } }); }',
        ],
      },
    },
  ],
};
