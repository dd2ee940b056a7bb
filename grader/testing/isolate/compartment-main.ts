import '../../grading/isolate/lock-down.ts';
import { readFileSync } from 'node:fs';
import { createGuardedGlobals } from '../../harness/cluster/guarded-globals.ts';
import { evaluateInCompartment } from '../../grading/isolate/evaluate.ts';

// Entry point of the process behind `runInCompartments`. The lockdown can't be undone, so tests can't apply it themselves.
const globals = harden(createGuardedGlobals());
const harness = { $countIteration: () => undefined, $countCopy: () => undefined };
const results: unknown[] = [];
for (const code of JSON.parse(readFileSync(0, 'utf8')) as readonly string[]) {
  try {
    const { run } = evaluateInCompartment({ name: 'test', code }, globals, harness) as { readonly run: () => unknown };
    results.push(await run());
  } catch (error) {
    results.push({ thrown: String(error) });
  }
}
process.stdout.write(JSON.stringify(results));
