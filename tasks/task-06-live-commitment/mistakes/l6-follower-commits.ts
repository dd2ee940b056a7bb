import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L6-FOLLOWER-COMMITS',
  title: 'a server that has stepped down still sets commitIndex from its old matchIndex values',
  fix: "Check that state.role is 'leader' right before you use the commit rule. onDurable runs in every role, and takeReply may step down.",
  step: 3,
  affects: ['onDurable', 'onReplicated', 'propose'],
};
