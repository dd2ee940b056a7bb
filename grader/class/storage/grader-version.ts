import { version } from '../../../package.json';

/** What graded a submission. */
export interface GraderVersion {
  readonly workbook: string;
  /** Only the major version, so that machines with different patches write the same bytes. */
  readonly node: number;
}

export const currentGrader: GraderVersion = { workbook: version, node: Number.parseInt(process.versions.node, 10) };

export function describeGrader(grader: GraderVersion | undefined): string {
  return grader ? `workbook ${grader.workbook} on Node.js ${grader.node}` : 'an earlier workbook';
}
