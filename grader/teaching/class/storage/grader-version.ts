import { version } from '../../../../package.json';

/** What graded a submission. */
export interface GraderVersion {
  /** Null if unknown. Then `node` is the oldest version that it may have been. */
  readonly workbook: string | null;
  /** Only the major version, so that machines with different patches write the same bytes. */
  readonly node: number;
}

export const currentGrader: GraderVersion = { workbook: version, node: Number.parseInt(process.versions.node, 10) };

export function describeGrader({ workbook, node }: GraderVersion): string {
  return workbook === null ? 'an earlier workbook' : `workbook ${workbook} on Node.js ${node}`;
}
