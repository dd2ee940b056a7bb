import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import { expect, onTestFinished } from 'vitest';
import { toScript } from '../../grading/runner/compile/compile-script.ts';
import { insertPathHooks } from '../../grading/runner/compile/insert-path-hooks.ts';
import type { Callable } from '../../harness/cluster/wrap-functions.ts';
import { setStepObserver, stepObserver } from '../../harness/cluster/step-observer.ts';
import type { Message } from '../../harness/node/node.ts';
import type { LoadedModule } from '../../harness/protocol/node-factory.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { connectRecorder } from '../../explain/recorder/path-recorder.ts';
import { CONTROL_RECORDER, isRecording, type Recording } from '../../explain/recorder/recording.ts';
import type { Statement } from '../../explain/recorder/statements.ts';
import type { Correction } from '../../explain/recorder/correct-value.ts';
import { TurnStates, type TurnState } from '../../explain/recorder/turns.ts';

export type Call = readonly [name: string, input?: unknown, node?: string];

export interface RecordedCalls {
  readonly recording: Recording;
  readonly statements: readonly Statement[];
  readonly states: TurnStates;
  /** S1's final state, the last call's result, and all messages. */
  readonly outcome: { readonly state: object; readonly result: unknown; readonly sent: readonly Message[] };
}

/** Makes the calls in order, on copies of `state`. `ctx.persist()` ends during the next call. */
export async function recordCalls(
  source: string,
  state: object,
  calls: readonly Call[],
  corrections?: readonly Correction[],
): Promise<RecordedCalls> {
  onTestFinished(() => setStepObserver(undefined));
  // A bundle also begins with a comment. Without it, the generated getters of the exports would map to line 1.
  const bundle = transformSync(source, { loader: 'ts', format: 'esm', banner: '// submission', sourcemap: true });
  const compiled = await toScript(bundle.code, bundle.map, 'submission.ts');
  const { code, statements } = insertPathHooks(compiled, 'script');
  const module = connectRecorder((compileFunction(`${code}; return $exports;`) as () => LoadedModule)());
  const control = module[CONTROL_RECORDER] as Callable;
  control({ statements, isExample: true, turns: new Map(calls.map((_, turn) => [turn, 20])), corrections });
  const writes: (() => void)[] = [];
  const sent: Message[] = [];
  const ctx = {
    now: () => 70,
    send: (to: string, message: Message) => {
      sent.push(message);
      stepObserver?.onEffect({ kind: 'send', to, message, id: 1 });
    },
    persist: () => {
      stepObserver?.onEffect({ kind: 'persist', contents: {} });
      return new Promise<void>((resolve) => writes.push(resolve));
    },
  };
  const states = { S1: structuredClone(state), S2: structuredClone(state) };
  const turns: TurnState[] = [];
  let result: unknown;
  for (const [name, input, node = 'S1'] of calls) {
    const earlier = writes.splice(0);
    const own = node === 'S1' ? states.S1 : states.S2;
    const before = structuredClone(own) as StateCopy;
    stepObserver?.onStep(node, { kind: 'client', message: {} }, own);
    try {
      result = (module[name] as Callable)(own, structuredClone(input), ctx);
    } catch {
      // The recording has the error.
    }
    for (const resolve of earlier) resolve();
    await Promise.resolve();
    turns.push({ node, before, after: structuredClone(own) as StateCopy });
  }
  stepObserver?.onPureCall?.();
  const recording = control() as Recording;
  expect(isRecording(recording, statements.length)).toBe(true);
  return { recording, statements, states: new TurnStates(turns), outcome: { state: states.S1, result, sent } };
}
