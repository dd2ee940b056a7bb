import { html } from '../../viewer/elements.ts';

const OPENING = 'Your code must';

/** Repeats what the lesson requires in the step that `stepLink` leads to. Hides the box if there is nothing to repeat. */
export function showRequirement(stepLink = ''): void {
  const box = document.getElementById('requirement');
  if (!box) return;
  const heading = document.getElementById(decodeURIComponent(stepLink.slice(1)));
  const copies = (heading ? requirementAfter(heading) : []).map((block) => block.cloneNode(true));
  box.hidden = copies.length === 0;
  box.replaceChildren(
    html('summary', {}, heading?.textContent ?? ''),
    html('div', { 'class': 'prose', 'tabindex': 0, 'role': 'group', 'aria-label': 'What this step requires' }, copies),
  );
  box.scrollTop = 0;
}

/** The requirement ends at the next fold, because folds hold the answers. */
function requirementAfter(heading: Element): readonly Element[] {
  const blocks: Element[] = [];
  for (let next = heading.nextElementSibling; next && !next.matches('h2, h3'); next = next.nextElementSibling) {
    if (blocks.length === 0 && !next.textContent.startsWith(OPENING)) continue;
    if (next.matches('details') || next.querySelector('details')) break;
    blocks.push(next);
  }
  return blocks;
}
