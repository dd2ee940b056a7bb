import { nodeConsole } from '../../../../harness/cluster/console/node-console.ts';

const consoleMethods = Object.keys(nodeConsole).map((name) => `${name}(...data: any[]): void;`);

/** Declares the globals of Node.js that a solution may want, in place of `@types/node`. */
export const GLOBAL_DECLARATIONS = `
/** Prints never change a result. They are shown with the test's report. */
declare const console: { ${consoleMethods.join(' ')} };
/** Returns a deep copy of a value. */
declare function structuredClone<T>(value: T): T;
declare function queueMicrotask(callback: () => void): void;
/** The simulator has its own time. Use \`ctx.after\` or \`ctx.setTimer\` instead. */
declare function setTimeout(callback: (...args: any[]) => void, ms?: number, ...args: any[]): number;
/** The simulator has its own time. Use \`ctx.after\` or \`ctx.setTimer\` instead. */
declare function setInterval(callback: (...args: any[]) => void, ms?: number, ...args: any[]): number;
declare function clearTimeout(timer: number | undefined): void;
declare function clearInterval(timer: number | undefined): void;
declare class TextEncoder { encode(text?: string): Uint8Array }
declare class TextDecoder { constructor(encoding?: string); decode(bytes?: ArrayBuffer | ArrayBufferView): string }
`;
