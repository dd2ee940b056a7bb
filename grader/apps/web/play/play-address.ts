import type { Schedule } from '../../../harness/cluster/schedule.ts';
import { isEqual } from '../../../harness/kernel/plain.ts';
import type { PlaySetup, StartingPoint } from '../../../learning/play/play-setup.ts';
import { readPlayedRun, readRunSetup } from '../../../learning/progress/played-run.ts';
import { decodeFragment, encodeFragment } from './fragment.ts';
import { LeftRuns } from './left-runs.ts';
import { openRun, openSnapshot, savedRunOf, snapshotOf, startRun, type RunSnapshot } from './open-run.ts';
import type { PlaySession } from './play-session.ts';

const BEFORE_FAILURE =
  'This run failed in your last grading. Press → to take its last step, or go back and interfere at any point.';

/** Keeps a play page's run in the URL fragment, which either names a starting point or encodes a saved run. */
export class PlayAddress {
  startingPoint: StartingPoint;
  readonly #setup: PlaySetup;
  readonly #session: PlaySession;
  readonly #leftRuns = new LeftRuns<RunSnapshot>();
  #fragment = location.hash;
  /** The run that the fragment encodes, and the version of its diagram. */
  #stored: { readonly version: number; readonly encoded: string } | undefined;
  /** The latest version that needs no storing. Undefined while a run is being opened. */
  #storedVersion: number | undefined;

  constructor(setup: PlaySetup, session: PlaySession) {
    this.#setup = setup;
    this.#session = session;
    [this.startingPoint] = setup.startingPoints;
  }

  /** The value for `grade replay --schedule`. Undefined while the address lags behind the run. */
  get encodedRun(): string | undefined {
    return this.#stored?.version === this.#session.playback.index.version ? this.#stored.encoded : undefined;
  }

  get hasPreviousRun(): boolean {
    return !this.#leftRuns.isEmpty;
  }

  get #isOpening(): boolean {
    return this.#storedVersion === undefined;
  }

  /** Opens the run that the address names. Returns what to tell the user about it, if anything. */
  load(adviceForDamagedRun: string | undefined): Promise<string | undefined> {
    return this.#whileOpening(() => this.#openFragment(adviceForDamagedRun));
  }

  async #whileOpening<T>(open: () => Promise<T>): Promise<T> {
    [this.#stored, this.#storedVersion] = [undefined, undefined];
    const result = await open();
    this.#storedVersion = this.#session.playback.index.version;
    this.#session.playback.refresh();
    return result;
  }

  async #openFragment(adviceForDamagedRun: string | undefined): Promise<string | undefined> {
    const [setup, session] = [this.#setup, this.#session];
    const { task, puzzle, startingPoints } = setup;
    const text = (this.#fragment = location.hash).slice(1);
    const named = text === '' ? startingPoints[0] : startingPoints.find(({ name }) => name === text);
    if (named) return this.#begin(named);
    const run = await decodeFragment(text);
    const { runSetup } = readRunSetup(run);
    const [first = startingPoints[0], ...others] = startingPoints.filter((one) =>
      isEqual(one.runSetup ?? null, runSetup ?? null),
    );
    const target = { task, nodes: first.nodes, ...(puzzle ? { puzzle } : { runSetup: first.runSetup }) };
    const saved = readPlayedRun(run, 'The text after # in the URL', target, adviceForDamagedRun);
    const schedule = typeof saved === 'string' ? first.initialSteps : saved;
    // Several failures may have the same cluster.
    [this.startingPoint = first] = [first, ...others].sort(
      (a, b) => sharedStepCount(b, schedule) - sharedStepCount(a, schedule),
    );
    await openRun(session, setup, this.startingPoint, schedule);
    if (typeof saved === 'string') return saved;
    // The address keeps any steps that changed code has skipped, until the run is changed.
    this.#stored = { version: session.playback.index.version, encoded: text };
    return undefined;
  }

  async startOver(): Promise<void> {
    if (!this.#isOpening) this.#leftRuns.add(snapshotOf(this.#session, this.startingPoint));
    const startingPoint = this.startingPoint.successor ?? this.startingPoint;
    this.#replace(startingPoint.failed ? `#${startingPoint.name}` : '#');
    await this.#whileOpening(() => this.#begin(startingPoint));
  }

  async returnToPreviousRun(): Promise<void> {
    const previous = !this.#isOpening && this.#leftRuns.exchange(snapshotOf(this.#session, this.startingPoint));
    if (!previous) return;
    this.startingPoint = previous.point;
    await this.#whileOpening(() => openSnapshot(this.#session, this.#setup, previous));
    await this.#write();
  }

  /** Writes the run to the address, if it has changed. */
  async store(): Promise<void> {
    if (!this.#isOpening && this.#storedVersion !== this.#session.playback.index.version) await this.#write();
  }

  async #write(): Promise<void> {
    const { schedule, playback } = this.#session;
    const version = (this.#storedVersion = playback.index.version);
    const encoded = await encodeFragment(JSON.stringify(savedRunOf(this.#setup, this.startingPoint, schedule)));
    if (version !== this.#storedVersion) return;
    this.#stored = { version, encoded };
    this.#replace(`#${encoded}`);
    playback.refresh();
  }

  /** Undoes a link within the page, such as a skip link, which must not lose the run. */
  restore(): void {
    this.#replace(this.#fragment || '#');
  }

  #replace(fragment: string): void {
    history.replaceState(null, '', (this.#fragment = fragment));
  }

  async #begin(point: StartingPoint): Promise<string | undefined> {
    const session = this.#session;
    this.startingPoint = point;
    const { failed } = point;
    await (failed ? openRun(session, this.#setup, point, failed.schedule) : startRun(session, this.#setup, point));
    if (failed) session.playback.goTo(session.rowAfter(session.schedule.length - 1));
    return failed && BEFORE_FAILURE;
  }
}

function sharedStepCount({ failed, initialSteps }: StartingPoint, schedule: Schedule): number {
  const steps = failed?.schedule ?? initialSteps;
  const firstDifferent = steps.findIndex((step, i) => !isEqual(step, schedule[i]));
  return firstDifferent < 0 ? steps.length : firstDifferent;
}
