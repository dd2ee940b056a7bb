import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L7-DEDUP-LOCAL',
  title: 'sessions are not kept in state.sessions on every server',
  symptom:
    'A client gets no reply and retries at the next leader. That leader applied the first copy but did not record it, so it executes the request again. Sessions may also be lost on a step-down, or missing from a snapshot.',
  why: 'Clients talk to the leader, so it seems that only the leader needs sessions. But leaders change, and the client then retries at the new leader.',
  hints: [
    'S1 executes a request and crashes before it can reply. The client retries at S2, which has applied the same entry. How does S2 detect the retry?',
    "Each client's latest seq and result are part of the replicated state (Raft §8). They must be equal on all servers that have applied the same entries, and snapshots include them (thesis §6.3).",
    "Record each executed request in state.sessions, on every server. No write to the sessions may depend on the role, a waiting client or a step-down. Don't use state.own, which is not replicated or included in snapshots.",
  ],
  source: 'Raft §8, thesis §6.3',
  step: 3,
  affects: ['onCommitAdvanced'],
};
