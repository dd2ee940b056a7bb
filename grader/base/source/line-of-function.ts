import { maskComments, STRING } from './mask-comments.ts';

/**
 * Returns the 1-based line on which a TypeScript file defines an exported function, or a method of an exported object,
 * such as `log.termAt`. Reads the text without a parser, so it also works on a file that doesn't compile.
 * With `followsAliases`, a shorthand property or `export { a as b }` leads to the function that it names.
 */
export function lineOfFunction(source: string, name: string, { followsAliases = true } = {}): number | undefined {
  // A string of one word may be a method's name.
  const code = maskComments(source).replace(STRING, (text) =>
    /^.[\w$]+.$/.test(text) ? ` ${text.slice(1, -1)} ` : ' '.repeat(text.length),
  );
  const [exported = '', method] = name.split('.');
  const declaration = findDeclaration(code, followsAliases ? localNameOf(code, exported) : exported);
  const offset =
    method === undefined || declaration === undefined
      ? declaration
      : findMethod(code, declaration, method, followsAliases);
  return offset === undefined ? undefined : source.slice(0, offset).split(/\r\n|[\r\n\u2028\u2029]/).length;
}

/** Resolves `export { local as exported }`. */
function localNameOf(code: string, exported: string): string {
  const alias = new RegExp(String.raw`\bexport\s*\{(?:[^{}]*[\s,])?([\w$]+)\s+as\s+${patternOf(exported)}`);
  return alias.exec(code)?.[1] ?? exported;
}

/** Returns the offset of a top-level declaration. */
function findDeclaration(code: string, name: string): number | undefined {
  const declaration = String.raw`(?:async\s+)?(?:function\s*\*\s*|(?:function|const|let|var)\s+)${patternOf(name)}`;
  const afterComma = String.raw`${patternOf(name)}(?<=,\s*${patternOf(name)})\s*[=:]`;
  // `export` marks the top level even if the brackets before it are unbalanced.
  const exported = new RegExp(String.raw`\bexport\s+${declaration}`).exec(code);
  return (exported ?? new RegExp(String.raw`\b${declaration}|${afterComma}`).exec(maskNested(code)))?.index;
}

/** Returns the offset of a method in the object literal of the declaration at `start`. */
function findMethod(code: string, start: number, name: string, followsAliases: boolean): number | undefined {
  const valueStart = start + maskNested(code.slice(start)).indexOf('=') + 1;
  // The literal may be in parentheses, or in a call such as `Object.freeze`.
  const opening = /^(?:\s*[\w$.]*\()*\s*\{/.exec(code.slice(valueStart));
  if (!opening) return undefined;
  const bodyStart = valueStart + opening[0].length;
  const members = maskNested(code.slice(bodyStart));
  const member = new RegExp(String.raw`((?:^|,)\s*)(?:async\s+)?${patternOf(name)}\s*([(<:]|,|$)`).exec(members);
  if (!member) return undefined;
  const [, separator = '', next = ''] = member;
  const isShorthand = next === ',' || next === '';
  return isShorthand && followsAliases ? findDeclaration(code, name) : bodyStart + member.index + separator.length;
}

/** Overwrites everything inside brackets with spaces, and ends the text at a bracket that closes none. */
function maskNested(code: string): string {
  let masked = '';
  let depth = 0;
  for (const character of code) {
    if (')]}'.includes(character) && --depth < 0) break;
    masked += depth === 0 ? character : ' '.repeat(character.length);
    if ('([{'.includes(character)) depth++;
  }
  return masked;
}

function patternOf(identifier: string): string {
  return String.raw`${RegExp.escape(identifier)}(?![\w$])`;
}
