/** The id of a step's heading in a lesson that the report links to. */
export function stepAnchor(step: number): string {
  return `step-${step}`;
}

/** The id of the summary of a step's walkthrough. */
export function walkthroughId(step: number): string {
  return `step-${step}-walkthrough`;
}
