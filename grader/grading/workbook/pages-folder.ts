/** Holds the workbook's Markdown as HTML, for the report's links. Relative to the workbook. */
export const PAGES_FOLDER = '.grade/pages';
