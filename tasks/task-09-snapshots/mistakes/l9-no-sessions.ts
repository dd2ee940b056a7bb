import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L9-NO-SESSIONS',
  title: 'the client sessions are not saved in the snapshot, or not restored from it',
  symptom:
    'After a restart or an InstallSnapshot, a client retries a request that was already executed. This server ' +
    "executes it again, but the other servers don't.",
  why:
    'The keys and values look like the whole state. But applying entries also builds the sessions, which detect ' +
    'duplicate requests.',
  hints: [
    "The snapshot includes a client's request, but the client never got the reply. It retries at a server that " +
      'has restored this snapshot. How does that server detect the duplicate?',
    "Each session stores a client's last request and its result. Applying entries updates the sessions, so " +
      'they are replicated state (Raft §8; thesis §6.3). A snapshot must include them.',
    "Put state.sessions into the snapshot's data next to state.machine, copied at the same moment. In restore, replace state.sessions with the copy.",
  ],
  fixes: {
    takeSnapshot:
      "Put a deep copy of state.sessions into the snapshot's data, next to state.machine. Copy both at the same moment.",
    restore:
      "In restore, replace state.sessions with a copy of the sessions in the snapshot's data, just as you do for state.machine.",
  },
  source: 'Raft §7, §8; thesis §6.3',
  step: 2,
};
