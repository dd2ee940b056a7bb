import { sandboxedHost, type HostCommand } from '../../grading/isolate/sandbox.ts';

/**
 * Returns the sandbox command, or null if no sandbox is available and its tests must be skipped. Throws instead in CI,
 * where `.ci/run` installs bubblewrap.
 */
export async function sandboxForTests(file: string): Promise<HostCommand | null> {
  const host = await sandboxedHost(file);
  if (!('refusal' in host)) return host;
  if (process.env['CI']) throw new Error(host.refusal);
  process.stderr.write(`\nSkipped: sandbox tests. ${host.refusal}\n`);
  return null;
}
