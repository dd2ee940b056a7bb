import * as v from 'valibot';
import { expect, test } from 'vitest';
import { recordOf } from './schema.ts';

test.each([
  ['{"a": 1, "constructor": 2}', true],
  ['{"constructor": "two"}', false],
  ['{"__proto__": "two"}', false],
  ['[1]', false],
  ['null', false],
])('%s is a record of numbers: %s', (json, isValid) => {
  expect(v.is(recordOf(v.number()), JSON.parse(json))).toBe(isValid);
});
