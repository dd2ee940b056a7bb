import type { BrowserContext } from 'playwright-core';

/** Makes a profile's pages, and the workers that run a learner's code, lack built-ins such as `Set.prototype.union`. */
export async function removeBuiltIns(profile: BrowserContext, paths: readonly string[]): Promise<void> {
  const removal = paths.map((path) => `Reflect.deleteProperty(${splitPath(path)});`).join('');
  // Those workers start from blobs, which initialization scripts don't reach. Other blobs never post messages.
  await profile.addInitScript(`${removal}
    globalThis.Blob = class extends Blob {
      constructor(parts = [], options) {
        super(String(parts[0]).includes('postMessage') ? [${JSON.stringify(removal)}, ...parts] : parts, options);
      }
    };`);
}

function splitPath(path: string): string {
  const names = ['globalThis', ...path.split('.')];
  return `${names.slice(0, -1).join('.')}, '${names.at(-1)}'`;
}
