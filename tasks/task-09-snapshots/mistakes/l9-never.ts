import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-NEVER',
  title: 'the log grows for ever',
  symptom: 'Every applied command stays in the log. Memory and disk fill up, and each restart has more to read.',
  why: 'Nothing breaks for a long time. The code takes no snapshot in the usual case, or takes only one, or only at the leader. Or it takes snapshots, but keeps the entries that they replace.',
  fix: 'On every server, whenever the log holds enough applied entries, take a snapshot and cut off the entries that it includes.',
  hints: [
    'A server has been running for a year. Which line of your code has made its log shorter, and on which servers does that line run?',
    'Each server takes snapshots on its own, of the committed entries in its log, and then discards the log up to the last included index (Raft §7, Fig. 12). That keeps the log short.',
    'In compact, compare lastApplied with lastDiscardedIndex. When they are snapshotThreshold or more apart, put a new snapshot into state.snapshot, drop from state.log what it includes, set lastDiscardedIndex to its last index, and persist. Do this in every role, and every time.',
  ],
  source: 'Raft §7, Fig. 12',
  affects: ['compact'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'after many commands all applied entries are still in the log',
      seen: ({ rows }) => rows({ kind: 'not-compacted' }).length > 0,
    },
    {
      kind: 'rule',
      weight: 1,
      says: 'a server had applied many entries, and its log was as long as ever',
      seen: ({ broke }) => broke('COMPACTION'),
    },
    {
      kind: 'code',
      weight: 1,
      says: 'compact cuts nothing off',
      find: (code) => {
        const compact = code.in('compact');
        const cuts = [...compact.writes('lastDiscardedIndex'), ...compact.fields('lastDiscardedIndex')];
        return cuts.length === 0 ? compact : undefined;
      },
      examples: {
        wrong: [
          'export function compact(state, ctx) { state.snapshot = { lastIncludedIndex: state.lastApplied }; void ctx.persist(); }',
        ],
        right: [
          'export function compact(state, ctx) { cut(state); void ctx.persist(); }\nfunction cut(state) { state.log = state.log.slice(5); state.lastDiscardedIndex += 5; }',
          'export function compact(state) { Object.assign(state, { log: [], lastDiscardedIndex: state.lastApplied }); }',
        ],
      },
    },
  ],
};
