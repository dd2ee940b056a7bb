import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L14-NO-RESEND',
  title: "an accept request that still lacks a majority is not resent to every peer that hasn't voted",
  fix: "In each heartbeat, go through all the slots in state.votes, up to the newest. Skip a slot only if more than half of all servers have voted. Otherwise resend it to each peer that hasn't, even one that never promised.",
  step: 6,
  affects: ['onHeartbeat'],
};
