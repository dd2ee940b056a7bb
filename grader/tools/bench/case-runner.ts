import { messageOf } from '../../base/text/message-of.ts';
import type { Case } from './cases.ts';
import type { Bench } from './inputs.ts';
import { runCommand, type Cost } from './run-command.ts';
import { runVisit } from './site.ts';
import { resetWorkbook } from './workbook-copy.ts';

/** Runs cases in one copy of the workbook, each from the state that it asks for. */
export class CaseRunner {
  readonly #bench: Bench;
  readonly #label: string;
  /** The first case since the last reset. */
  #base: Case | undefined;

  /** `label` names the copy in errors. */
  constructor(bench: Bench, label: string) {
    this.#bench = bench;
    this.#label = label;
  }

  async run(one: Case): Promise<Cost> {
    const bench = this.#bench;
    if (!one.after) {
      resetWorkbook(bench.root);
      this.#base = one;
    } else if (one.after !== this.#base) await this.run(one.after);
    try {
      await one.prepare?.(bench);
      return await ('visit' in one ? runVisit(bench, one.visit) : runCommand(bench.root, 'grader/bin/grade.js', one));
    } catch (error) {
      throw new Error(`The case “${one.name}” failed in ${this.#label}. ${messageOf(error)}`, { cause: error });
    }
  }
}
