/** The parts of the language worker that need TypeScript. They are one download. */
export { createEditorService } from './editor-service.ts';
export { typeCheck } from './type-check.ts';
export { inspectSource } from '../../../../grading/workbook/inspect-source.ts';
export { compareFunctions } from '../../../../learning/study/compare-functions.ts';
