import { platform } from '../../../base/system/platform.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { sandboxedHost, unsandboxedHost, type HostCommand } from '../../../grading/isolate/sandbox.ts';
import type { Variant } from '../../../teaching/authoring/variant.ts';
import type { CommandContext } from '../command-context.ts';
import type { RunArguments } from '../options.ts';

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

/** If this machine has no sandbox, leaves out the files of mutants that have untrusted code, and says so. */
export async function runnableVariants(
  { toolkit, terminal }: CommandContext,
  variants: readonly Variant[],
): Promise<readonly Variant[]> {
  // Recording replaces the outcomes of a whole file, so a file's mutants are skipped together.
  const files = new Set(variants.flatMap(({ task, planted }) => (task.isUntrusted && planted ? planted.file : [])));
  if (files.size === 0 || !('refusal' in (await sandboxedHost(toolkit.host)))) return variants;
  for (const file of files) terminal.note(`Skipped ${file}: it has untrusted code, and there is no sandbox here.`);
  return variants.filter(({ planted }) => !planted || !files.has(planted.file));
}
