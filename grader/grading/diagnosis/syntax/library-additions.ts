/** Declares the built-ins that Node.js has, but that the `esnext` library of ts-morph's TypeScript lacks. */
export const LIBRARY_ADDITIONS = `
interface IteratorConstructor {
  /** Returns an iterator over the items of each iterable in turn. */
  concat<T extends Iterable<unknown>[]>(
    ...iterables: T
  ): IteratorObject<T[number] extends Iterable<infer Item> ? Item : never, undefined, unknown>;
}
interface JSON {
  parse(text: string, reviver: (this: any, key: string, value: any, context: { source?: string }) => any): any;
  /** Wraps the JSON text of a primitive, which \`JSON.stringify\` then writes unchanged. */
  rawJSON(text: string): { readonly rawJSON: string };
  isRawJSON(value: unknown): value is { readonly rawJSON: string };
}
interface ErrorConstructor {
  captureStackTrace(target: object, constructor?: Function): void;
  prepareStackTrace?: (error: Error, frames: any[]) => any;
  stackTraceLimit: number;
}
`;
