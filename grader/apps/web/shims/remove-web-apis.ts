const REMOVED_GLOBALS = [
  'BroadcastChannel',
  'EventSource',
  'WebSocket',
  'WebTransport',
  'Worker',
  'XMLHttpRequest',
  'caches',
  'close',
  'fetch',
  'importScripts',
  'indexedDB',
  'navigator',
];

/** Removes a worker's storage and network APIs, so that graded code can't read or damage the learner's saved work. */
export function removeWebApis(): void {
  for (let scope: object | null = globalThis; scope; scope = Reflect.getPrototypeOf(scope))
    for (const name of REMOVED_GLOBALS) Reflect.deleteProperty(scope, name);
}
