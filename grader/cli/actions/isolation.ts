import { fencedHost, plainHost, type HostCommand } from '../../isolate/fence.ts';
import { UsageError } from '../../support/usage-error.ts';
import type { RunArguments } from '../options.ts';
import type { Session } from '../session.ts';

/** How the code is to be held apart from the suites; undefined where that wasn't asked for. Refuses where there can be no fence. */
export async function chosenIsolation(
  { toolkit, terminal }: Session,
  { isolated = false, unsafe = false }: Pick<RunArguments, 'isolated' | 'unsafe'>,
): Promise<HostCommand | undefined> {
  if (unsafe && !isolated) throw new UsageError('--unsafe requires --isolated.');
  if (!isolated) return undefined;
  if (unsafe) {
    terminal.note(
      'No sandbox (--unsafe): the code runs in hardened JavaScript in a separate process. If it escapes, it can access your files, network and programs.',
    );
    return plainHost(toolkit.host);
  }
  const host = await fencedHost(toolkit.host);
  if ('refusal' in host)
    throw new UsageError(
      `${host.refusal} Or add --unsafe to run without the sandbox, but only for code that you would run yourself.`,
    );
  return host;
}
