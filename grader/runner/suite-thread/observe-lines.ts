import { setStepObserver } from '../../harness/cluster/step-observer.ts';
import type { FailedTest } from '../../harness/localize/lines/case-log.ts';
import { SET_HOOKS } from '../../harness/localize/lines/probes.ts';
import type { SuiteBinding } from '../../harness/suite/binding.ts';
import { MonitoredCodeHost } from '../../harness/suite/monitored-code-host.ts';
import type { LineFindings } from '../../harness/suite/outcome.ts';
import { RealmCodeHost } from '../../harness/suite/realm-code-host.ts';
import { insertProbes } from '../compile/insert-probes.ts';
import { withInlineSourceMap } from '../compile/source-map.ts';
import type { SuiteEnvironment } from './suite-environment.ts';
import type { SourceLocation } from '../../harness/cluster/code-error.ts';

interface Submission {
  readonly binding: SuiteBinding;
  readonly environment: SuiteEnvironment;
  /** The compiled submission. */
  readonly text: string;
  /** The start of the instrumented copy's URL. */
  readonly stem: string;
}

const ASYNC_CALL = /\b(?:execute|rpc)\s*[(<]/;

/**
 * Reruns a failure once, to see which lines run, whether one loses a reply, and which one made a call that failed
 * later. Recording a stack trace at every call would slow all runs. Undefined if the failure doesn't recur.
 */
export async function observeLines(
  { reproduce, failure }: FailedTest,
  { binding, environment, text, stem }: Submission,
): Promise<LineFindings | undefined> {
  const compiled = withInlineSourceMap(text);
  const { code, probes, source } = insertProbes(compiled, 'module', '(id, value) => value', true);
  const replyLines = probes.map(({ line }) => (/\breply\s*\(/.test(source[line - 1] ?? '') ? line : undefined));
  const asyncCalls = probes.map(({ line }): SourceLocation | undefined => {
    const column = (source[line - 1] ?? '').search(ASYNC_CALL) + 1;
    return column > 0 ? { file: binding.submissionFile, line, column } : undefined;
  });
  const isHit = probes.map(() => false);
  /** The line whose reply is under way. Protocols also reply, and those replies are not the submission's. */
  let replyingLine: number | undefined;
  let lostReplyLine: number | undefined;
  let startingCall: SourceLocation | undefined;
  let failedCall: SourceLocation | undefined;
  const onAsyncCall = (): (() => void) => {
    const call = startingCall;
    startingCall = undefined;
    return () => (failedCall = call);
  };
  const hook = (id: number, value: unknown): unknown => {
    isHit[id] = true;
    replyingLine = replyLines[id] ?? replyingLine;
    startingCall = asyncCalls[id] ?? startingCall;
    return value;
  };
  const submission: SuiteBinding['submission'] = async () => {
    const instrumented = `${stem}.observed.mjs`;
    environment.writeModule(instrumented, code);
    const module = await environment.importModule(instrumented);
    (module[SET_HOOKS] as (next: typeof hook) => void)(hook);
    return module;
  };
  const host = new MonitoredCodeHost(new RealmCodeHost({ ...binding, submission }), () => binding.onAnswer?.());
  if (await host.load(0)) return undefined;
  const endReply = (): void => (replyingLine = undefined);
  setStepObserver({
    onStep: endReply,
    onEffect: endReply,
    onAsyncCall,
    onLostReply: () => (lostReplyLine ??= replyingLine),
  });
  const outcome = await reproduce(host).catch(() => undefined);
  setStepObserver(undefined);
  if (outcome?.failure === undefined) return undefined;
  const linesRun = [...new Set(probes.filter((_, id) => isHit[id]).map(({ line }) => line))].sort((a, b) => a - b);
  const location = 'error' in failure && !('location' in failure) ? failedCall : undefined;
  return { linesRun, ...(location && { location }), ...(lostReplyLine !== undefined && { lostReplyLine }) };
}
