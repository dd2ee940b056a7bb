import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export interface InstalledBrowser {
  readonly executable: string | undefined;
  /** For `test.runIf`. Throws in CI if the browser is missing, so that tests aren't silently skipped. */
  readonly isAvailable: () => boolean;
}

/**
 * Searches the PATH for these commands, the first of which is Debian's package. The browser's name in capitals is an
 * environment variable that overrides the search.
 */
export function findBrowser(name: string, commands: readonly [string, ...string[]]): InstalledBrowser {
  const variable = name.toUpperCase();
  const executable =
    process.env[variable] ??
    (process.env['PATH'] ?? '')
      .split(delimiter)
      .flatMap((folder) => commands.map((command) => join(folder, command)))
      .find(existsSync);
  return {
    executable,
    isAvailable: () => {
      if (executable !== undefined) return true;
      const reason = `There is no ${name} on the PATH (apt-get install ${commands[0]}), and ${variable} names none.`;
      if (process.env['CI']) throw new Error(reason);
      process.stderr.write(`\nSkipped: tests of pages in a browser. ${reason}\n`);
      return false;
    },
  };
}
