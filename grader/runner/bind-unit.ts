import { readFileSync } from 'node:fs';
import { ChildHolder, type Holding } from '../isolate/child-holder.ts';
import { ofInstance, type SuiteBinding } from '../harness/suite/binding.ts';
import { referencesFor } from '../harness/suite/realm-holder.ts';
import type { Held, Script } from '../isolate/protocol.ts';
import type { CompiledScript } from './compile/compile-script.ts';
import { importCompiled, loadersOf } from './compile/import-compiled.ts';
import type { Isolation, Job, JobUnit } from './job.ts';
import { writeLine } from './write-line.ts';
import '../protocols/index.ts';

/** Gives a test to whoever runs the suites. */
export type RegisterTest = SuiteBinding['register'];

/** Who watches from outside needs no more signs of life than that. */
const SIGN_EVERY_MS = 250;
/** Nobody can read faster how far a test has come, and each line wakes the process that listens. */
const PROGRESS_EVERY_MS = 50;

/** Taken before the guard is put in place. */
const nowMs = performance.now.bind(performance);

/** Says yes at most once in so many milliseconds. */
function every(ms: number): () => boolean {
  let lastMs = -Infinity;
  return () => {
    const now = nowMs();
    if (now - lastMs < ms) return false;
    lastMs = now;
    return true;
  };
}

const isSignDue = every(SIGN_EVERY_MS);
const isProgressDue = every(PROGRESS_EVERY_MS);

function giveSign(): void {
  if (isSignDue()) writeLine({ kind: 'sign' });
}

/** The submissions that have failed a test, where one failure says enough. */
const settled = new Set<number>();

/** Ties one suite to one submission, for whichever process runs it. */
export function bindUnit(job: Job, unitIndex: number, suiteName: string, register: RegisterTest): SuiteBinding {
  const unit = job.units[unitIndex];
  const suite = unit?.suites.find(({ name }) => name === suiteName);
  if (!unit || !suite) throw new Error(`The job has no suite ${suiteName} in unit ${unitIndex}.`);

  const holders =
    job.isolation &&
    holdersOf(unit, job, job.isolation, (kind) =>
      kind === 'sign' ? giveSign() : writeLine({ kind, unit: unitIndex }),
    );
  return {
    task: unit.task,
    part: unit.part,
    exports: unit.exports,
    submissionFile: unit.submissionFile,
    register: (test, body, practise) => {
      writeLine({ kind: 'registered', unit: unitIndex, suite: suiteName, test });
      // The lines decide what became of it: there is no error to report.
      if (suite.tests.includes(test))
        register(test, async () => (settled.has(unitIndex) ? undefined : body().catch(() => undefined)), practise);
    },
    emit: (line) => {
      if (line.kind === 'alive' && !isProgressDue()) return;
      if (line.kind === 'start') for (const one of Object.values(holders ?? {})) one.begin();
      if (job.options.untilFailure && line.kind === 'end' && line.verdict !== 'pass') settled.add(unitIndex);
      writeLine({ kind: 'test', unit: unitIndex, suite: suiteName, line });
    },
    onAnswer: giveSign,
    submission: async (instance) => {
      writeLine({ kind: 'loading', unit: unitIndex });
      try {
        return await importCompiled(ofInstance(unit.submission, instance));
      } finally {
        writeLine({ kind: 'loaded', unit: unitIndex });
      }
    },
    ...loadersOf({ references: job.references, own: unit.own }),
    ...holders,
    options: { ...job.options, ...(unit.withoutCauses && { withoutCauses: true }) },
  };
}

/** Each in a process of its own, which isn't started until it is needed: code that breaks out of its realm finds no solution while it is judged. */
type Holders = Readonly<Record<'holder', ChildHolder> & Partial<Record<'reference' | 'onTrial', ChildHolder>>>;

let held: { readonly unit: JobUnit; readonly holders: Holders } | undefined;

/** One process for all suites of a submission; that of the submission before it is ended. */
function holdersOf(unit: JobUnit, { references }: Job, { host, limits }: Isolation, tell: Holding['tell']): Holders {
  if (held?.unit === unit) return held.holders;
  for (const one of Object.values(held?.holders ?? {})) one.close();
  const [submitted, reference] = [readHeld(unit, references), readReference(unit, references)];
  // That these load is nobody's merit or fault.
  const aside = (held: Held): ChildHolder =>
    new ChildHolder({ host, limits, held, tell: (what) => (what === 'sign' ? tell(what) : undefined) });
  const holders = {
    holder: new ChildHolder({ host, limits, held: submitted, tell }),
    ...(reference && {
      reference: aside(reference),
      onTrial: aside({
        ...submitted,
        references: { ...submitted.references, [unit.task]: reference.submission.code },
        isOnTrial: true,
      }),
    }),
  };
  held = { unit, holders };
  return holders;
}

/** The reference as if the learner had written it; undefined where the task has none. */
function readReference({ own: _own, ...unit }: JobUnit, references: Job['references']): Held | undefined {
  const url = references[unit.task];
  return url === undefined
    ? undefined
    : heldWith(
        { file: unit.submissionFile, code: readFileSync(new URL(url), 'utf8'), map: '{}' },
        { ...unit, own: {} },
        references,
      );
}

/** The texts of what is to be held: the process that holds them reads no file. */
function readHeld(unit: JobUnit, references: Job['references']): Held {
  return heldWith(scriptOf(unit.submissionFile, unit.submission), unit, references);
}

function scriptOf(file: string, url: string): Script {
  return { file, ...(JSON.parse(readFileSync(new URL(url), 'utf8')) as CompiledScript) };
}

function heldWith(submission: Script, { task, part, exports, own }: JobUnit, references: Job['references']): Held {
  return {
    task,
    part,
    exports,
    submission,
    own: Object.fromEntries(Object.entries(own).map(([folder, { file, url }]) => [folder, scriptOf(file, url)])),
    references: Object.fromEntries(
      referencesFor(part, Object.keys(own)).flatMap((folder) => {
        const url = references[folder];
        return url === undefined ? [] : [[folder, readFileSync(new URL(url), 'utf8')]];
      }),
    ),
  };
}
