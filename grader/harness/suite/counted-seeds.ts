import { hasFailed, type Run } from '../cluster/simulation.ts';
import type { Holder } from './holder.ts';
import { TestFailure, type Session } from './session.ts';

/** Beyond as many as were wanted: a scenario that goes wrong with the reference so often tests nothing. */
const EXCUSED_MAX = 20;

/**
 * Seeds for so many runs that count. Where a run goes wrong with the reference too, its scenario was at fault and not the
 * code under test: another seed takes its place, and whoever proves the suites hears of it.
 */
export class CountedSeeds {
  readonly excused = new Set<number>();
  readonly #session: Session;
  readonly #during: string;
  readonly #firstSeed: number;
  readonly #count: number;
  #taken = 0;

  constructor(session: Session, during: string, count: number) {
    this.#session = session;
    this.#during = during;
    this.#firstSeed = session.binding.options.firstSeed;
    this.#count = count;
  }

  /** The next seeds, at most so many; none when there have been enough. */
  take(most: number): readonly number[] {
    const size = Math.min(most, this.#count + this.excused.size - this.#taken);
    return Array.from({ length: size }, () => this.#firstSeed + this.#taken++);
  }

  *[Symbol.iterator](): Generator<number, void> {
    for (let batch = this.take(1); batch.length > 0; batch = this.take(1)) yield* batch;
  }

  /** Whether a run that went wrong is the scenario's fault: `play` makes it again, with the reference in the place of the code. */
  async excuses(seed: number, play: (reference: Holder) => Promise<Run>, isWrong = hasFailed): Promise<boolean> {
    const reference = await this.#session.holdingReference();
    const run = reference && (await play(reference));
    if (!run || !isWrong(run)) return false;
    const fault = { during: this.#during, seed, summary: endOf(run) };
    this.#session.disregard(fault);
    this.excused.add(seed);
    if (this.excused.size <= this.#count + EXCUSED_MAX) return true;
    throw new TestFailure('grader-error', {
      ...fault,
      summary: `This scenario goes wrong with the reference too, from ${this.excused.size} seeds: ${fault.summary}`,
    });
  }
}

function endOf({ broken, error, ceiling }: Run): string {
  if (broken) return `${broken.rule.name}: ${broken.violation.summary}`;
  if (error) return `${error.node}: ${error.fault.summary}`;
  return ceiling
    ? `more than ${ceiling.limit} ${ceiling.ceiling === 'queue' ? 'messages under way' : 'events'}`
    : 'nothing breaks';
}
