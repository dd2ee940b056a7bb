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

interface Submission {
  readonly binding: SuiteBinding;
  readonly environment: SuiteEnvironment;
  /** The URL of the compiled submission. */
  readonly url: string;
}

/** Reruns a failure once, to see which lines run and whether one loses a reply. Undefined if the failure doesn't recur. */
export async function observeLines(
  { reproduce }: FailedTest,
  { binding, environment, url }: Submission,
): Promise<LineFindings | undefined> {
  const compiled = withInlineSourceMap(environment.readModule(url));
  const { code, probes, source } = insertProbes(compiled, 'module', '(id, value) => value', true);
  const replyLines = probes.map(({ line }) => (/\breply\s*\(/.test(source[line - 1] ?? '') ? line : undefined));
  const isHit = probes.map(() => false);
  /** The line whose reply is under way. Protocols also reply, and those replies are not the submission's. */
  let replyingLine: number | undefined;
  let lostReplyLine: number | undefined;
  const hook = (id: number, value: unknown): unknown => {
    isHit[id] = true;
    replyingLine = replyLines[id] ?? replyingLine;
    return value;
  };
  const submission: SuiteBinding['submission'] = async () => {
    const instrumented = `${url}.observed.mjs`;
    environment.writeModule(instrumented, code);
    const module = await environment.importModule(instrumented);
    (module[SET_HOOKS] as (next: typeof hook) => void)(hook);
    return module;
  };
  const host = new MonitoredCodeHost(new RealmCodeHost({ ...binding, submission }), () => binding.onAnswer?.());
  if (await host.load(0)) return undefined;
  const endReply = (): void => (replyingLine = undefined);
  setStepObserver({ onStep: endReply, onEffect: endReply, onLostReply: () => (lostReplyLine ??= replyingLine) });
  const outcome = await reproduce(host).catch(() => undefined);
  setStepObserver(undefined);
  if (outcome?.failure === undefined) return undefined;
  const linesRun = [...new Set(probes.filter((_, id) => isHit[id]).map(({ line }) => line))].sort((a, b) => a - b);
  return { linesRun, ...(lostReplyLine !== undefined && { lostReplyLine }) };
}
