/** How often a report names what was planted, something else, or nothing. */
export interface Named {
  readonly right: number;
  readonly wrong: number;
  readonly silent: number;
}

export function countNamed(all: readonly (readonly [planted: string, named: string | null])[]): Named {
  const right = all.filter(([planted, named]) => named === planted).length;
  const silent = all.filter(([, named]) => named === null).length;
  return { right, wrong: all.length - right - silent, silent };
}
