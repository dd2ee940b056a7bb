import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';

/** The files that this build of Node.js needs besides its executable. */
export interface NodeFiles {
  readonly libraries: readonly string[];
  /** Built-in modules that distributions such as Debian keep in separate files. */
  readonly builtins: readonly string[];
}

export function findNodeFiles(): NodeFiles {
  const { sharedObjects } = process.report.getReport() as unknown as { readonly sharedObjects: readonly string[] };
  const builtins = JSON.stringify(process.config).match(/(?<="NODE_SHARED_BUILTIN_\w+_PATH=)[^"]+/g) ?? [];
  return {
    libraries: sharedObjects.filter((path) => isAbsolute(path) && !path.endsWith('.node')),
    builtins: builtins.filter((path) => existsSync(path)),
  };
}
