import { reportCaveat, requireSynchronous } from '../cluster/caveats.ts';
import type { Callable } from '../cluster/wrap-functions.ts';
import { andThen } from '../node/eventually.ts';
import { isMessage, type NodeProgram } from '../node/node.ts';
import type { LoadedModule, NodeFactory, Parts, ReturnRules } from '../protocol/node-factory.ts';

/** Returns a copy of the module that checks the results of calls from the node. Calls within the module are unchanged. */
export function withCheckedCalls(
  module: LoadedModule,
  { synchronous = [], resultIgnored = [] }: ReturnRules,
): LoadedModule {
  const checked: Record<string, unknown> = { ...module };
  const wrap = (names: readonly string[], check: (name: string, result: unknown) => unknown): void => {
    for (const name of names) {
      const original = module[name];
      if (typeof original === 'function')
        checked[name] = (...args: unknown[]) => check(name, (original as Callable).apply(module, args));
    }
  };
  wrap(synchronous, requireSynchronous);
  wrap(resultIgnored, reportReturnedMessage);
  return checked;
}

function reportReturnedMessage(name: string, result: unknown): unknown {
  return andThen(result, (value) => {
    if (isMessage(value)) reportCaveat({ text: `This task does not send what ${name} returns: use ctx.send.` });
    return value;
  });
}

/** Returns the program with `handlesTimer`, if the factory says which timers its nodes handle. */
export function withCheckedTimers(
  program: NodeProgram<object>,
  { isNodeTimer, timerPart }: NodeFactory,
  parts: Parts,
): NodeProgram<object> {
  if (!isNodeTimer) return program;
  return {
    ...program,
    handlesTimer: (name, node) =>
      isNodeTimer(name, node) || typeof parts[timerPart?.(node) ?? '']?.['onTimer'] === 'function',
  };
}
