import { sharedBrowser } from './browser.ts';
import { controlFirefox } from './firefox.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A page that gets real keyboard and mouse input, in either browser. It is open until the test file finishes. */
export interface InputPage {
  readonly evaluate: <T>(expression: string) => Promise<T>;
  /** Presses keys such as `x`, `End` or `Shift+ArrowLeft`, one after the other. In Chromium, `Dead` composes an ê. */
  readonly press: (keys: readonly string[]) => Promise<void>;
  /** Presses the mouse button at `from` and releases it at `to`. Equal points make a click. */
  readonly drag: (from: Point, to: Point) => Promise<void>;
}

export async function openChromiumInput(url: string): Promise<InputPage> {
  const page = await (await sharedBrowser()).newPage();
  await page.goto(url);
  const session = await page.context().newCDPSession(page);
  const compose = async (): Promise<void> => {
    await session.send('Input.imeSetComposition', { text: '^', selectionStart: 1, selectionEnd: 1 });
    await page.keyboard.insertText('ê');
  };
  return {
    evaluate: (expression) => page.evaluate(expression),
    press: async (keys) => {
      for (const key of keys) await (key === 'Dead' ? compose() : page.keyboard.press(key));
    },
    drag: async (from, to) => {
      await page.mouse.move(from.x, from.y);
      await page.mouse.down();
      await page.mouse.move(to.x, to.y);
      await page.mouse.up();
    },
  };
}

/** See https://w3c.github.io/webdriver/#keyboard-actions. */
const WEBDRIVER_KEYS: Readonly<Record<string, string>> = {
  Backspace: '\uE003',
  Enter: '\uE006',
  Shift: '\uE008',
  ControlOrMeta: process.platform === 'darwin' ? '\uE03D' : '\uE009',
  End: '\uE010',
  Home: '\uE011',
  ArrowLeft: '\uE012',
  ArrowRight: '\uE014',
  Delete: '\uE017',
};

export async function openFirefoxInput(url: string): Promise<InputPage> {
  const send = await controlFirefox(url);
  const perform = async (type: 'key' | 'pointer', actions: readonly object[]): Promise<void> => {
    await send('WebDriver:PerformActions', { actions: [{ type, id: type, actions }] });
  };
  return {
    evaluate: async <T>(expression: string) => {
      const result = await send('WebDriver:ExecuteScript', { script: `return (${expression});`, args: [] });
      return (result as { readonly value: T }).value;
    },
    press: (keys) => perform('key', keys.flatMap(keyActions)),
    drag: (from, to) =>
      perform('pointer', [
        moveTo(from),
        { type: 'pointerDown', button: 0 },
        moveTo(to),
        { type: 'pointerUp', button: 0 },
      ]),
  };
}

function keyActions(combination: string): readonly object[] {
  const values = combination.split('+').map((key) => WEBDRIVER_KEYS[key] ?? key);
  return [
    ...values.map((value) => ({ type: 'keyDown', value })),
    ...values.toReversed().map((value) => ({ type: 'keyUp', value })),
  ];
}

function moveTo({ x, y }: Point): object {
  return { type: 'pointerMove', x: Math.round(x), y: Math.round(y), duration: 0 };
}
