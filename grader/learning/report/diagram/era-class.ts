const ERA_COLOURS = 7;

/** Returns the CSS class that colours an era: a term, ballot, view or round, depending on the protocol. */
export function eraClass(era: number | undefined): string {
  return era === undefined ? '' : `era-${era % ERA_COLOURS}`;
}
