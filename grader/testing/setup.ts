// Vitest runs this before each test file.
import { afterAll, afterEach, vi } from 'vitest';
import { snapshotStepOf } from '../tools/update/snapshot-tests.ts';
import { runCleanups } from './cleanup.ts';
import { setCores } from './cores.ts';
import { isFullRun } from './sample.ts';
import { adviseUpdate } from './update-advice.ts';

// Errors in explanations are thrown instead of hidden, also in child processes.
process.env['GRADE_STRICT'] = '1';
// Reading extra certificates triples the start-up time of every Node.js child. Only `package-managers.ts` needs them.
if (process.env['NODE_EXTRA_CA_CERTS']) process.env['SAVED_EXTRA_CA_CERTS'] = process.env['NODE_EXTRA_CA_CERTS'];
delete process.env['NODE_EXTRA_CA_CERTS'];
// Commands under test must not open pages on the developer's desktop.
delete process.env['DISPLAY'];
delete process.env['WAYLAND_DISPLAY'];
delete process.env['WSL_DISTRO_NAME'];
// Other test files keep the cores busy, so the grader's speculative processes would only add start-up time.
if (!isFullRun) setCores(1);

// Vitest restores the real `process.exit` after each file, which removes the wrapper that `installGuard` adds only once
// per process. Without it, a test of code that exits would leave the worker unable to report.
const worker = globalThis as { exitOfLastFile?: PropertyDescriptor | undefined };
if (worker.exitOfLastFile) Object.defineProperty(process, 'exit', worker.exitOfLastFile);

afterEach((context) => {
  const step = snapshotStepOf(context.task.file.name);
  // A new gallery result can also change the screen that README.md quotes, which only `screens` rewrites.
  adviseUpdate(context, /Snapshot .*mismatched/s, step === 'gallery' ? 'gallery screens' : step);
});

afterAll(async () => {
  // Vitest restores variables only before a test, which is too late for the top level of the next file.
  vi.unstubAllEnvs();
  worker.exitOfLastFile = Object.getOwnPropertyDescriptor(process, 'exit');
  await runCleanups();
});
