import { isRecord } from '../../kernel/plain.ts';
import type { Reproducer, RerunOutcome } from '../cause/trials.ts';
import type { CodeHost } from '../../cluster/code-host.ts';
import {
  CONTROL_PROBES,
  type Intervention,
  type Probe,
  type ProbePlan,
  type ProbeReport,
  type TurnRange,
} from './probes.ts';

/** Work is counted in node steps, so that results don't depend on the machine. A step costs about this many hits. */
const HITS_PER_STEP = 200;
/** The cost of setting up a rerun, in steps. */
const SETUP_WORK = 4;
const HITS_MAX = 5_000_000;
const TEXT_LENGTH_MAX = 400;

export interface Experiment extends ProbeReport {
  readonly outcome: RerunOutcome;
}

/** Reruns test cases on the instrumented submission, caches the results and counts the work done. */
export class Experiments {
  readonly probes: readonly Probe[];
  work = 0;
  readonly #host: CodeHost;
  readonly #baselines = new Map<Reproducer, Experiment>();
  readonly #verdicts = new Map<Reproducer, Map<string, boolean>>();

  constructor(host: CodeHost, probes: readonly Probe[]) {
    this.#host = host;
    this.probes = probes;
  }

  /** Runs a case without changing its behaviour. */
  async baseline(reproduce: Reproducer): Promise<Experiment> {
    const experiment = this.#baselines.get(reproduce) ?? (await this.#run(reproduce, { hitsMax: HITS_MAX }));
    this.#baselines.set(reproduce, experiment);
    return experiment;
  }

  record(reproduce: Reproducer, record: TurnRange): Promise<Experiment> {
    return this.#run(reproduce, { record, hitsMax: HITS_MAX });
  }

  async intervene(reproduce: Reproducer, intervention: Intervention): Promise<RerunOutcome> {
    const { hits, reached, outcome } = await this.baseline(reproduce);
    if (!reached.has(intervention.probe)) return outcome;
    return (await this.#run(reproduce, { intervention, hitsMax: Math.min(HITS_MAX, 2000 + 10 * hits) })).outcome;
  }

  /** Returns whether a case passes with the intervention. The result is cached. */
  async passes(reproduce: Reproducer, intervention: Intervention): Promise<boolean> {
    const cache = this.#verdicts.get(reproduce) ?? new Map<string, boolean>();
    const key = `${intervention.probe} ${intervention.change} ${intervention.replacement} ${intervention.until}`;
    const passes = cache.get(key) ?? (await this.intervene(reproduce, intervention)).failure === undefined;
    this.#verdicts.set(reproduce, cache.set(key, passes));
    return passes;
  }

  /** Returns whether a case fails only with the intervention. Unlike `passes`, it usually needs no baseline. */
  async breaks(reproduce: Reproducer, intervention: Intervention): Promise<boolean> {
    const passes = this.#baselines.has(reproduce)
      ? await this.passes(reproduce, intervention)
      : (await this.#run(reproduce, { intervention, hitsMax: HITS_MAX })).outcome.failure === undefined;
    return !passes && (await this.baseline(reproduce)).outcome.failure === undefined;
  }

  async #run(reproduce: Reproducer, plan: ProbePlan): Promise<Experiment> {
    await this.#control([plan]);
    // A suite's own check may throw on the nonsense that an intervention produces.
    const outcome = await reproduce(this.#host).catch(() => ({ steps: [], failure: 'aborted', isError: true }));
    const report = await this.#control([]);
    if (!this.#isReport(report)) throw new Error('The instrumented submission returned an invalid report.');
    this.work += workOf(report);
    const { hits, steps, reached, log, substitutes } = report;
    return { outcome, hits, steps, reached, log, substitutes };
  }

  async #control(args: readonly ProbePlan[]): Promise<unknown> {
    return (await this.#host.callPure(0, { call: CONTROL_PROBES, args, made: [] })).result;
  }

  /** The report comes from the submission's process, so it may be forged. */
  #isReport(value: unknown): value is ProbeReport {
    if (!isRecord(value)) return false;
    const { hits, steps, reached, log, substitutes } = value;
    const isProbe = (id: unknown): boolean => isCount(id) && id < this.probes.length;
    const isHit = (hit: unknown): boolean =>
      isRecord(hit) &&
      isProbe(hit['probe']) &&
      isCount(hit['nth']) &&
      isCount(hit['turn']) &&
      isText(hit['value'] ?? '') &&
      [hit['changes'], hit['effects']].every((notes) =>
        isListOf(notes, (note) => isRecord(note) && isText(note['text']) && isText(note['field'] ?? note['kind'])),
      );
    return (
      isCount(hits) &&
      isCount(steps) &&
      [reached, substitutes].every(
        (map) => map instanceof Map && [...map].every(([id, texts]) => isProbe(id) && isListOf(texts, isText)),
      ) &&
      isListOf(log, isHit)
    );
  }
}

export function workOf({ hits, steps }: ProbeReport): number {
  return SETUP_WORK + steps + hits / HITS_PER_STEP;
}

function isCount(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}

function isText(value: unknown): boolean {
  return typeof value === 'string' && value.length <= TEXT_LENGTH_MAX;
}

function isListOf(value: unknown, isItem: (item: unknown) => boolean): boolean {
  return Array.isArray(value) && value.every(isItem);
}
