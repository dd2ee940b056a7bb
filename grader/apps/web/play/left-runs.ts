/** The runs that the player has left for a new one. */
export class LeftRuns<Run> {
  /** The latest is last. */
  readonly #runs: Run[] = [];

  get isEmpty(): boolean {
    return this.#runs.length === 0;
  }

  add(run: Run): void {
    this.#runs.push(run);
  }

  /** Takes out the latest run. The current one goes to the far end, so that repeated calls reach every run. */
  exchange(current: Run | undefined): Run | undefined {
    const previous = this.#runs.pop();
    if (previous && current) this.#runs.unshift(current);
    return previous;
  }
}
