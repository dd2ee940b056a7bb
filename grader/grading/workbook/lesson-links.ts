/** Holds the workbook's Markdown as HTML, for the report's links. Relative to the workbook. */
export const PAGES_FOLDER = '.grade/pages';

/** The id of a step's heading in a lesson that the report links to. */
export function stepAnchor(step: number): string {
  return `step-${step}`;
}

/** The id of the summary of a step's walkthrough. */
export function walkthroughId(step: number): string {
  return `step-${step}-walkthrough`;
}
