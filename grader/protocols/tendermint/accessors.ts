import type { NodeId } from '../../harness/node/node.ts';
import type { Step, Timeout } from './messages.ts';

/** Selects the proposer round-robin, advancing by one validator per round and per height. */
export function proposerOf(height: number, round: number, validators: readonly NodeId[]): NodeId {
  return validators[(height - 1 + round) % validators.length] as NodeId;
}

/** Adds up the validators' voting power. An unknown id has none. */
export function powerOf(powers: Readonly<Record<NodeId, number>>, validators: Iterable<NodeId>): number {
  return [...validators].reduce((sum, id) => sum + (powers[id] ?? 0), 0);
}

/**
 * Whether `power` exceeds two thirds of the total voting power. Any two such sets share more than one third, and so a
 * correct validator. Buchman, Kwon & Milosevic 2018, §2.1.
 */
export function isQuorum(power: number, total: number): boolean {
  return 3 * power > 2 * total;
}

/** Abbreviates a value's id (its digest) for display. */
export function idText(id: string | null): string {
  return id === null ? 'nil' : id.slice(0, 6);
}

export function formatRound({ height, round }: { readonly height: number; readonly round: number }): string {
  return `round ${round} of height ${height}`;
}

/** Returns the timer name by which tests refer to a timeout, such as `prevote 1/0`. */
export function timerNameOf({ step, height, round }: Timeout): string {
  return `${step} ${height}/${round}`;
}

export function parseTimerName(timer: string): Timeout | undefined {
  const [, step, height, round] = /^(propose|prevote|precommit) (\d+)\/(\d+)$/.exec(timer) ?? [];
  return step === undefined ? undefined : { step: step as Step, height: Number(height), round: Number(round) };
}
