import { expect, test } from 'vitest';
import { ValueNames } from './value-names.ts';

test('does not repeat a name where a digest labels the value that it is named after', () => {
  const { rename } = new ValueNames([], [['1f2e3d', "C1's request 1"]]);
  expect(rename("(1f2e3d: C1's request 1, get x)")).toBe("(C1's request 1, get x)");
  expect(rename("(1f2e3d: C1's request 12, get x)")).toBe("(C1's request 1: C1's request 12, get x)");
});
