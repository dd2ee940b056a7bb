import type { Effect } from '../../cluster/hosted-node.ts';
import { clip } from '../../protocol/value-text.ts';
import { describeEffects, type StateChange } from './describe-actions.ts';
import { describeStatement } from './describe-statement.ts';
import { findPitfall } from './find-pitfall.ts';
import { NOTE_LENGTH_MAX, type Execution } from './recording.ts';
import type { Copy } from './safe-copy.ts';
import type { Statement } from './statements.ts';

const ACTIONS_MAX = 4;

/** What has been observed of one execution of a statement. */
export interface RunningStatement {
  readonly index: number;
  readonly position: Pick<Execution, 'statement' | 'turn' | 'call' | 'root' | 'caller' | 'depth' | 'nth'>;
  readonly slots: Map<number, Copy>;
  readonly changes: StateChange[];
  readonly effects: Effect[];
  /** What other code changed while it waited. */
  readonly changesMeanwhile: StateChange[];
  result?: Copy;
  /** The collection whose method it calls, and a copy from after that call. */
  liveReceiver?: unknown;
  receiver?: Copy;
  isWaiting?: boolean;
  hasWaited?: true;
  callsHelper?: true;
}

export function describeExecution(running: RunningStatement, statement: Statement, times: number): Execution {
  const { position, changes, effects, changesMeanwhile, result, isWaiting, hasWaited, callsHelper } = running;
  const actions = [...firstFew(changes.map(({ text }) => text)), ...firstFew(describeEffects(effects))];
  const meanwhile = firstFew(changesMeanwhile.map(({ text }) => text)).join(', ');
  const error = hasWaited ? 'the wait ends with an error' : 'stops with an error';
  // If a helper waits or throws, the note goes on the helper's line.
  const ending = result || callsHelper ? undefined : isWaiting ? 'never gets past this wait' : error;
  const isUnawaited = hasWaited === true && statement.isInForEach === true;
  const values = describeStatement(statement, running, actions.length > 0);
  const returns = statement.kind === 'return' && result ? values.slice(-1) : [];
  const notes = [
    ...values.slice(0, values.length - returns.length),
    ...actions,
    ...(meanwhile === '' ? [] : [`while it waits: ${meanwhile}`]),
    ...(isUnawaited ? ['forEach goes on without waiting for this'] : []),
    ...returns,
    ...(ending === undefined ? [] : [ending]),
  ];
  const bounded = (text: string): string => clip(text, NOTE_LENGTH_MAX);
  const remark = findPitfall(statement, running);
  const hasThrown = ending !== undefined && !hasWaited;
  return {
    times,
    notes: notes.map(bounded),
    remark: remark && bounded(remark),
    changed: [...new Set(changes.slice(0, 4 * ACTIONS_MAX).flatMap(({ names }) => names))].map(bounded),
    outcome: hasThrown
      ? 'throws'
      : ending !== undefined || isUnawaited || meanwhile !== ''
        ? 'waits'
        : actions.length > 0
          ? 'acts'
          : 'none',
    ...position,
  };
}

function firstFew(texts: readonly string[]): readonly string[] {
  return texts.length > ACTIONS_MAX ? [...texts.slice(0, ACTIONS_MAX - 1), 'and more'] : texts;
}
