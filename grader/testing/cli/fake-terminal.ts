import { expect } from 'vitest';
import type { WindowSize } from '../../learning/report/terminal/layout/pages.ts';
import { plain } from '../../learning/report/terminal/layout/paint.ts';
import type { Terminal } from '../../apps/cli/terminal/terminal.ts';

/** An in-memory terminal that lets a test read the screen and press keys. */
export interface FakeTerminal {
  readonly terminal: Terminal;
  readonly press: (key: string) => void;
  readonly resize: (size: WindowSize) => void;
  /** Returns the output since the screen was last cleared. */
  readonly screen: () => string;
  /** Returns the lines that are shown above the status line. */
  readonly aboveStatus: () => string;
  readonly statusLine: () => string;
  /** Waits until the screen matches. */
  readonly waitForText: (expected: string | RegExp) => Promise<void>;
  /** Returns how many times the screen was cleared. */
  readonly clearCount: () => number;
  readonly isListening: () => boolean;
}

export function createFakeTerminal(): FakeTerminal {
  let text = '';
  let aboveStatus = '';
  let statusLine = '';
  let clears = 0;
  let press: ((key: string) => void) | null = null;
  let size: WindowSize | null = null;
  let notifyResize = (): void => undefined;
  const terminal: Terminal = {
    get width() {
      return size?.columns ?? 100;
    },
    get size() {
      return size;
    },
    paint: plain,
    canAsk: true,
    hasStatusLine: true,
    print: (lines) => {
      text += lines.map((line) => `${line}\n`).join('');
    },
    printRaw: (raw) => {
      text += raw;
    },
    note: (line) => {
      text += `${line}\n`;
    },
    status: (line, lines = []) => {
      statusLine = line ?? '';
      aboveStatus = lines.join('\n');
    },
    clear: () => {
      clears += 1;
      text = '';
    },
    listen: (onKey, onResize) => {
      notifyResize = onResize;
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
    resize: (newSize) => {
      size = newSize;
      notifyResize();
    },
    screen: () => text,
    aboveStatus: () => aboveStatus,
    statusLine: () => statusLine,
    clearCount: () => clears,
    waitForText: (expected) => expect.poll(() => text, { interval: 10 }).toMatch(expected),
    isListening: () => press !== null,
  };
}
