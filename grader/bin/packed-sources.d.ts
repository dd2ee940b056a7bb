import type { Plugin } from 'esbuild';

export const PACKED_SOURCES: readonly string[];
export function withPackedCode(declarations: string, code: string): string;
export const packedSources: Plugin;
