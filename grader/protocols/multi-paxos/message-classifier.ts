import { isRecord } from '../../harness/kernel/plain.ts';
import type { Sent } from '../comparison/lab.ts';
import type { Carried, ReplicatedLog } from '../comparison/replicated-log.ts';
import type { Plain } from '../../harness/node/plain.ts';

type Fields = Readonly<Record<string, unknown>>;

/** A slot's value as carried in a message, with its ballot if it has one. */
interface SlotValue {
  readonly slot: number;
  readonly n?: Plain;
  readonly v: Plain;
}

const fieldsOf = (message: unknown): Fields => (isRecord(message) ? message : {});

const slotValuesIn = (message: Fields, field: string): readonly SlotValue[] =>
  Array.isArray(message[field]) ? (message[field] as readonly SlotValue[]) : [];

const toCarriedEntry = ({ slot, n = null, v }: SlotValue): Carried => ({ at: slot, stamp: n, command: v });

/**
 * Classifies Multi-Paxos messages for the protocol comparison task. A `decide` without a slot only announces how far
 * the log is chosen, so it counts as a heartbeat and carries no entries.
 */
export const multiPaxosClassifier: ReplicatedLog = {
  kindOf: ({ message, request }: Sent) => {
    const { type, slot } = fieldsOf(request ?? message);
    if (type === 'prepare') return 'election';
    return type === 'heartbeat' || (type === 'decide' && slot === undefined) ? 'heartbeat' : 'replication';
  },
  entriesIn: ({ message, request }: Sent) => {
    const fields = fieldsOf(message);
    if (request) return [...slotValuesIn(fields, 'accepted'), ...slotValuesIn(fields, 'values')].map(toCarriedEntry);
    return (fields['type'] === 'accept' || fields['type'] === 'decide') && fields['slot'] !== undefined
      ? [toCarriedEntry(fields as unknown as SlotValue)]
      : [];
  },
  // An election attempt is identified by the ballot of its prepare request.
  attemptIn: ({ message, request }: Sent) => {
    const { type, n } = fieldsOf(message);
    return !request && type === 'prepare' ? (n as Plain) : undefined;
  },
};
