/** A number, a variable of one letter or both, as in `3f`, with any brackets around it. */
const OPERAND = String.raw`[(⌊⌈]*(?:\d+(?:\.\d+)?[(⌊⌈]?[a-z]?|[a-z])[′²]?[)⌋⌉]*`;
const FORMULA = new RegExp(String.raw`(?<![\w'’])${OPERAND}(?: [-+−×·*/=≠<>≤≥] ${OPERAND})+(?!\w)`, 'gi');
const CODE_OPERATOR = / (?:[-+*/%]|[=!]==?|[<>]=?|=) /;
/** A longer formula may not fit a phone's line, or a table's cell. */
const LENGTH_MAX = 24;
/** Code of this length reads as one term even without an operator, as `put x` does. */
const TERM_LENGTH_MAX = 8;

/** Splits prose at its short formulas, such as `3f + 1`, which have the odd indices of the result. */
export function splitAtFormulas(text: string): readonly string[] {
  const parts: string[] = [];
  let end = 0;
  for (const { 0: formula, index } of text.matchAll(FORMULA)) {
    if (formula.length > LENGTH_MAX) continue;
    parts.push(text.slice(end, index), formula);
    end = index + formula.length;
  }
  return [...parts, text.slice(end)];
}

/** Whether a span of code is a short formula, such as `lastApplied + 1`. */
export function isShortExpression(code: string): boolean {
  return code.includes(' ') && code.length <= (CODE_OPERATOR.test(code) ? LENGTH_MAX : TERM_LENGTH_MAX);
}
