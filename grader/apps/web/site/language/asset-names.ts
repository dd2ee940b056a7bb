export const LANGUAGE_WORKER = 'language-worker.js';
export const TYPES_ASSET = 'types.json';

export function mistakesAsset(taskId: string): string {
  return `mistakes-${taskId}.js`;
}
