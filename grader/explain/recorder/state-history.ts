import { isEqual, isObject } from '../../harness/kernel/plain.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { Origin, StepPosition } from './recording.ts';
import { Omitted, Opaque } from '../../harness/protocol/safe-copy.ts';
import { valueAt, type StatePath } from './state-paths.ts';

export interface Version extends StepPosition {
  readonly state: StateCopy;
  /** `start`: the node has begun with this state. `gap`: it arose in turns that are not recorded. */
  readonly source: 'start' | 'gap' | 'change';
  /** The statement that made the change, and the grader's call in which it ran. Absent for other code. */
  readonly writer: Pick<Origin, 'statement' | 'root'> | undefined;
}

/** The states that one node had in the recorded turns. Compares values, so an alias or a helper hides no write. */
export class StateHistory {
  readonly #versions: Version[] = [];

  /** The index of the current version. */
  get version(): number {
    return this.#versions.length - 1;
  }

  add(version: Version): void {
    const last = this.#versions.at(-1);
    if (version.source === 'start' || !last || !isEqual(last.state, version.state)) this.#versions.push(version);
  }

  valueAt(path: StatePath, version: number): unknown {
    return valueAt(this.#versions[version]?.state, path);
  }

  /** Returns what gave a part of the state the value that it has in `version`, or undefined if the copies can't show that. */
  originOf(path: StatePath, version: number): Origin | undefined {
    const value = this.valueAt(path, version);
    for (let at = version; at >= 0; at--) {
      const { state, source, writer, turn, step } = this.#versions[at] as Version;
      if (isCutOff(state, path)) return undefined;
      if (source === 'start') return { kind: 'start', turn, step };
      const previous = this.#versions[at - 1]?.state;
      if (isEqual(valueAt(previous, path), value)) continue;
      if (source === 'gap' || isCutOff(previous, path)) return undefined;
      const isCreated = !isObject(valueAt(previous, path.slice(0, -1)));
      return { kind: value === undefined ? 'removed' : isCreated ? 'created' : 'set', turn, step, ...writer };
    }
    return undefined;
  }
}

/** Whether a copy lacks some of a part of the state, which may then have changed unseen. */
function isCutOff(state: StateCopy | undefined, path: StatePath): boolean {
  return (
    path.some((_, i) => valueAt(state, path.slice(0, i + 1)) instanceof Opaque) || hasOmission(valueAt(state, path))
  );
}

function hasOmission(value: unknown): boolean {
  if (value instanceof Opaque || !isObject(value)) return value instanceof Omitted;
  const items: Iterable<unknown> = value instanceof Map || value instanceof Set ? value.values() : Object.values(value);
  return [...items].some(hasOmission);
}
