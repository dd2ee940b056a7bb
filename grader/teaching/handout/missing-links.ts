import { formatList } from '../../base/text/grammar.ts';

/** Whether the edition lacks a link's target, as the page writes it. */
export type MissingTest = (target: string) => boolean;

const LINK = /(?<!!)\[([^[\]]*)\]\(([^()\s]+)\)/g;
const LINK_LIST = new RegExp(String.raw`${LINK.source}(?:(?:,?\s+and|,)\s+${LINK.source})+`, 'g');
/** Parentheses with nothing but links, as in `The leader applies the entry ([task 4](…))`. */
const CITATION = new RegExp(String.raw`\s+\((?:${LINK_LIST.source}|${LINK.source})\)`, 'g');
/** Other links have a term as their text, which is true without the link. */
const NAMES_TASK = /\btasks?\b|\belective\b|^\d+$/i;

export function targetsIn(text: string): readonly string[] {
  return Array.from(text.matchAll(LINK), ([, , target = '']) => target);
}

/** Whether the text has links, and all of them are missing. */
export function leadsNowhere(text: string, isMissing: MissingTest): boolean {
  const targets = targetsIn(text);
  return targets.length > 0 && targets.every(isMissing);
}

/** Shortens each list of links, such as `[a](…), [b](…) and [c](…)`, to those that exist, if any does. */
export function withShorterLists(text: string, isMissing: MissingTest): string {
  const withPlural = new RegExp(String.raw`(\btasks\s+)?(${LINK_LIST.source})`, 'g');
  return text.replace(withPlural, (whole, plural: string | undefined, list: string) => {
    const links = list.match(LINK) ?? [];
    const kept = links.filter((link) => !leadsNowhere(link, isMissing));
    if (kept.length === 0 || kept.length === links.length) return whole;
    const noun = kept.length === 1 ? plural?.replace('tasks', 'task') : plural;
    return (noun ?? '') + (/\),?\s+and\s/.test(list) ? formatList(kept) : kept.join(', '));
  });
}

/** Removes the citations of missing tasks. Any other missing link becomes text, which says so if it names a task. */
export function withoutMissingLinks(markdown: string, isMissing: MissingTest): string {
  return markdown
    .replace(CITATION, (citation) => (leadsNowhere(citation, isMissing) ? '' : withShorterLists(citation, isMissing)))
    .replace(LINK, (link, text: string, target: string) => {
      if (!isMissing(target)) return link;
      return NAMES_TASK.test(text) ? `${text} (not in this edition)` : text;
    });
}
