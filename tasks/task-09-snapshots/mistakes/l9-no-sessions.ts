import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-NO-SESSIONS',
  title: 'the client sessions are not part of the snapshot',
  symptom:
    'After a restart or an install, a client repeats a request that was already executed. This server executes it again; the others don’t.',
  why: 'The keys and values look like the whole state. But the sessions, which protect against repeated requests, are a result of applied entries too.',
  fix: 'Save the sessions with the machine, and restore both.',
  hints: [
    'A client’s request is in the snapshot. The client never got the reply, and sends it again to a server that has been restored. How does this server know that it has seen it?',
    'Each session’s last request and its result are part of the replicated state: applying entries changes them like everything else (Raft §8; thesis §6.3). So a snapshot has to include them.',
    'Put state.sessions into the snapshot’s data next to state.machine, copied at the same moment. In restore, replace state.sessions with the copy.',
  ],
  source: 'Raft §7, §8; thesis §6.3',
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'after a restore the machine is right, and the sessions are not',
      seen: ({ rows }) => rows({ kind: 'wrong-sessions' }).length > 0 && rows({ kind: 'wrong-machine' }).length === 0,
    },
    {
      kind: 'code',
      weight: 1,
      says: 'takeSnapshot, or restore, knows nothing of sessions',
      find: (code) => {
        const take = code.in('takeSnapshot');
        return take.reads('sessions') ? undefined : take;
      },
      examples: {
        wrong: [
          'export function takeSnapshot(s) { return { lastIncludedIndex: s.lastApplied, data: structuredClone(s.machine) }; }',
        ],
        right: [
          'export function takeSnapshot({ lastApplied, machine, sessions: who }) { return { lastIncludedIndex: lastApplied, data: copy({ machine, who }) }; }',
          'export function takeSnapshot(s) { return contentsOf(s); }\nfunction contentsOf(s) { return [s.machine, s.sessions]; }',
        ],
      },
    },
  ],
};
