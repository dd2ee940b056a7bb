/** The number of replicas, the maximum number of faulty ones, and the quorum size. */
export interface Sizes {
  readonly n: number;
  readonly f: number;
  readonly quorum: number;
}

/** Whether any two quorums share a correct replica. They overlap in at least 2 · quorum − n replicas. */
export function isSafe({ n, f, quorum }: Sizes): boolean {
  return 2 * quorum - n >= f + 1;
}

/** Whether a quorum remains when f replicas are silent. */
export function isLive({ n, f, quorum }: Sizes): boolean {
  return quorum <= n - f;
}

function quorumsText(sizes: readonly number[]): string {
  return `quorums of ${sizes.join(', ')}`;
}

/** A property that a submission wrongly attributes to a quorum size. */
export type ClaimedProperty = 'safe' | 'unsafe' | 'live' | 'not live';

/** Describes a wrong claim about the given quorum sizes. */
export function describeMisjudgment(sizes: readonly number[], property: ClaimedProperty): string {
  return `wrongly treats ${quorumsText(sizes)} as ${property}`;
}

/** Describes each wrong claim that applies to at least one size. */
export function describeMisjudgments(
  sizesByProperty: Readonly<Partial<Record<ClaimedProperty, readonly number[]>>>,
): readonly string[] {
  return Object.entries(sizesByProperty).flatMap(([property, sizes]) =>
    sizes.length === 0 ? [] : [describeMisjudgment(sizes, property as ClaimedProperty)],
  );
}
