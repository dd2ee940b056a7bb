/** `task-03` for `task-03-commitment`: the name that people type. */
export function shortId(id: string): string {
  return /^task-\d+/.exec(id)?.[0] ?? id;
}

/**
 * Whether `folder` is named like a copy of the task's folder, such as `task-03-commitment copy` or `Copy of
 * task-03-commitment`.
 */
export function isCopyOf(id: string, folder: string): boolean {
  return folder !== id && /task-\d+/.exec(folder)?.[0] === shortId(id);
}

/** `commitment` for `task-03-commitment`. */
export function slugOf(id: string): string {
  return id.replace(/^task-\d+-/, '');
}
