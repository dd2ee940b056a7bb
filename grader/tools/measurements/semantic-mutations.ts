import { ts } from 'ts-morph';
import { isAssignment } from '../../grading/diagnosis/syntax/value-sources.ts';
import type { Splice } from '../../teaching/authoring/splice.ts';
import { mutationAt, abbreviateCode, type Mutation } from './mutations.ts';

interface Change {
  /** The node at which the mutation is reported. */
  readonly at: ts.Node;
  readonly edits: readonly Splice[];
  readonly description: string;
}

/**
 * Generates the typical bugs that Stryker doesn't cover: swapped statements, a stale value read before an `await` or a
 * loop, a missing or extra `await`, and numbers sorted or compared as strings.
 */
export function semanticMutations(program: string): readonly Mutation[] {
  const file = ts.createSourceFile('program.ts', program, ts.ScriptTarget.Latest, true);
  const changes: Change[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isTypeNode(node) || ts.isInterfaceDeclaration(node)) return;
    if (ts.isBlock(node)) changes.push(...swaps(node), ...staleReads(node), ...extraAwaits(node));
    changes.push(...forgottenAwait(node), ...sortedAsText(node), ...comparedAsText(node));
    ts.forEachChild(node, visit);
  };
  visit(file);
  const mutations = changes.map(({ at, edits, description }) =>
    mutationAt(file, at.getStart(), abbreviateCode(description), edits),
  );
  return [...new Map(mutations.map((mutation) => [mutation.code, mutation])).values()];
}

function replaceNode(node: ts.Node, text: string): Splice {
  return { start: node.getStart(), end: node.end, text };
}

// Swapped statements.

function swaps({ statements }: ts.Block): readonly Change[] {
  return statements.slice(1).flatMap((second, i): Change[] => {
    const first = statements[i] as ts.Statement;
    if (
      [first, second].some((candidate) => isExitOrFunction(candidate) || isPureDeclaration(candidate)) ||
      ![first, second].some(awaitsOrHasEffect) ||
      uses(second, declaredNames(first))
    )
      return [];
    return [
      {
        at: first,
        edits: [replaceNode(first, second.getText()), replaceNode(second, first.getText())],
        description: `before it: ${second.getText()}`,
      },
    ];
  });
}

function isExitOrFunction(statement: ts.Statement): boolean {
  return (
    ts.isReturnStatement(statement) ||
    ts.isThrowStatement(statement) ||
    ts.isFunctionDeclaration(statement) ||
    ts.isBreakOrContinueStatement(statement)
  );
}

/** Whether a declaration only names values such as message fields, so that moving it changes nothing. */
function isPureDeclaration(statement: ts.Statement): boolean {
  return (
    ts.isVariableStatement(statement) &&
    !contains(
      statement,
      (candidate) =>
        ts.isCallExpression(candidate) ||
        ts.isAwaitExpression(candidate) ||
        ts.isPrefixUnaryExpression(candidate) ||
        (ts.isIdentifier(candidate) && candidate.text === 'state'),
    )
  );
}

/** Whether a node awaits or calls a method of `ctx`. Order matters most for such statements. */
function awaitsOrHasEffect(node: ts.Node): boolean {
  return contains(
    node,
    (candidate) =>
      ts.isAwaitExpression(candidate) ||
      (ts.isCallExpression(candidate) && /^ctx\.\w+$/.test(candidate.expression.getText())),
  );
}

function declaredNames(statement: ts.Statement): ReadonlySet<string> {
  const names = new Set<string>();
  const add = (name: ts.BindingName): void => {
    if (ts.isIdentifier(name)) names.add(name.text);
    else for (const element of name.elements) if (ts.isBindingElement(element)) add(element.name);
  };
  if (ts.isVariableStatement(statement)) for (const { name } of statement.declarationList.declarations) add(name);
  return names;
}

function uses(node: ts.Node, names: ReadonlySet<string>): boolean {
  return contains(node, (candidate) => ts.isIdentifier(candidate) && names.has(candidate.text));
}

// Stale reads.

function staleReads({ statements }: ts.Block): readonly Change[] {
  return statements.flatMap((statement, i): Change[] => {
    const isLoop = ts.isIterationStatement(statement, false);
    if (!isLoop && !awaitsAndContinues(statement)) return [];
    // The value goes stale between iterations of a loop, or otherwise during the `await`.
    const reads = (isLoop ? repeatedParts(statement) : statements.slice(i + 1)).flatMap(fieldsReadIn);
    const fields = [...new Set(reads.map((read) => read.getText()))];
    return fields.map((field, n) => {
      const name = `earlier${n}`;
      const fieldReads = reads.filter((read) => read.getText() === field);
      return {
        at: fieldReads[0] as ts.Node,
        edits: [
          { start: statement.getStart(), end: statement.getStart(), text: `const ${name} = ${field}; ` },
          ...fieldReads.map((read) => replaceNode(read, name)),
        ],
        description: `${field} as it was before ${isLoop ? 'the loop' : 'the wait'}`,
      };
    });
  });
}

/** Ignores an `await` in a branch that exits, since the following statements don't run after it. */
function awaitsAndContinues(statement: ts.Statement): boolean {
  const isExit =
    ts.isIfStatement(statement) && !statement.elseStatement && isExitOrFunction(lastStatement(statement.thenStatement));
  return contains(isExit ? statement.expression : statement, ts.isAwaitExpression);
}

function lastStatement(statement: ts.Statement): ts.Statement {
  return (ts.isBlock(statement) && statement.statements.at(-1)) || statement;
}

/** Returns the parts of a loop evaluated on every iteration, which excludes the initializer and the iterable. */
function repeatedParts(loop: ts.IterationStatement): readonly ts.Node[] {
  if (ts.isForStatement(loop))
    return [loop.condition, loop.incrementor, loop.statement].filter((part) => part !== undefined);
  return ts.isForOfStatement(loop) || ts.isForInStatement(loop) ? [loop.statement] : [loop];
}

/** Finds accesses such as `state.currentTerm`, except those that are assigned to. */
function fieldsReadIn(node: ts.Node): readonly ts.Expression[] {
  const found: ts.Expression[] = [];
  const visit = (candidate: ts.Node): void => {
    if (ts.isPropertyAccessExpression(candidate) && candidate.expression.getText() === 'state') {
      if (!isWritten(candidate)) found.push(candidate);
      return;
    }
    ts.forEachChild(candidate, visit);
  };
  visit(node);
  return found;
}

function isWritten(field: ts.Node): boolean {
  const { parent } = field;
  if (ts.isPropertyAccessExpression(parent) || ts.isElementAccessExpression(parent))
    return parent.expression === field && isWritten(parent);
  if (isAssignment(parent)) return parent.left === field;
  return (
    ts.isDeleteExpression(parent) ||
    ts.isPostfixUnaryExpression(parent) ||
    (ts.isPrefixUnaryExpression(parent) &&
      parent.operator !== ts.SyntaxKind.ExclamationToken &&
      parent.operator !== ts.SyntaxKind.MinusToken)
  );
}

// Extra awaits.

/**
 * Inserts an `await` before a state change, so that earlier checks may be out of date. This is the only mutation about
 * waiting that applies to a synchronous handler.
 */
function extraAwaits(block: ts.Block): readonly Change[] {
  const handler = ts.findAncestor(block, ts.isFunctionLike);
  if (
    !handler ||
    !ts.isFunctionDeclaration(handler) ||
    !handler.parameters.some(({ name }) => name.getText() === 'ctx')
  )
    return [];
  const [exported, async] = [ts.SyntaxKind.ExportKeyword, ts.SyntaxKind.AsyncKeyword].map((kind) =>
    handler.modifiers?.find((candidate) => candidate.kind === kind),
  );
  // Skip helpers: their callers would not await them once they became async.
  if (!exported) return [];
  return block.statements.filter(changesState).map((statement) => ({
    at: statement,
    edits: [
      ...(async ? [] : [replaceNode(exported, 'export async')]),
      replaceNode(statement, `await ctx.persist(); ${statement.getText()}`),
    ],
    description: 'only after a write',
  }));
}

/** Whether a statement changes the state, directly or through a helper such as `stepDown(state, term)`. */
function changesState(statement: ts.Statement): boolean {
  if (!ts.isExpressionStatement(statement)) return false;
  if (ts.isCallExpression(statement.expression) && statement.expression.arguments[0]?.getText() === 'state')
    return true;
  return contains(
    statement,
    (candidate) =>
      ts.isPropertyAccessExpression(candidate) && candidate.expression.getText() === 'state' && isWritten(candidate),
  );
}

// Mutations of a single expression.

function forgottenAwait(node: ts.Node): readonly Change[] {
  if (!ts.isAwaitExpression(node)) return [];
  return [
    {
      at: node,
      edits: [replaceNode(node, `(${node.expression.getText()})`)],
      description: `${node.getText()} → ${node.expression.getText()}`,
    },
  ];
}

function sortedAsText(node: ts.Node): readonly Change[] {
  if (
    !ts.isCallExpression(node) ||
    !ts.isPropertyAccessExpression(node.expression) ||
    !/^(sort|toSorted)$/.test(node.expression.name.text)
  )
    return [];
  const [comparator] = node.arguments;
  return comparator
    ? [{ at: node, edits: [replaceNode(comparator, '')], description: `${node.getText()} → without its comparator` }]
    : [];
}

const relationalOperators = [
  ts.SyntaxKind.LessThanToken,
  ts.SyntaxKind.LessThanEqualsToken,
  ts.SyntaxKind.GreaterThanToken,
  ts.SyntaxKind.GreaterThanEqualsToken,
];

function comparedAsText(node: ts.Node): readonly Change[] {
  // People are unlikely to compare strings by accident when one side is a numeric literal.
  if (
    !ts.isBinaryExpression(node) ||
    !relationalOperators.includes(node.operatorToken.kind) ||
    [node.left, node.right].some(ts.isNumericLiteral)
  )
    return [];
  return [
    {
      at: node,
      edits: [
        replaceNode(node.left, `String(${node.left.getText()})`),
        replaceNode(node.right, `String(${node.right.getText()})`),
      ],
      description: `${node.getText()} → compared as text`,
    },
  ];
}

function contains(node: ts.Node, predicate: (node: ts.Node) => boolean): boolean {
  if (predicate(node)) return true;
  // Skip nested functions, which may run at a different time.
  if (ts.isFunctionLike(node)) return false;
  return ts.forEachChild(node, (child) => contains(child, predicate) || undefined) ?? false;
}
