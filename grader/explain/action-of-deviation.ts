import { isRecord } from '../harness/kernel/plain.ts';
import { actionOf, type Action } from '../harness/trace/action-of.ts';
import type { EmittedEffect } from '../harness/trace/events.ts';
import type { Deviation } from './findings.ts';

const EFFECT_KINDS: readonly unknown[] = ['send', 'reply', 'answer', 'apply', 'decide', 'persist', 'timer'];

/** Identifies a deviation's extra or missing effect. Returns undefined if the deviation has stored none. */
export function actionOfDeviation({ value }: Deviation): Action | undefined {
  if (!isRecord(value) || !EFFECT_KINDS.includes(value['kind'])) return undefined;
  return value['kind'] === 'timer' ? { kind: 'timer', with: {} } : actionOf(value as unknown as EmittedEffect);
}
