/** Returns a function that gives a page's headings, in order, the ids that GitHub would. */
export function createHeadingAnchors(): (heading: string) => string {
  const counts = new Map<string, number>();
  return (heading) => {
    const slug = heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
    const count = counts.get(slug) ?? 0;
    counts.set(slug, count + 1);
    return count === 0 ? slug : `${slug}-${count}`;
  };
}

/** Returns an id such as `context-persist` for a table row that describes a member of `ctx`, and otherwise undefined. */
export function memberAnchor(sectionAnchor: string, firstCell: string): string | undefined {
  const member = /^ctx\.([\w.]+)/.exec(firstCell)?.[1];
  return member && `${sectionAnchor}-${member}`;
}
