import { join } from 'node:path';
import { expect, test } from 'vitest';
import { discover } from '../../grading/workbook/discover.ts';
import { generateContracts } from './generate-contracts.ts';

const root = join(import.meta.dirname, '../../..');

test("the generated contracts match the tasks' types", async () => {
  const { tasks } = await discover(root);
  await expect(generateContracts(root, tasks)).toMatchFileSnapshot('../../protocols/contracts.generated.ts');
}, 120_000);
