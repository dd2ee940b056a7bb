/** Returns `base`, numbered if necessary, as a variable name that the compiled code doesn't use. */
export function freshName(base: `$${string}`, code: string): string {
  const taken = new Set(code.match(new RegExp(`\\${base}\\d*`, 'g')));
  let name: string = base;
  for (let i = 2; taken.has(name); i++) name = `${base}${i}`;
  return name;
}
