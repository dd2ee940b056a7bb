import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import glob from 'fast-glob';

export interface InstalledBrowser {
  readonly executable: string | undefined;
  /** For `test.runIf`. Throws in CI if the browser is missing, so that tests aren't silently skipped. */
  readonly isAvailable: () => boolean;
}

export function findChromium(): InstalledBrowser {
  return installedBrowser('Chromium', 'chromium', findOnPath('chromium', 'chromium-browser', 'google-chrome'));
}

export function findFirefox(): InstalledBrowser {
  return installedBrowser('Firefox', 'firefox-esr', findOnPath('firefox-esr', 'firefox'));
}

/** WebKitGTK's own browser, which is not on the PATH and needs `xvfb-run`. */
export function findWebKit(): InstalledBrowser {
  const [browser] = glob.sync('/usr/{lib/*,libexec}/webkit*gtk-*/MiniBrowser', { suppressErrors: true });
  return installedBrowser('WebKit', 'webkit2gtk-driver xvfb xauth', findOnPath('xvfb-run') && browser);
}

function findOnPath(...commands: readonly string[]): string | undefined {
  return (process.env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) => commands.map((command) => join(folder, command)))
    .find(existsSync);
}

/** The browser's name in capitals is an environment variable that overrides the executable that was `found`. */
function installedBrowser(name: string, debianPackages: string, found: string | undefined): InstalledBrowser {
  const variable = name.toUpperCase();
  const executable = process.env[variable] ?? found;
  return {
    executable,
    isAvailable: () => {
      if (executable !== undefined) return true;
      const reason = `${name} was not found (apt-get install ${debianPackages}), and ${variable} names no executable.`;
      if (process.env['CI']) throw new Error(reason);
      process.stderr.write(`\nSkipped: tests of pages in a browser. ${reason}\n`);
      return false;
    },
  };
}
