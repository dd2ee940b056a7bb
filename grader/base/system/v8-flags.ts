/** Returns V8 options for a process that runs simulations. Its young generation takes up to three times `semiSpaceMb`. */
export function simulationFlags(semiSpaceMb: number): readonly string[] {
  return [
    // Most objects of a run are short-lived, so a larger young generation means fewer collections.
    `--min-semi-space-size=${semiSpaceMb}`,
    `--max-semi-space-size=${semiSpaceMb}`,
    // The optimising compiler takes a third of a run's CPU time, and inlining gains little because states and messages
    // have many shapes. A sixth of the default budget (920) saves almost a tenth of the time.
    '--max-inlined-bytecode-size-cumulative=150',
  ];
}

export const SIMULATION_FLAGS: readonly string[] = simulationFlags(64);
