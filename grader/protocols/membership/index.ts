import { defineStallExplainer } from '../../harness/protocol/define.ts';
import type { Protocol } from '../../harness/protocol/protocol.ts';
import { membershipCheckers } from './checkers.ts';
import { membershipFactory } from './factory.ts';
import { configurationSubject, membershipAdapter, explainMembershipStall } from './presentation.ts';

/** Raft with single-server membership changes, for the `membership` elective. */
export const membership = {
  name: 'Raft membership',
  factories: [membershipFactory],
  checkers: membershipCheckers,
  presentation: {
    recognizes: (state) => 'baseConfiguration' in state,
    adapter: membershipAdapter,
    subjectsOf: (_events, isStall) => (isStall ? [] : [configurationSubject]),
    explainStall: defineStallExplainer(explainMembershipStall),
  },
} satisfies Protocol;
