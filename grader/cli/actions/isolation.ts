import { fencedHost, plainHost, type HostCommand } from '../../isolate/fence.ts';
import { UsageError } from '../../support/usage-error.ts';
import type { RunArguments } from '../options.ts';
import type { Session } from '../session.ts';

/** How the code is to be held apart from the suites; undefined where that wasn't asked for. Refuses where there can be no fence. */
export async function chosenIsolation(
  { toolkit, terminal }: Session,
  { isolated = false, unsafe = false }: Pick<RunArguments, 'isolated' | 'unsafe'>,
): Promise<HostCommand | undefined> {
  if (unsafe && !isolated) throw new UsageError('--unsafe says how --isolated may run: use both.');
  if (!isolated) return undefined;
  if (unsafe) {
    terminal.note(
      'No fence (--unsafe): the code runs hardened and in a process of its own, but if it breaks out, nothing keeps it from the files, network and programs of this user.',
    );
    return plainHost(toolkit.host);
  }
  const host = await fencedHost(toolkit.host);
  if ('refusal' in host)
    throw new UsageError(
      `${host.refusal} Or add --unsafe to run without the fence, but only for code that you would run yourself.`,
    );
  return host;
}
