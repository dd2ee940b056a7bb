import * as v from 'valibot';
import { tryParseJson } from '../../../base/try-parse-json.ts';
import { SPEEDS } from '../cluster/playback.ts';
import { tryOrNull } from '../viewer/try-or-null.ts';
import type { PlaySession } from './play-session.ts';

// What the player has chosen besides the run's steps. It survives a reload, and ends with the browser's tab.

const KEY_PREFIX = 'the-consensus play';

const settingsSchema = v.object({
  workload: v.object({ hasRequests: v.boolean(), hasFaults: v.boolean() }),
  speed: v.picklist(SPEEDS),
});
const hintCountSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Gives a new session the switches and the speed that the task last had, and stores each change. */
export function rememberSettings(session: PlaySession, task: string): void {
  const { playback } = session;
  const name = `settings ${task}`;
  const stored = read(name, settingsSchema);
  if (stored) {
    void session.setWorkload(stored.workload);
    playback.setSpeed(stored.speed);
  }
  let settings = { workload: session.workload, speed: playback.speed };
  playback.subscribe(() => {
    if (session.workload === settings.workload && playback.speed === settings.speed) return;
    settings = { workload: session.workload, speed: playback.speed };
    write(name, settings);
  });
}

export function readHintCount(puzzle: string): number {
  return read(`hints ${puzzle}`, hintCountSchema) ?? 0;
}

export function writeHintCount(puzzle: string, count: number): void {
  write(`hints ${puzzle}`, count);
}

function read<T>(name: string, schema: v.GenericSchema<T>): T | undefined {
  const value = tryParseJson(tryOrNull(() => sessionStorage.getItem(`${KEY_PREFIX} ${name}`)) ?? '');
  return v.is(schema, value) ? value : undefined;
}

function write(name: string, value: unknown): void {
  tryOrNull(() => sessionStorage.setItem(`${KEY_PREFIX} ${name}`, JSON.stringify(value)));
}
