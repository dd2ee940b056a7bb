import { sandboxedHost, unsandboxedHost, type HostCommand } from '../../isolate/sandbox.ts';
import { UsageError } from '../../support/usage-error.ts';
import type { RunArguments } from '../options.ts';
import type { Session } from '../session.ts';

/**
 * Returns the command that runs the learner's code in a separate process, or undefined without `--isolated`. Throws a
 * UsageError if the sandbox is unavailable, unless `--unsafe` is set.
 */
export async function resolveIsolation(
  { toolkit, terminal }: Session,
  { isolated = false, unsafe = false }: Pick<RunArguments, 'isolated' | 'unsafe'>,
): Promise<HostCommand | undefined> {
  if (unsafe && !isolated) throw new UsageError('--unsafe requires --isolated.');
  if (!isolated) return undefined;
  if (unsafe) {
    terminal.note(
      'No sandbox (--unsafe): the code runs in hardened JavaScript in a separate process. If it escapes, it can access your files, network and programs.',
    );
    return unsandboxedHost(toolkit.host);
  }
  const host = await sandboxedHost(toolkit.host);
  if ('refusal' in host)
    throw new UsageError(
      `${host.refusal} Or add --unsafe to run without the sandbox, but only for code that you would run yourself.`,
    );
  return host;
}
