import { existsSync } from 'node:fs';
import { join } from 'node:path';

const GUIDES = { introduction: 'tasks/README.md', route: 'tasks/interview-route.md' } as const;

/** Returns a guide's path relative to the workbook, or undefined if the edition leaves it out. */
export function findGuide(root: string, guide: keyof typeof GUIDES): string | undefined {
  return existsSync(join(root, GUIDES[guide])) ? GUIDES[guide] : undefined;
}
