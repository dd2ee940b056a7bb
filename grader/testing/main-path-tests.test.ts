import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MAIN_PATH_TESTS } from './main-path-tests.ts';

test('every listed file exists, so that a renamed test does not leave the first tier unnoticed', () => {
  expect(MAIN_PATH_TESTS.filter((file) => !existsSync(join(import.meta.dirname, '../..', file)))).toEqual([]);
});
