import type { ScriptStep } from '../../cluster/scenario.ts';
import type { Condition } from '../../cluster/script-step.ts';
import type { Message, Milliseconds, NodeId } from '../../node/node.ts';
import type { Rule } from '../../trace/checker.ts';

// Protocol-independent builders for the steps of a script: the fixed actions with which a simulated scenario starts.

/** Says what the next steps intend. Reports show it as `plan: …`, because faulty code may do something else. */
export const note = (text: string): ScriptStep => ({ do: 'note', text });

export const wait = (ms: Milliseconds): ScriptStep => ({ do: 'wait', ms });

/** Submits a client's request to `node`. `message` is the whole request, such as `put('x')`. */
export const ask = (node: NodeId, message: unknown): ScriptStep => ({ do: 'ask', node, message });

/** Fires a timer now, even if it isn't set. */
export const timeout = (node: NodeId, timer: string): ScriptStep => ({ do: 'timeout', node, timer });

/** Adds `byMs` to each later write of `node`. 0 restores the normal speed. */
export const slowDisk = (node: NodeId, byMs: Milliseconds): ScriptStep => ({ do: 'slow-disk', node, byMs });

/** Reports a violation of `rule` unless all conditions hold now. `otherwise` states the requirement. */
export function expect(all: readonly Condition[], otherwise: string, rule: Rule): ScriptStep {
  return { do: 'expect', all, otherwise, rule };
}

/** Partitions the servers into these groups. */
export const connect = (...groups: readonly (readonly NodeId[])[]): ScriptStep => ({ do: 'connect', groups });

export const heal: ScriptStep = { do: 'heal' };

export const crash = (node: NodeId): ScriptStep => ({ do: 'crash', node });

export const restart = (node: NodeId): ScriptStep => ({ do: 'restart', node });

/** Holds back messages from any node in `from` to any node in `to` until `release`. */
export function hold(from: readonly NodeId[], to: readonly NodeId[]): readonly ScriptStep[] {
  return from.flatMap((one) =>
    to.filter((other) => other !== one).map((other): ScriptStep => ({ do: 'hold', from: one, to: other })),
  );
}

export const release: ScriptStep = { do: 'release', order: 'oldest-first' };

/** Delivers a fabricated message. Valid both in scripts and in the setup steps of model checking. */
type InjectStep = Extract<ScriptStep, { do: 'inject' }>;

/** Delivers each message to each node in `to`, as if `from` had sent it. `from` may be correct or Byzantine. */
export function say(from: NodeId, to: readonly NodeId[], ...messages: readonly Message[]): readonly InjectStep[] {
  return messages.flatMap((message) => to.map((one): InjectStep => ({ do: 'inject', from, to: one, message })));
}
