import { errorCodes, type KvOperation, type KvReply } from '../../harness/node/kv.ts';
import { formatList } from '../../support/format-list.ts';
import type { Attempt } from '../cluster/process-cluster.ts';
import type { RetriedOperation } from '../cluster/retrying-client.ts';
import { groupBy } from '../../support/group-by.ts';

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
  if (result.type === 'read_ok') return `${key} = ${JSON.stringify(result.value)}`;
  if (operation.type === 'read') return `${key} has no value`;
  if (operation.type === 'write') return `Stored ${key} = ${JSON.stringify(operation.value)}`;
  if (result.type !== 'error') return `Stored ${key} = ${JSON.stringify(operation.to)}`;
  return result.code === errorCodes['key-does-not-exist'].code
    ? `Not stored: ${key} has no value`
    : `Not stored: ${key} is not ${JSON.stringify(operation.from)}`;
}

/** Omits the quotes of a key that can be typed without them. */
export function formatKey(json: string): string {
  return json.replace(/^"([^\s"'\\]+)"$/, '$1');
}

/** Groups the servers by their last attempt, or by the one that left the outcome in doubt. */
function describeAttempts(attempts: readonly Attempt[]): readonly string[] {
  const byServer = new Map<string, Attempt>();
  for (const attempt of attempts)
    if (byServer.get(attempt.node)?.outcome.type !== 'info') byServer.set(attempt.node, attempt);
  return [...groupBy(byServer.values(), (attempt) => [describeAttempt(attempt)])].map(([text, group]) => {
    const servers = formatList(group.map(({ node }) => node).sort());
    return `${servers} ${group.length > 1 ? text.replace(/^is/, 'are') : text}`;
  });
}

function describeAttempt({ delivery, outcome, errorCode }: Attempt): string {
  if (delivery === 'not-sent') return 'is down';
  if (delivery === 'unanswered') return "didn't reply";
  if (outcome.type === 'ok') return 'answered';
  return errorCode === errorCodes['temporarily-unavailable'].code ? 'refused' : `sent ${outcome.why}`;
}
