import { formatList, plural } from '../../../base/text/grammar.ts';
import { exitCodes } from '../../../grading/results/exit-code.ts';
import { errorCodes, type KvOperation, type KvReply } from '../../../harness/node/kv.ts';
import type { Attempt } from '../cluster/process-cluster.ts';
import type { RetriedOperation } from '../cluster/retrying-client.ts';
import type { NodeFailure } from '../cluster/server-group.ts';
import type { StoreContents } from './store-contents.ts';

const KEYS_SHOWN_MAX = 100;

/** Says how a request ended, and what the servers did with it. */
export function describeRequest(operation: KvOperation, { outcome, attempts }: RetriedOperation): string {
  if (outcome.type === 'ok') {
    const server = attempts.at(-1)?.node;
    const others = describeAttempts(attempts.filter(({ node }) => node !== server));
    return `${describeResult(operation, outcome.result as unknown as KvReply)} (${[...others, `${server} answered`].join('; ')})`;
  }
  const details = describeAttempts(attempts).join('; ');
  if (outcome.type === 'info')
    return `Outcome unknown (${details}). The write may have taken effect, may do so later, or never.`;
  return operation.type === 'read' ? `No result (${details}).` : `Not stored (${details}).`;
}

function describeResult(operation: KvOperation, result: KvReply): string {
  const key = formatKey(operation.key);
  if (result.type === 'read_ok') return `${key} = ${formatValue(result.value)}`;
  if (operation.type === 'read') return `${key} has no value`;
  if (operation.type === 'write') return `Stored ${key} = ${formatValue(operation.value)}`;
  if (result.type !== 'error') return `Stored ${key} = ${formatValue(operation.to)}`;
  return result.code === errorCodes['key-does-not-exist'].code
    ? `Not stored: ${key} has no value`
    : `Not stored: ${key} is not ${formatValue(operation.from)}`;
}

/** Writes a value as it is typed at the prompt, which has no escapes. */
function formatValue(value: unknown): string {
  if (typeof value !== 'string' || /\p{Cc}/u.test(value)) return JSON.stringify(value);
  return value.includes('"') ? `'${value}'` : `"${value}"`;
}

/** Omits the quotes of a key that can be typed without them. */
export function formatKey(json: string): string {
  return formatValue(JSON.parse(json)).replace(/^"([^\s"'\\]+)"$/, '$1');
}

/** Lists the keys that start with `prefix`. */
export function describeKeys({ keys }: StoreContents, prefix: string): readonly string[] {
  const collator = new Intl.Collator('en', { numeric: true });
  const names = [...keys]
    .filter(([key]) => String(JSON.parse(key)).startsWith(prefix))
    .map(([key, { isConfirmed }]) => `${formatKey(key)}${isConfirmed ? '' : ' (outcome unknown)'}`)
    .sort((a, b) => collator.compare(a, b));
  if (names.length === 0)
    return [prefix === '' ? 'No key was written yet.' : `No key starts with ${formatValue(prefix)}.`];
  const omitted = names.length - KEYS_SHOWN_MAX;
  return [
    `${plural(names.length, 'key')}, according to the history of your requests:`,
    names.slice(0, KEYS_SHOWN_MAX).join(', '),
    ...(omitted > 0 ? [`… and ${omitted} more. \`keys ab\` lists those that start with ab.`] : []),
  ];
}

/** Groups the servers by their last attempt, or by the one that left the outcome in doubt. */
function describeAttempts(attempts: readonly Attempt[]): readonly string[] {
  const byServer = new Map<string, Attempt>();
  for (const attempt of attempts)
    if (byServer.get(attempt.node)?.outcome.type !== 'info') byServer.set(attempt.node, attempt);
  return [...Map.groupBy(byServer.values(), (one) => describeAttempt(one))].map(([text, group]) => {
    const servers = formatList(group.map(({ node }) => node).sort());
    const [first] = group;
    return `${servers} ${first && group.length > 1 ? describeAttempt(first, 'are') : text}`;
  });
}

function describeAttempt({ delivery, outcome, errorCode }: Attempt, verb: 'is' | 'are' = 'is'): string {
  if (delivery === 'not-sent') return `${verb} down`;
  if (delivery === 'unanswered') return "didn't reply";
  if (outcome.type === 'ok') return 'answered';
  return errorCode === errorCodes['temporarily-unavailable'].code ? 'refused' : `sent ${outcome.why}`;
}

/** Explains the failure of a task's server if the cause is outside its code. Otherwise returns undefined. */
export function explainOutsideFailure({ node, message, isTimeout, exit }: NodeFailure): string | undefined {
  if (isTimeout) return `${node} took too long to start. If the machine is busy, close other programs and try again.`;
  if (exit?.status === 'SIGKILL' || exit?.status === 'SIGTERM')
    return `${node} was killed by another program, or by the system. \`restart\` starts it again.`;
  // A server ends with this code only after a problem with its disk, which its last line describes.
  if (exit?.status !== exitCodes.usage) return undefined;
  return exit.lastLine === '' ? message : `${node} stopped. ${exit.lastLine}`;
}
