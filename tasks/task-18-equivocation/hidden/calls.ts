import { pbftMessages, requestOf, type Call } from '#harness/suite';
import type { NodeId, PbftBallot, Signed } from '#tasks/task-18-equivocation';

export type Ballot = Signed<PbftBallot>;

export const fourReplicas: readonly NodeId[] = ['S1', 'S2', 'S3', 'S4'];
export const sevenReplicas: readonly NodeId[] = [...fourReplicas, 'S5', 'S6', 'S7'];
export const tenReplicas: readonly NodeId[] = [...sevenReplicas, 'S8', 'S9', 'S10'];

/** Competing requests for sequence number 1 of view 0. */
export const [requestA, requestB] = [requestOf('C1', 1), requestOf('C2', 1)];

/** Builders of the votes for those two requests, and for a third. */
export const [a, b, c] = [pbftMessages(requestA), pbftMessages(requestB), pbftMessages(requestOf('C3', 1))];

/** Like `b`, for another view or sequence number. */
export const requestBAt = (position: { readonly view?: number; readonly seq?: number }) =>
  pbftMessages(requestB, position);

export const commitsOn = (messages: typeof a, ...replicas: readonly NodeId[]): readonly Ballot[] =>
  replicas.map((id) => messages.commit(id));
export const preparesOn = (messages: typeof a, ...replicas: readonly NodeId[]): readonly Ballot[] =>
  replicas.map((id) => messages.prepare(id));

/** A real commit of S4, and a forged one that conflicts with it. */
export const [realCommit, forgedCommit] = [a.commit('S4'), { ...a.commit('S4'), digest: c.digest }];

/** S4's prepare for request B, with the signature of its prepare for request A. */
export const wrongSignature = { ...b.prepare('S4'), signature: a.prepare('S4').signature };

/** Returns an equal value with its object keys reversed, as a relayed copy might have them. */
export function reordered<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return (value as readonly unknown[]).map(reordered) as T;
  return Object.fromEntries(
    Object.entries(value)
      .reverse()
      .map(([key, inner]) => [key, reordered(inner as unknown)]),
  ) as T;
}

export const observeCall = (ballot: unknown): Call => ({ call: 'observe', with: ballot });

/** Delivers a message and waits five seconds, because a solution may take that long to check for conflicts. */
export function deliver(message: unknown): Call {
  return { call: 'onMessage', with: message, thenMs: 5000 };
}

/** A design may wait for one timer to find a conflict, and for others to send it. */
export const waitForTimers: Call = { call: 'report', thenMs: 15_000 };

/** Delivers two conflicting prepares signed by `id`, followed by the evidence built from them. */
export const exposeCalls = (id: NodeId): readonly Call[] => [
  ...[a.prepare(id), b.prepare(id)].map(deliver),
  deliver({ type: 'evidence', evidence: { first: a.prepare(id), second: b.prepare(id) } }),
];
