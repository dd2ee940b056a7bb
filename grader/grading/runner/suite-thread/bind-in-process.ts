import { readFileSync, writeFileSync } from 'node:fs';
import type { SuiteBinding } from '../../../harness/suite/binding.ts';
import { bindUnit, type RegisterTest } from './bind-unit.ts';
import { importCompiled } from '../compile/import-compiled.ts';
import { asFuzzWorker } from './fuzz-worker.ts';
import type { Job } from '../job.ts';
import type { SuiteEnvironment } from './suite-environment.ts';
import { threadCommands } from './thread-job.ts';
import { sandboxesFor } from './unit-sandboxes.ts';
import { writeLine } from '../child/write-line.ts';

/** Binds a suite in a Node.js process, whose compiled files are in the job's folder. */
export function bindInProcess(job: Job, unitIndex: number, suiteName: string, register: RegisterTest): SuiteBinding {
  const binding = bindUnit({ job, unitIndex, environment: processEnvironment(job) }, suiteName, register);
  const { search } = job.options;
  const unit = job.units[unitIndex];
  return search && unit ? asFuzzWorker(binding, search, unitIndex, unit.submission) : binding;
}

function processEnvironment(job: Job): SuiteEnvironment {
  return {
    send: writeLine,
    commands: threadCommands,
    importModule: importCompiled,
    readModule: (url) => readFileSync(new URL(url), 'utf8'),
    writeModule: (url, code) => writeFileSync(new URL(url), code),
    sandboxes: job.isolation && sandboxesFor(job, job.isolation),
  };
}
