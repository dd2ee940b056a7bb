import { isatty } from 'node:tty';
import { styleText, type InspectColor } from 'node:util';
import { escapeWorkflowCommands } from '../../../learning/report/formats/github.ts';
import { type WindowSize, rowsOf } from '../../../learning/report/terminal/layout/pages.ts';
import { plain, type Paint, type ReportOptions } from '../../../learning/report/terminal/layout/paint.ts';

const WIDTH_DEFAULT = 80;
const WIDTH_MIN = 40;
/** The key Escape, which also begins the sequences of other keys. */
export const ESCAPE = '\u001b';
const ERASE_LINE = '\u001b[2K';
const CURSOR_UP = '\u001b[A';

/** A subscription to key presses in raw mode: nothing is echoed, and Ctrl-C arrives as a key. */
export interface KeyListener {
  readonly close: () => void;
}

/** A command's access to stdout, stderr and the keyboard. */
export interface Terminal {
  /** The current width in columns. Changes when the window is resized. */
  readonly width: number;
  /** The window's current size, or null if it is unknown. */
  readonly size: WindowSize | null;
  /** Functions that colour text, or leave it unchanged if colours are off. */
  readonly paint: Paint;
  /** Whether the terminal is interactive, so that the user can be prompted. */
  readonly canAsk: boolean;
  /** Whether `status` shows anything. */
  readonly hasStatusLine: boolean;
  /** Writes lines to stdout. Don't use it with `--json`, where stdout must contain only the document. */
  readonly print: (lines: readonly string[]) => void;
  readonly printRaw: (text: string) => void;
  /** Writes a line to stderr. */
  readonly note: (line: string) => void;
  /** Replaces the status line on stderr and its lines `above`. Null and other output erase them. Needs a TTY. */
  readonly status: (line: string | null, above?: readonly string[]) => void;
  /** Clears the screen. Does nothing without a TTY. */
  readonly clear: () => void;
  /** Subscribes to key presses and to changes of the window's size. Returns null without a TTY. */
  readonly listen: (onKey: (key: string) => void, onResize: () => void) => KeyListener | null;
}

interface OutputStream {
  readonly write: (text: string) => unknown;
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
}

/** The parts of `process` that decide where output goes and how it looks. */
interface Output {
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  readonly env: NodeJS.ProcessEnv;
}

export function createTerminal(argv: readonly string[], { stdout, stderr, env }: Output = process): Terminal {
  const interactive = stderr.isTTY && env['TERM'] !== 'dumb';
  let shownAbove: readonly string[] = [];
  let hasStatus = false;
  const status: Terminal['status'] = (line, above = []) => {
    if (!interactive) return;
    const columns = columnsOf(stderr);
    const erased = (CURSOR_UP + ERASE_LINE).repeat(rowsOf(shownAbove, { columns }));
    const replaced = above === shownAbove ? '' : erased + above.map((text) => `${text}\n`).join('');
    // A wrapped line would not be erased, so leave room for the echo of Ctrl-C.
    stderr.write(`\r${ERASE_LINE}${replaced}${(line ?? '').slice(0, columns - 1 - '^C'.length)}`);
    shownAbove = above;
    hasStatus = line !== null;
  };
  const write = (stream: OutputStream, text: string): void => {
    if (hasStatus) status(null);
    stream.write(text);
  };
  // GitHub Actions would execute workflow commands in text that comes from the learner's code.
  const sanitize = env['GITHUB_ACTIONS'] ? escapeWorkflowCommands : (line: string): string => line;
  return {
    get width() {
      return Math.max(WIDTH_MIN, columnsOf(stdout));
    },
    get size() {
      const { columns, rows } = stdout;
      return columns && rows ? { columns, rows } : null;
    },
    paint: createPaint(wantsColor(argv, env, stdout.isTTY === true)),
    canAsk: isatty(0) && stderr.isTTY === true,
    hasStatusLine: interactive === true,
    print: (lines) => write(stdout, lines.map((line) => `${sanitize(line)}\n`).join('')),
    printRaw: (text) => write(stdout, text),
    note: (line) => write(stderr, `${sanitize(line)}\n`),
    status,
    clear: () => {
      // This sequence preserves the scrollback.
      if (stdout.isTTY && env['TERM'] !== 'dumb') write(stdout, '\u001b[2J\u001b[H');
    },
    listen: (onKey, onResize) => (isatty(0) && stdout.isTTY === true ? listenTo(process, onKey, onResize) : null),
  };
}

function listenTo({ stdin, stdout }: NodeJS.Process, onKey: (key: string) => void, onResize: () => void): KeyListener {
  const onData = (text: string): void => {
    // Ignore escape sequences, such as arrow keys.
    if (text === ESCAPE || !text.startsWith(ESCAPE)) for (const key of text) onKey(key);
  };
  const leaveRawMode = (): void => void stdin.setRawMode(false);
  // Node.js updates the size of stderr, which has the status line, after that of stdout.
  const afterResize = (): void => queueMicrotask(onResize);
  stdin.setRawMode(true);
  stdin.setEncoding('utf8').on('data', onData).resume();
  stdout.on('resize', afterResize);
  process.once('exit', leaveRawMode);
  return {
    close: () => {
      process.off('exit', leaveRawMode);
      stdout.off('resize', afterResize);
      stdin.off('data', onData).pause();
      leaveRawMode();
    },
  };
}

function columnsOf({ columns }: OutputStream): number {
  return columns ?? WIDTH_DEFAULT;
}

export function reportOptions(root: string, terminal: Terminal): ReportOptions {
  return {
    root,
    get width() {
      return terminal.width;
    },
    paint: terminal.paint,
  };
}

/** In order of precedence: the flag, NO_COLOR, FORCE_COLOR, and whether stdout is a TTY. */
function wantsColor(argv: readonly string[], env: NodeJS.ProcessEnv, isTerminal: boolean): boolean {
  const flag = argv.findLast((word) => word === '--color' || word === '--no-color');
  if (flag !== undefined) return flag === '--color';
  if (env['NO_COLOR']) return false;
  if (env['FORCE_COLOR']) return env['FORCE_COLOR'] !== '0';
  return isTerminal && env['TERM'] !== 'dumb';
}

function createPaint(enabled: boolean): Paint {
  if (!enabled) return plain;
  const style = (color: InspectColor) => (text: string) => styleText(color, text, { validateStream: false });
  return { good: style('green'), bad: style('red'), warn: style('yellow'), dim: style('dim'), strong: style('bold') };
}
