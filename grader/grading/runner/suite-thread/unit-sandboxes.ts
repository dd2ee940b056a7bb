import { readFileSync } from 'node:fs';
import { referencesFor } from '../../../harness/suite/realm-code-host.ts';
import { ChildCodeHost, type ChildCodeHostOptions } from '../../isolate/child-code-host.ts';
import type { HostedCode, Script } from '../../isolate/protocol.ts';
import type { CompiledScript } from '../compile/compile-script.ts';
import type { Isolation, Job, JobUnit } from '../job.ts';
import type { Sandboxes, UnitSandboxes } from './suite-environment.ts';

/** Runs a job's submissions in isolated processes. */
export function sandboxesFor(job: Job, isolation: Isolation): Sandboxes {
  return {
    forUnit: (unit, notify) => hostsFor(unit, job, isolation, notify),
    forInstrumented: (unit, code, onHeartbeat) => {
      const original = readSubmissionCode(unit, job.references);
      const instrumented: HostedCode = {
        ...original,
        submission: { ...original.submission, code },
        isInstrumented: true,
      };
      return new ChildCodeHost({ ...isolation, code: instrumented, onStatus: onHeartbeat });
    },
  };
}

let currentHosts: { readonly unit: JobUnit; readonly hosts: UnitSandboxes } | undefined;

function hostsFor(
  unit: JobUnit,
  { references }: Job,
  { host, limits }: Isolation,
  notify: ChildCodeHostOptions['onStatus'],
): UnitSandboxes {
  if (currentHosts?.unit === unit) return currentHosts.hosts;
  for (const one of Object.values(currentHosts?.hosts ?? {})) one.close();
  const [submitted, reference] = [readSubmissionCode(unit, references), readReference(unit, references)];
  // Auxiliary hosts forward only heartbeats: their loading must not be attributed to the submission.
  const createAuxiliaryHost = (hosted: HostedCode): ChildCodeHost =>
    new ChildCodeHost({
      host,
      limits,
      code: hosted,
      onStatus: (event) => (event === 'heartbeat' ? notify(event) : undefined),
    });
  const hosts = {
    submissionHost: new ChildCodeHost({ host, limits, code: submitted, onStatus: notify }),
    ...(reference && {
      reference: createAuxiliaryHost(reference),
      onTrial: createAuxiliaryHost({
        ...submitted,
        references: { ...submitted.references, [unit.task]: reference.submission.code },
        isOnTrial: true,
      }),
    }),
  };
  currentHosts = { unit, hosts };
  return hosts;
}

/** Packages the task's reference as a submission; undefined if there is none. */
function readReference({ own: _own, ...unit }: JobUnit, references: Job['references']): HostedCode | undefined {
  const url = references[unit.task];
  return url === undefined
    ? undefined
    : withDependencies(
        { file: unit.submissionFile, code: readFileSync(new URL(url), 'utf8'), map: '{}', isStateless: true },
        { ...unit, own: {} },
        references,
      );
}

/** Reads all the code that a host needs, because the host process can't read files. */
function readSubmissionCode(unit: JobUnit, references: Job['references']): HostedCode {
  return withDependencies(readScript(unit.submissionFile, unit.submission), unit, references);
}

function readScript(file: string, url: string): Script {
  return { file, ...(JSON.parse(readFileSync(new URL(url), 'utf8')) as CompiledScript) };
}

function withDependencies(
  submission: Script,
  { task, part, exports, own }: JobUnit,
  references: Job['references'],
): HostedCode {
  return {
    task,
    part,
    exports,
    submission,
    own: Object.fromEntries(Object.entries(own).map(([folder, { file, url }]) => [folder, readScript(file, url)])),
    references: Object.fromEntries(
      referencesFor(part, Object.keys(own)).flatMap((folder) => {
        const url = references[folder];
        return url === undefined ? [] : [[folder, readFileSync(new URL(url), 'utf8')]];
      }),
    ),
  };
}
