import { expect, onTestFinished, test, vi } from 'vitest';
import { findUnsupportedSyntax } from './find-unsupported-syntax.ts';

function lackModifiers(): void {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal(
    'RegExp',
    class extends RegExp {
      constructor(pattern: string, flags?: string) {
        if (pattern.includes('(?i:')) throw new SyntaxError('Invalid group');
        super(pattern, flags);
      }
    },
  );
}

test.each([
  ['export const a = /a/, b = /(?i:b)c/g;', '/(?i:b)c/g'],
  ["export const a = /a/, b = '/(?i:b)/';", undefined],
  ['export const invalid = /(?i:b/;', undefined],
])('an engine without modifiers finds in %s: %s', (code, expected) => {
  lackModifiers();
  expect(findUnsupportedSyntax(code)).toBe(expected);
});

test.each([
  ['{ using lock = acquire(); }', '“using”'],
  ['async function f() { for (await using lock of locks); }', '“using”'],
  ['let using; for (using of [1]) using in {}; "using lock"; export { using as a };', undefined],
])('only an engine without disposal finds in %s: %s', (code, expected) => {
  expect(findUnsupportedSyntax(code)).toBeUndefined();
  vi.stubGlobal('Symbol', { iterator: Symbol.iterator });
  const found = findUnsupportedSyntax(code);
  vi.unstubAllGlobals();
  expect(found).toBe(expected);
});
