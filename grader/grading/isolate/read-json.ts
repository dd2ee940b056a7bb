import type { Json } from '../../harness/kernel/json.ts';

/** Exceeds the encoded depth of any valid plain data, which is limited to 200 levels. */
const DEPTH_MAX = 700;

/** Thrown when the child process sends data that violates the protocol. */
export class MalformedResponse extends Error {
  constructor(label: string) {
    super(`The process that runs the code sent ${label}`);
    this.name = 'Malformed';
  }
}

/** Parses untrusted JSON and limits its depth, so that the result is safe to traverse recursively. */
export function readJson(text: string): Json {
  let json: Json;
  try {
    json = JSON.parse(text) as Json;
  } catch {
    throw new MalformedResponse('a line that is not JSON');
  }
  // Each level of nesting takes two characters, so a short text can't exceed the limit.
  if (text.length <= 2 * DEPTH_MAX) return json;
  const stack: { readonly value: Json; readonly depth: number }[] = [{ value: json, depth: 0 }];
  for (let next = stack.pop(); next; next = stack.pop()) {
    const { value, depth } = next;
    if (typeof value !== 'object' || value === null) continue;
    if (depth > DEPTH_MAX) throw new MalformedResponse('data that is nested too deeply');
    for (const item of Object.values<Json>(value))
      if (typeof item === 'object' && item !== null) stack.push({ value: item, depth: depth + 1 });
  }
  return json;
}

export function requireRecord(value: unknown, label: string): Readonly<Record<string, unknown>> {
  if (
    typeof value !== 'object' ||
    value === null ||
    Array.isArray(value) ||
    value instanceof Map ||
    value instanceof Set
  )
    throw new MalformedResponse(`no ${label}`);
  return value as Readonly<Record<string, unknown>>;
}

export function requireArray(value: unknown, label: string): readonly unknown[] {
  if (!Array.isArray(value)) throw new MalformedResponse(`no ${label}`);
  return value as readonly unknown[];
}

export function text(value: unknown, label: string, lengthMax = Infinity): string {
  if (typeof value !== 'string') throw new MalformedResponse(`no ${label}`);
  return value.length > lengthMax ? `${value.slice(0, lengthMax)}…` : value;
}

/** Requires a non-negative integer. */
export function requireCount(value: unknown, label: string): number {
  if (!Number.isSafeInteger(value) || (value as number) < 0) throw new MalformedResponse(`no ${label}`);
  return value as number;
}

/** Requires a non-negative integer or Infinity, since code may wait forever. */
export function requireDuration(value: unknown, label: string): number {
  if (value !== Infinity && !(Number.isInteger(value) && (value as number) >= 0))
    throw new MalformedResponse(`no ${label}`);
  return value as number;
}
