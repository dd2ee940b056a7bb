export function describeMissing(root: string, paths: readonly string[]): string;
