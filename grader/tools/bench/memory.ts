import { childrenOf, residentMb } from '../../grading/isolate/process-stats.ts';

const POLL_MS = 50;

/** Samples the resident memory of a process and its descendants until it is disposed. Without `/proc`, it sees none. */
export class MemoryWatch implements Disposable {
  peakMb = 0;
  readonly #seen = new Set<number>();
  readonly #poll: NodeJS.Timeout;

  constructor(pid: number | undefined) {
    this.#poll = setInterval(() => {
      const tree = pid === undefined ? [] : processTree(pid);
      for (const member of tree) this.#seen.add(member);
      this.peakMb = Math.max(
        this.peakMb,
        tree.reduce((sum, member) => sum + residentMb(member), 0),
      );
    }, POLL_MS);
  }

  /** Returns the ids of the sampled processes that are still running. */
  survivors(): readonly number[] {
    return [...this.#seen].filter((pid) => residentMb(pid) > 0);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#poll);
  }
}

function processTree(pid: number): readonly number[] {
  return [pid, ...childrenOf(pid).flatMap(processTree)];
}
