/** One thing that a step changed in its node's state. The text doesn't name the node. */
export interface StateChange {
  /** A sentence continues with an `action`, and puts the others in parentheses. A `remark` is not about the node. */
  readonly kind: 'action' | 'field' | 'remark';
  readonly text: string;
}

/** `phrase` follows the node's name, as `leads term 2` does. */
export function action(phrase: string): StateChange {
  return { kind: 'action', text: phrase };
}

export function fieldChange(field: string, before: string | number, after: string | number): StateChange {
  return { kind: 'field', text: `${field} ${before} → ${after}` };
}

export function formatChange(node: string, { kind, text }: StateChange): string {
  return kind === 'remark' ? text : `${node} ${text}`;
}
