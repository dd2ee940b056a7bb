/** The two readings of a manual mark, on a scale that ends at `maximum`. */
export interface Readings {
  readonly maximum: number;
  readonly samePoints: number;
  readonly sameShare: number;
}

/** How the total has changed since a manual mark was set. */
export interface TotalChange {
  readonly earlierTotal: number;
  readonly inPoints: Readings;
  /** Absent unless a gradebook has another scale. */
  readonly inGradebook?: Readings;
}

export function describeTotalChange(name: string, { earlierTotal, inPoints, inGradebook }: TotalChange): string {
  const describe = (reading: 'samePoints' | 'sameShare'): string => {
    const scaled = inGradebook ? ` (${inGradebook[reading]} of ${inGradebook.maximum} in the gradebook)` : '';
    return `${inPoints[reading]} of ${inPoints.maximum}${scaled}`;
  };
  return `The mark that you set for ${name} was ${inPoints.samePoints} of ${earlierTotal} points, but the total is now ${inPoints.maximum}. The same points give ${describe('samePoints')}, and the same share gives ${describe('sameShare')}.`;
}
