import { isEqual, isRecord } from '../../kernel/plain.ts';

/** Returns the parameters and local variables that are visible at a probe. */
export type Scope = () => Readonly<Record<string, unknown>>;

/** The longest path is like `message.snapshot.lastIncludedIndex`. */
const DEPTH_MAX = 3;
const PATHS_MAX = 24;
/** Later hits of a probe rarely have new candidates. */
const HITS_MAX = 12;
/** Matches the names of fields and variables, except `ctx`. Dictionary keys, such as `S1` or `3`, don't match. */
const FIELD_NAME = /^(?!ctx$)[a-z]\w{0,40}$/;

/** Collects, for each probe, the variables and fields that the author may have meant instead of its expression. */
export class SubstituteFinder {
  readonly paths = new Map<number, string[]>();
  readonly #hitCounts = new Map<number, number>();

  add(probe: number, value: unknown, scope: Scope): void {
    const count = (this.#hitCounts.get(probe) ?? 0) + 1;
    this.#hitCounts.set(probe, count);
    if (count > HITS_MAX || !(typeof value === 'number' || isRecord(value))) return;
    const found = valuesBelow(readScope(scope), 1)
      .filter(([, other]) => hasSameShape(value, other) && !isEqual(value, other))
      .map(([path]) => path);
    this.paths.set(probe, [...new Set([...(this.paths.get(probe) ?? []), ...found])].slice(0, PATHS_MAX));
  }
}

/** Returns the value at a path such as `request.term`, or undefined if there is none. */
export function resolvePath(path: string, scope: Scope | undefined): unknown {
  let value: unknown = scope && readScope(scope);
  for (const name of path.split('.')) value = fieldsOf(value).find(([field]) => field === name)?.[1];
  return value;
}

function readScope(scope: Scope): unknown {
  try {
    return scope();
  } catch {
    // A variable is not initialized yet.
    return undefined;
  }
}

/** Lists all values below `root` with their paths, the shallow ones first. */
function valuesBelow(root: unknown, depth: number): readonly (readonly [path: string, value: unknown])[] {
  const fields = fieldsOf(root).filter(([name]) => FIELD_NAME.test(name));
  const nested =
    depth === DEPTH_MAX
      ? []
      : fields.flatMap(([name, value]) =>
          valuesBelow(value, depth + 1).map(([path, inner]) => [`${name}.${path}`, inner] as const),
        );
  return [...fields, ...nested];
}

/** Skips getters, which would run the submission's code. */
function fieldsOf(value: unknown): readonly (readonly [name: string, value: unknown])[] {
  if (Array.isArray(value)) return [['length', value.length]];
  if (!isRecord(value)) return [];
  return Object.entries(Object.getOwnPropertyDescriptors(value)).flatMap(([name, field]) =>
    'value' in field ? [[name, field.value] as const] : [],
  );
}

/** Numbers are interchangeable, and so are objects with the same fields, such as ballots. */
function hasSameShape(value: unknown, other: unknown): boolean {
  if (typeof value === 'number') return typeof other === 'number';
  const namesOf = (one: unknown): string =>
    fieldsOf(one)
      .map(([name]) => name)
      .sort()
      .join();
  return isRecord(other) && namesOf(value) !== '' && namesOf(value) === namesOf(other);
}
