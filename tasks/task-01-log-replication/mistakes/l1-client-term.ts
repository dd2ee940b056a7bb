import type { Mistake, WrongRow } from '#mistake';

const entryTermTest = "stamps a client's command with its own term";

/**
 * Whether the new entry in a failed test case has the client's term or the previous entry's. `foreignTerms` lists those
 * two, with null for a missing term.
 */
function hasForeignTerm({ inputs: { foreignTerms }, details: { actual = null } }: WrongRow): boolean {
  return Array.isArray(foreignTerms) && foreignTerms.includes(actual);
}

export const mistake: Mistake = {
  id: 'L1-CLIENT-TERM',
  title: 'a new entry does not carry the leader’s own currentTerm',
  symptom:
    'Entries carry terms that no leader gave them: the client’s, or the previous entry’s. Then two different entries may share an index and a term, and a log that ends in a term from the future looks more up-to-date than all others.',
  why: 'The client’s message already looks like an entry, so it is stored unchanged. Or its term is trusted because it looks newer.',
  fix: 'Build the entry yourself: the client’s command, and your own currentTerm.',
  hints: [
    'Which parts of a new entry may the client decide?',
    'An entry carries the term in which the leader received it. Index and term together identify one entry in the whole cluster (Raft §5.3; Fig. 2, log[]).',
    'Build a new entry from two fields: the term is the state’s currentTerm, the command is the message’s command. Copy nothing else from the message, so don’t spread it either.',
  ],
  source: 'Raft §5.3, Fig. 2 (log[])',
  affects: ['onClientCommand'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a new entry carries the client’s term, or the previous entry’s',
      seen: ({ rows }) => {
        const wrong = rows({ test: entryTermTest, kind: 'entry-term' });
        return wrong.length > 0 && wrong.every(hasForeignTerm);
      },
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a leader appended a client’s command under a term that is not its own',
      seen: ({ commands }) =>
        commands.some(({ message, before, after }) => {
          const entry = after.log.at(-1);
          const isNew = after.log.length > before.log.length && entry !== undefined && entry.term !== after.currentTerm;
          return isNew && (entry.term === message.term || entry.term === before.log.at(-1)?.term);
        }),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'the entry is the message itself, or takes its term from elsewhere than currentTerm',
      find: (code) => {
        const appended = code
          .in('onClientCommand')
          .calls('log.append', 'log.push')
          .flatMap(({ args }) => args);
        return (
          appended.find((arg) => arg.means('$1')) ??
          appended.flatMap((arg) => [...arg.fields('...')]).find((spread) => spread.means('$1')) ??
          appended.flatMap((arg) => [...arg.fields('term')]).find((term) => !term.means('currentTerm'))
        );
      },
      examples: {
        wrong: [
          'export function onClientCommand(s, message, ctx) { ctx.log.append(s, message); }',
          'export function onClientCommand(s, message) { s.log.push({ term: s.currentTerm, ...message }); }',
          'export function onClientCommand(s, { command, term }) { s.log.push({ command, term: term ?? s.currentTerm + 0 }); }',
        ],
        right: [
          'export function onClientCommand(s, { command }, ctx) { ctx.log.append(s, { command, term: s.currentTerm }); }',
          'export function onClientCommand(s, message) { const { currentTerm: term } = s; s.log.push({ term, command: message.command }); }',
        ],
      },
    },
  ],
};
