import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { firstStarterOf } from '../../../../testing/released-starters.ts';
import { LocalStore } from './local-store.ts';
import { SourceMirror, type SourceCopies } from './source-mirror.ts';
import type { SourceRecord } from './source-record.ts';
import { openSourceStore, type SourceStore } from './source-store.ts';

const [TASK, FILE] = ['task-03', 'commitment.ts'];

let database: Map<string, SourceRecord>;
/** Each request to the database waits for this. */
let answer: () => Promise<unknown>;
let versionsSettled: () => Promise<unknown>;
/** As `reason: text`. */
let versions: Set<string>;

const copies: SourceCopies = {
  readAll: () => answer().then(() => new Map(database)),
  put: async (task, record, isReplaceable) => {
    await answer();
    const copy = database.get(task);
    if (copy && !isReplaceable(copy)) return copy;
    database.set(task, record);
    return undefined;
  },
};

/** Replaces `localStorage`. Its own keys are the stored ones, as in a browser. */
function setLocalStorage(values: object): void {
  const methods = {
    getItem: (key: string): string | null => storage[key] ?? null,
    setItem: (key: string, text: string): void => void (storage[key] = text),
  };
  const storage: Record<string, string> = Object.assign(Object.create(methods) as Record<string, string>, values);
  vi.stubGlobal('localStorage', storage);
}

function readLocalStorage(): object {
  return Object.fromEntries(Object.entries(localStorage));
}

/** Without a mirror, a page writes as the first release did. */
function openWithoutMirror(): SourceStore {
  const local = new LocalStore('site', () => {});
  return openSourceStore(local, ({ reason, text }) => versions.add(`${reason}: ${text}`), vi.fn());
}

function open(): { readonly sources: SourceStore; readonly mirror: SourceMirror } {
  const sources = openWithoutMirror();
  return { sources, mirror: new SourceMirror(sources, copies, () => versionsSettled(), vi.fn()) };
}

/** Lets every promise settle that doesn't wait for a gate. */
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function closedGate(): { readonly wait: () => Promise<void>; readonly open: () => Promise<void> } {
  let release = (): void => {};
  const opened = new Promise<void>((resolve) => (release = resolve));
  return {
    wait: () => opened,
    open: () => {
      release();
      return settle();
    },
  };
}

async function type(text: string): Promise<SourceStore> {
  const { sources } = open();
  await settle();
  sources.save(TASK, FILE, text);
  await settle();
  return sources;
}

/** Makes an edit that reaches the database, but that `localStorage` loses. */
async function killAfter(edit: () => Promise<unknown>): Promise<void> {
  const onDisk = readLocalStorage();
  await edit();
  setLocalStorage(onDisk);
}

/** Opens a page, and returns its text, which both stores must then have. */
async function reopenedText(): Promise<string | undefined> {
  const { sources } = open();
  await settle();
  const text = sources.files()[0]?.text;
  expect([openWithoutMirror().files()[0]?.text, database.get(TASK)?.text ?? undefined]).toEqual([text, text]);
  return text;
}

beforeEach(() => {
  [database, versions] = [new Map<string, SourceRecord>(), new Set<string>()];
  answer = versionsSettled = () => Promise.resolve();
  setLocalStorage({});
});
afterEach(() => void vi.unstubAllGlobals());

test('a stored starter of a release is not work, until the learner adds to it', async () => {
  const starter = firstStarterOf('task-03-commitment');
  await type(starter);
  const { sources } = open();
  await settle();
  expect(sources.files()).toEqual([]);
  sources.save(TASK, FILE, 'mine');
  expect([...versions]).toEqual([]);
  await type(`${starter}// My notes.`);
  expect(await reopenedText()).toBe(`${starter}// My notes.`);
});

describe('after the browser was killed', () => {
  test("takes the database's newer text, and keeps the older one", async () => {
    await type('old');
    await killAfter(() => type('new'));
    expect([await reopenedText(), ...versions]).toEqual(['new', 'recovered: old']);
  });

  test('keeps no version of a text that was only extended', async () => {
    await type('old');
    await killAfter(() => type('old and new'));
    expect([await reopenedText(), ...versions]).toEqual(['old and new']);
  });

  test('finds a text that never reached localStorage', async () => {
    await killAfter(() => type('only'));
    expect([await reopenedText(), ...versions]).toEqual(['only']);
  });

  test('a reset stays in force', async () => {
    const sources = await type('old');
    await killAfter(() => {
      sources.replace(TASK, FILE, null, 'reset');
      return settle();
    });
    expect(await reopenedText()).toBeUndefined();
  });

  test("typing before the database answers stays in the editor, and the database's text is kept", async () => {
    await type('old');
    await killAfter(() => type('new'));
    const gate = closedGate();
    answer = gate.wait;
    const { sources } = open();
    sources.save(TASK, FILE, 'typed');
    await gate.open();
    expect([await reopenedText(), ...versions]).toEqual(['typed', 'recovered: new']);
    expect(sources.divergedTasks).toEqual([TASK]);
  });
});

describe('a write that reached only localStorage wins', () => {
  test.each([
    ['reset', null],
    ['import', 'imported'],
  ] as const)('after a %s', async (reason, text) => {
    await type('old');
    openWithoutMirror().replace(TASK, FILE, text, reason);
    expect(await reopenedText()).toBe(text ?? undefined);
  });

  test('after more pages than a record lists', async () => {
    await type('old');
    for (let i = 1; i <= 30; i++) openWithoutMirror().save(TASK, FILE, `page ${i}`);
    expect([await reopenedText(), ...versions]).toEqual(['page 30', 'recovered: old']);
  });

  test('and is copied by a tab that follows it', async () => {
    const follower = await type('old');
    openWithoutMirror().save(TASK, FILE, 'new');
    follower.refresh();
    await settle();
    expect([database.get(TASK)?.text, ...versions]).toEqual(['new']);
  });
});

describe('with two tabs', () => {
  test("a tab that lags behind doesn't overwrite the later copy", async () => {
    const writer = await type('one');
    const { sources: follower } = open();
    await settle();
    writer.save(TASK, FILE, 'two');
    const gate = closedGate();
    answer = gate.wait;
    follower.refresh();
    answer = () => Promise.resolve();
    await settle();
    writer.save(TASK, FILE, 'three');
    await settle();
    await gate.open();
    expect([database.get(TASK)?.text, ...versions]).toEqual(['three']);
  });

  test('a copy that only the database has is kept before it is overwritten', async () => {
    const first = await type('base');
    await killAfter(() => type('second tab'));
    first.save(TASK, FILE, 'first tab');
    await settle();
    expect([database.get(TASK)?.text, ...versions]).toEqual(['first tab', 'conflict: second tab']);
  });
});

test('is durable only when the last edit is written, which waits for the versions', async () => {
  const { sources, mirror } = open();
  await settle();
  const gate = closedGate();
  versionsSettled = gate.wait;
  for (const text of ['a', 'ab']) sources.save(TASK, FILE, text);
  await settle();
  expect([mirror.durability, database.size]).toEqual(['pending', 0]);
  await gate.open();
  expect([mirror.durability, database.get(TASK)?.text]).toEqual(['durable', 'ab']);
});

test('reports a failed database, and tries again with the next edit without losing its copy', async () => {
  await killAfter(() => type('unread'));
  answer = () => Promise.reject(new Error('Blocked'));
  const { sources, mirror } = open();
  await mirror.opened;
  await settle();
  expect(mirror.durability).toBe('failed');
  answer = () => Promise.resolve();
  sources.save(TASK, FILE, 'typed');
  await settle();
  expect([mirror.durability, database.get(TASK)?.text, ...versions]).toEqual(['durable', 'typed', 'recovered: unread']);
});
