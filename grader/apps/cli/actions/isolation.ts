import { sandboxedHost, unsandboxedHost, type HostCommand } from '../../../grading/isolate/sandbox.ts';
import { platform } from '../../../base/system/platform.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { RunArguments } from '../options.ts';
import type { CommandContext } from '../command-context.ts';

/** Returns the command that runs the learner's code in a separate process, or undefined without `--isolated`. */
export async function resolveIsolation(
  context: CommandContext,
  { isolated = false, unsafe = false }: Pick<RunArguments, 'isolated' | 'unsafe'>,
): Promise<HostCommand | undefined> {
  if (unsafe && !isolated) throw new UsageError('--unsafe requires --isolated.');
  return isolated ? requireIsolation(context, unsafe) : undefined;
}

/** Returns the command that isolates code. Throws a UsageError if the sandbox is unavailable, unless `--unsafe` is set. */
export async function requireIsolation({ toolkit, terminal }: CommandContext, unsafe = false): Promise<HostCommand> {
  if (unsafe) {
    terminal.note(
      "No sandbox (--unsafe): the code runs in hardened JavaScript in a separate process, under Node's permission model. If it escapes, it may reach your network, files and programs." +
        (platform.hasProcFs
          ? ''
          : ' On this system the process reports its own CPU time and memory, so escaped code could also evade those limits.'),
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
