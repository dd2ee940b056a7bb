/** The object and the key under which a built-in is defined. */
export interface BuiltInSlot {
  readonly owner: object;
  readonly key: string;
}

/** Resolves a path such as `Set.prototype.union`. Returns undefined if the owner itself is missing. */
export function slotOf(path: string, scope: object): BuiltInSlot | undefined {
  const [key = '', ...rest] = path.split('.');
  if (rest.length === 0) return { owner: scope, key };
  const next = Reflect.get(scope, key) as object | undefined;
  return next && slotOf(rest.join('.'), next);
}

export function hasBuiltIn(path: string): boolean {
  const slot = slotOf(path, globalThis);
  return slot !== undefined && slot.key in slot.owner;
}

/** Returns the paths of an object's members, whose `names` are separated by spaces. */
export function membersOf(owner: string, names: string): readonly string[] {
  return names.split(' ').map((name) => `${owner}.${name}`);
}
