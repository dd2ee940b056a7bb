import { adviceFor } from '../../../diagnosis/advice.ts';
import { HINT_LEVELS } from '../../../progress/hint-level.ts';
import { hintsFor, hintTitle, type HintSequence } from '../../../report/views/hint-sequence.ts';
import type { TaskResult } from '../../../results/model.ts';
import { escapeText } from '../../../support/escape.ts';
import { html } from '../../viewer/elements.ts';
import { mistakesOf } from '../language/client.ts';
import type { Workspace } from '../storage/workspace.ts';
import { retryNotice } from './retry-notice.ts';
import { sitePointers } from './site-pointers.ts';
import { messageOf } from '../../../support/message-of.ts';

/** Shows the hints that the learner has already taken for this failure, or else the first one. */
export async function showHints(parent: HTMLElement, result: TaskResult, workspace: Workspace): Promise<void> {
  try {
    const sequence = await loadHints(result);
    if (!sequence) return;
    const advance = (): number => workspace.advanceHintLevel(result.task, sequence.id);
    showUpTo(workspace.hintLevel(result.task, sequence.id) || advance(), parent, sequence, advance);
  } catch (error) {
    parent.replaceChildren(retryNotice(messageOf(error), () => void showHints(parent, result, workspace)));
    parent.hidden = false;
  }
}

async function loadHints(result: TaskResult): Promise<HintSequence | undefined> {
  const advice = adviceFor(result);
  if (advice.kind !== 'mistake' && advice.kind !== 'counterexample') return undefined;
  const hints = await hintsFor(result, advice, () => mistakesOf(result.task), sitePointers);
  // A stored result can name a mistake that this deployment no longer has.
  return hints ?? loadHints({ ...result, diagnoses: [] });
}

function showUpTo(level: number, parent: HTMLElement, sequence: HintSequence, advance: () => number): void {
  const { hints, afterLastHint, lastTitle } = sequence;
  const endTitle = lastTitle === 'the fix' ? 'the fix in short' : 'other possible mistakes';
  const all = [
    ...hints.map((text, i) => hintElement(`Hint ${i + 1} of ${HINT_LEVELS}: ${hintTitle(sequence, i + 1)}`, [text])),
    ...(afterLastHint.length > 0 ? [hintElement(`After the hints: ${endTitle}`, afterLastHint)] : []),
  ];
  const shown = all.slice(0, level);
  const label = level < HINT_LEVELS ? `Next hint: ${hintTitle(sequence, level + 1)}` : `Show ${endTitle}`;
  const next = html('button', { type: 'button' }, label);
  next.addEventListener('click', () => showUpTo(advance(), parent, sequence, advance));
  parent.replaceChildren(...shown, ...(shown.length < all.length ? [next] : []));
  parent.hidden = false;
  shown.at(-1)?.focus({ preventScroll: true });
  parent.lastElementChild?.scrollIntoView({ block: 'nearest' });
}

function hintElement(title: string, paragraphs: readonly string[]): HTMLElement {
  return html('div', { tabindex: -1 }, [
    html('h3', {}, title),
    ...paragraphs.map((text) => html('p', { class: 'text' }, escapeText(text.trim()))),
  ]);
}
