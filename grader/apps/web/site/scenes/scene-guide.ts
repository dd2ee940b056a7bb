import type { Choice, Schedule } from '../../../../harness/cluster/schedule.ts';
import { isEqual } from '../../../../harness/kernel/plain.ts';
import type { PlaySession } from '../../play/play-session.ts';
import { clusterStateAt, type ClusterState, type Beat, type Move, type Scene } from './scene.ts';
import { NO_WORKLOAD, startSteps } from './raft-cluster.ts';

/** A pause that the run has reached by the scene's own moves. */
interface Checkpoint {
  readonly beat: Beat;
  readonly cluster: ClusterState;
  readonly row: number;
  readonly schedule: Schedule;
}

/**
 * `paused`: the screen shows the latest beat. `playing`: it shows that beat's move. `away`: the reader has changed the
 * run or moved in time, so the scene's texts may be untrue. `returning`: an earlier beat is being restored.
 */
export type GuidePhase = 'paused' | 'playing' | 'away' | 'returning';

/** Leads a session through a scene, and notices when the reader leaves it. */
export class SceneGuide {
  readonly scene: Scene;
  readonly session: PlaySession;
  #checkpoints: Checkpoint[] = [];
  /** Whether the run has an action that is not the scene's. */
  #isChanged = false;
  /** Whether the run has the action of the latest beat's move. */
  #hasActed = false;
  /** What the guide is waiting for the simulator to do. */
  #pending: 'action' | 'return' | undefined;
  /** The last row in which the move's condition is known not to hold. */
  #checkedRow = 0;

  /** Makes the scene's opening moves, and pauses at its first beat. */
  static async open(scene: Scene, session: PlaySession): Promise<SceneGuide> {
    const guide = new SceneGuide(scene, session);
    const { playback } = session;
    const now = (): ClusterState => clusterStateAt(playback.index, playback.index.last);
    await session.setWorkload(NO_WORKLOAD);
    await guide.#openRun(startSteps(scene.serverCount));
    for (const moveFor of scene.opening) {
      const { choice, until } = moveFor(now());
      if (choice) await session.act({ do: 'choose', choices: [choice] });
      while (playback.hasNext && !session.problem && !until(now())) await session.advance();
    }
    if (session.problem) throw new Error('The simulator failed.');
    playback.firstRow = playback.index.last;
    guide.#pauseAt(playback.index.last);
    session.onAction = () => guide.#onAction();
    playback.subscribe(() => guide.#pauseIfDone());
    return guide;
  }

  private constructor(scene: Scene, session: PlaySession) {
    this.scene = scene;
    this.session = session;
  }

  get beat(): Beat {
    return this.#latest.beat;
  }

  /** Counted from 1. */
  get beatNumber(): number {
    return this.#checkpoints.length;
  }

  get phase(): GuidePhase {
    const { cursor, isRunning } = this.session.playback;
    const { row } = this.#latest;
    if (this.#pending === 'return') return 'returning';
    if (this.#isChanged || cursor.row < row) return 'away';
    if (cursor.row === row && cursor.fraction === 0 && !isRunning) return 'paused';
    return this.#moveInProgress && (cursor.row > row || !this.#hasActed) ? 'playing' : 'away';
  }

  /** Makes the latest beat's move, or goes on with it. */
  async proceed(): Promise<void> {
    const choice = this.beat.next?.choice;
    if (this.#pending) return;
    if (!choice || this.phase !== 'paused') return this.session.playback.run();
    await this.#waitFor('action', () => this.session.act({ do: 'choose', choices: [choice] }));
  }

  /** Returns to a beat that has been reached, and discards what came after it. */
  async returnTo(beatNumber: number): Promise<void> {
    if (this.#pending) return;
    const checkpoints = this.#checkpoints.slice(0, beatNumber);
    await this.#waitFor('return', async () => {
      await this.#openRun(checkpoints.at(-1)?.schedule ?? []);
      [this.#checkpoints, this.#isChanged, this.#hasActed] = [checkpoints, false, false];
      this.#checkedRow = this.#latest.row;
    });
  }

  get #latest(): Checkpoint {
    return this.#checkpoints.at(-1) as Checkpoint;
  }

  /** A move without an action is made by any passing of time. */
  get #moveInProgress(): Move | undefined {
    const { next } = this.beat;
    return !this.#isChanged && (this.#hasActed || !next?.choice) ? next : undefined;
  }

  async #waitFor(pending: 'action' | 'return', work: () => Promise<void>): Promise<void> {
    this.#pending = pending;
    await work();
    this.#pending = undefined;
    this.session.playback.refresh();
  }

  #openRun(schedule: Schedule): Promise<void> {
    const fixedStepCount = (this.#checkpoints[0]?.schedule ?? schedule).length;
    return this.session.open({
      runSetup: { servers: this.scene.serverCount },
      hasClock: true,
      schedule,
      fixedStepCount,
    });
  }

  /** The reader may also make the scene's move in the ring. Any other action leaves the scene. */
  #onAction(): void {
    const { schedule, playback } = this.session;
    const { beat, row, schedule: before } = this.#latest;
    const [step, ...others] = schedule.slice(before.length);
    const isAtBeat = others.length === 0 && step?.at === playback.index.diagram.rows[row]?.at;
    this.#hasActed = isAtBeat && !this.#isChanged && isSameAction(step?.choice, beat.next?.choice);
    this.#isChanged = !this.#hasActed;
    this.#checkedRow = row;
    if (this.#hasActed) playback.run();
  }

  #pauseIfDone(): void {
    const { index, cursor } = this.session.playback;
    const move = this.#pending === 'return' ? undefined : this.#moveInProgress;
    while (move && this.#checkedRow < cursor.row)
      if (move.until(clusterStateAt(index, ++this.#checkedRow))) return this.#pauseAt(this.#checkedRow);
  }

  #pauseAt(row: number): void {
    const { playback, schedule } = this.session;
    const cluster = clusterStateAt(playback.index, row);
    const beat = this.scene.beats[this.#checkpoints.length]?.(cluster, this.#checkpoints[0]?.cluster ?? cluster);
    if (!beat) throw new Error('The last beat of a scene must not offer a move.');
    const stepCount = playback.index.diagram.rows[row]?.stepCount;
    this.#checkpoints.push({ beat, cluster, row, schedule: schedule.slice(0, stepCount) });
    [this.#hasActed, this.#checkedRow] = [false, row];
    playback.goTo(row);
  }
}

/** Any write will do in place of the scene's own. */
function isSameAction(made: Choice | undefined, expected: Choice | undefined): boolean {
  return made !== undefined && isEqual({ ...made, message: null }, { ...expected, message: null });
}
