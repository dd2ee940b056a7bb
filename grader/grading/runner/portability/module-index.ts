import type { AnyNode, Program } from 'acorn';
import { ancestor } from 'acorn-walk';

/** A node, followed by the nodes that enclose it from the inside out. */
export type NodePath = readonly [AnyNode, ...AnyNode[]];

/** Answers questions about the names in a module that esbuild bundled. */
export class ModuleIndex {
  /** The nodes that can depend on the environment: names, members, imports, literals and waits. */
  readonly references: NodePath[] = [];
  /** esbuild renames a variable that has the name of a global in use, so one set serves all scopes. */
  readonly #variables = new Set<string>();
  readonly #reassigned = new Set<string>();

  constructor(program: Program) {
    const addReference = (_node: AnyNode, _: unknown, ancestors: readonly AnyNode[]): void =>
      void this.references.push(ancestors.toReversed() as unknown as NodePath);
    ancestor(program, {
      Identifier: addReference,
      ImportExpression: addReference,
      MemberExpression: addReference,
      MetaProperty: addReference,
      ObjectPattern: addReference,
      Literal: addReference,
      AwaitExpression: addReference,
      ForOfStatement: addReference,
      Pattern: (node) => node.type === 'Identifier' && this.#variables.add(node.name),
      ImportDeclaration: ({ specifiers }) => specifiers.forEach(({ local }) => this.#variables.add(local.name)),
      AssignmentExpression: ({ left }) => left.type === 'Identifier' && this.#reassigned.add(left.name),
    });
  }

  /** Returns the path from the global object to an expression's value, such as `['Array', 'prototype']`. */
  globalPathOf(expression: AnyNode, scopes: readonly AnyNode[]): readonly string[] | undefined {
    const node = this.#resolve(expression, scopes);
    if (node.type === 'Identifier') {
      if (this.#variables.has(node.name)) return undefined;
      return node.name === 'globalThis' ? [] : [node.name];
    }
    if (node.type !== 'MemberExpression') return undefined;
    const owner = this.globalPathOf(node.object, scopes);
    const key = keyOf(node);
    return owner && key !== undefined ? [...owner, key] : undefined;
  }

  /** Replaces a variable that is never reassigned with its initializer. */
  #resolve(node: AnyNode, scopes: readonly AnyNode[]): AnyNode {
    if (node.type === 'ChainExpression') return node.expression;
    if (node.type !== 'Identifier' || this.#reassigned.has(node.name)) return node;
    // esbuild also renames a variable that shadows another, so any declaration in scope is the right one.
    for (const scope of scopes) {
      if (scope.type !== 'Program' && scope.type !== 'BlockStatement') continue;
      for (const statement of scope.body) {
        if (statement.type !== 'VariableDeclaration') continue;
        const { init } =
          statement.declarations.find(({ id }) => id.type === 'Identifier' && id.name === node.name) ?? {};
        // Following only earlier code rules out cycles.
        if (init && init.end <= node.start) return this.#resolve(init, scopes);
      }
    }
    return node;
  }
}

/** Returns the name of an accessed or defined property, unless it is computed at run time. */
export function keyOf(node: AnyNode): string | undefined {
  const key = node.type === 'MemberExpression' ? node.property : 'key' in node ? node.key : undefined;
  if (key?.type === 'Literal') return String(key.value);
  return key?.type === 'Identifier' && 'computed' in node && !node.computed ? key.name : undefined;
}
