/** An object in the ring. Nodes and arrows are indexes into the diagram. */
export type Selection =
  | { readonly kind: 'node'; readonly node: number }
  | { readonly kind: 'link'; readonly nodes: readonly [number, number] }
  | { readonly kind: 'message'; readonly arrow: number };

/** What can be done to the selected object. */
export interface SelectionMenu {
  readonly commands: readonly { readonly label: string; readonly isRare: boolean; readonly run: () => void }[];
  /** Every field in a node's memory, or a message in full. */
  readonly details: readonly string[];
}
