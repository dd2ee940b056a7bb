import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { TestContext } from 'vitest';
import { isCached, openMeasurementCache } from '../quality/proof/cache.ts';

const root = join(import.meta.dirname, '../..');

/** Runs `check`, unless the same test has passed with the same inputs. Under `CI`, nothing is skipped. */
export async function skipIfUnchanged(
  { task, skip }: TestContext,
  readInputs: () => Promise<string>,
  check: () => Promise<void>,
): Promise<void> {
  if (process.env['CI'] !== undefined) return check();
  const name = basename(task.file.filepath);
  const inputs = [process.version, task.name, readFileSync(task.file.filepath, 'utf8'), await readInputs()].join('\n');
  skip(isCached(root, name, inputs), 'unchanged since it last passed');
  await openMeasurementCache(root)(name, inputs, () => check().then(() => true));
}
