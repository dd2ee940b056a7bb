// Must come first: the harness uses these globals while it loads.
import '../../shims/node-globals.ts';
import { basename } from 'node:path';
import * as harness from '../../../../api/harness.ts';
import { bindSuite } from '../../../../api/bind-suite.ts';
import * as suiteApi from '../../../../api/suite-runtime.ts';
import { setStackTranslator } from '../../../../harness/cluster/stack-trace.ts';
import { bindUnit, type RegisterTest } from '../../../../grading/runner/suite-thread/bind-unit.ts';
import type { ChildLine, Job } from '../../../../grading/runner/job.ts';
import { StartGate } from '../../../../grading/runner/suite-thread/start-gate.ts';
import type { CommandSource, SuiteEnvironment } from '../../../../grading/runner/suite-thread/suite-environment.ts';
import { type CollectedTest, inRunningOrder } from '../../../../grading/runner/suite-thread/test-order.ts';
import { matchNodeBuiltIns } from '../../features/match-node.ts';
import type { MissingFeature } from '../../features/browser-support.ts';
import { removeWebApis } from '../../shims/remove-web-apis.ts';
import { HARNESS_URL, SUITE_API, suiteUrl } from './asset-names.ts';
import { ModuleLoader } from './module-loader.ts';
import type { WorkerRequest } from './suite-worker-process.ts';
import { messageOf } from '../../../../base/text/message-of.ts';

/** Entry point of the web worker that runs one job's suites. */

const post = self.postMessage.bind(self);
const loader = new ModuleLoader();
const commandListeners = new Set<(command: string) => void>();
/** Commands that arrived while the suites were loading. */
const earlyCommands: string[] = [];
const commands: CommandSource = {
  listen: (onCommand) => {
    commandListeners.add(onCommand);
    for (const command of earlyCommands.splice(0)) queueMicrotask(() => onCommand(command));
    return () => void commandListeners.delete(onCommand);
  },
  // Each step of a node yields to the event loop.
  poll: () => [],
};
const gate = new StartGate(commands, () => send({ kind: 'preloaded' }));

/** Sends JSON, as in a pipe: a line may hold values that can't be cloned. */
function send(line: ChildLine): void {
  const json = JSON.stringify(line);
  const rewrite = (_: string, value: unknown): unknown =>
    typeof value === 'string' ? loader.withReadablePositions(value) : value;
  post(json.includes('blob:') ? JSON.stringify(line, rewrite) : json);
}

async function runJob(job: Job): Promise<void> {
  const tests: CollectedTest[] = [];
  const registerTest = (name: string, body: CollectedTest['body']): void => void tests.push({ name, body });
  const harnessUrl = loader.provide(harness);
  const environment: SuiteEnvironment = {
    send,
    commands,
    importModule: (url) => loader.import(url, HARNESS_URL, () => harnessUrl),
    readModule: (url) => loader.read(url),
    writeModule: (url, code) => loader.write(url, code),
  };
  const importSuite = async (unitIndex: number, suite: string): Promise<void> => {
    if (!loader.has(suiteUrl(suite))) return;
    await loader.import(suiteUrl(suite), SUITE_API, () => {
      const bind = (register: RegisterTest): ReturnType<typeof bindUnit> =>
        bindUnit({ job, unitIndex, environment }, suite, register);
      const binding = job.waitsForStart ? gate.guard(bind, registerTest) : bind(registerTest);
      return loader.provide({ ...suiteApi, ...bindSuite(binding) });
    });
  };
  const suiteLoadErrors: { unit: number; suite: string; message: string }[] = [];
  for (const [index, unit] of job.units.entries()) {
    for (const { name } of unit.suites)
      await importSuite(index, name).catch((error: unknown) => {
        suiteLoadErrors.push({ unit: index, suite: name, message: messageOf(error) });
      });
    for (const { body } of inRunningOrder(tests.splice(0), unit, job)) await body();
  }
  send({ kind: 'final', suiteLoadErrors });
}

function reportMissingFeature(name: string): void {
  const position = loader.findLearnerPosition(String(new Error().stack));
  const usedAt = position && { file: basename(decodeURI(position.source)), line: position.line };
  post({ name, ...usedAt } satisfies MissingFeature);
}

self.addEventListener('message', ({ data: { modules, job, command } }: MessageEvent<WorkerRequest>) => {
  for (const [url, code] of modules) loader.write(url, code);
  if (job) runJob(job).catch(() => send({ kind: 'final', died: 'crashed', suiteLoadErrors: [] }));
  if (command && commandListeners.size === 0) earlyCommands.push(command);
  if (command) for (const listener of commandListeners) listener(command);
});
// The harness reports stray errors from the code under test. They must not end the worker.
self.addEventListener('error', (event) => event.preventDefault());
setStackTranslator((stack) => loader.translateStack(stack));
removeWebApis();
matchNodeBuiltIns(reportMissingFeature);
