import { expect } from 'vitest';
import { plain } from '../../report/terminal/paint.ts';
import type { Terminal } from '../terminal/terminal.ts';

/** An in-memory terminal that lets a test read the screen and press keys. */
export interface FakeTerminal {
  readonly terminal: Terminal;
  readonly press: (key: string) => void;
  /** Returns the output since the screen was last cleared. */
  readonly screen: () => string;
  /** Waits until the screen matches. */
  readonly waitForText: (expected: string | RegExp) => Promise<void>;
  /** Returns how many times the screen was cleared. */
  readonly clearCount: () => number;
  readonly isListening: () => boolean;
}

export function createFakeTerminal(): FakeTerminal {
  let text = '';
  let clears = 0;
  let press: ((key: string) => void) | null = null;
  const terminal: Terminal = {
    width: 100,
    paint: plain,
    canAsk: true,
    print: (lines) => {
      text += lines.map((line) => `${line}\n`).join('');
    },
    printRaw: (raw) => {
      text += raw;
    },
    note: (line) => {
      text += `${line}\n`;
    },
    status: () => undefined,
    clear: () => {
      clears += 1;
      text = '';
    },
    listen: (onKey) => {
      press = onKey;
      return {
        close: () => {
          press = null;
        },
      };
    },
  };
  return {
    terminal,
    press: (key) => press?.(key),
    screen: () => text,
    clearCount: () => clears,
    waitForText: (expected) => expect.poll(() => text, { interval: 10 }).toMatch(expected),
    isListening: () => press !== null,
  };
}
