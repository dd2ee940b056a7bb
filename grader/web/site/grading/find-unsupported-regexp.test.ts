import { expect, onTestFinished, test, vi } from 'vitest';
import { findUnsupportedRegExp } from './find-unsupported-regexp.ts';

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
  expect(findUnsupportedRegExp(code)).toBe(expected);
});
