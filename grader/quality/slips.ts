import { ts } from 'ts-morph';
import { changeAt, inShort, type Change } from './changes.ts';

/** Some text of the program, from one place to another, and what is put there. */
interface Edit {
  readonly from: number;
  readonly to: number;
  readonly by: string;
}

interface Slip {
  /** Where it shows. */
  readonly at: ts.Node;
  readonly edits: readonly Edit[];
  readonly says: string;
}

/**
 * Slips that people make and mutation testing doesn't know: two lines in the wrong order, a value that is read before a wait or a
 * loop and used after it, an `await` forgotten or one too many, numbers sorted or compared as text.
 */
export function slipsOf(program: string): readonly Change[] {
  const file = ts.createSourceFile('program.ts', program, ts.ScriptTarget.Latest, true);
  const slips: Slip[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isTypeNode(node) || ts.isInterfaceDeclaration(node)) return;
    if (ts.isBlock(node)) slips.push(...swaps(node), ...staleReads(node), ...extraWaits(node));
    slips.push(...forgottenAwait(node), ...sortedAsText(node), ...comparedAsText(node));
    ts.forEachChild(node, visit);
  };
  visit(file);
  const changes = slips.map(({ at, edits, says }) =>
    changeAt(file, at.getStart(), inShort(says), edited(program, edits)),
  );
  return [...new Map(changes.map((change) => [change.code, change])).values()];
}

function edited(program: string, edits: readonly Edit[]): string {
  const sorted = [...edits].sort((a, b) => b.from - a.from);
  return sorted.reduce((code, { from, to, by }) => code.slice(0, from) + by + code.slice(to), program);
}

function replaced(node: ts.Node, by: string): Edit {
  return { from: node.getStart(), to: node.end, by };
}

// Two lines in the wrong order.

function swaps({ statements }: ts.Block): readonly Slip[] {
  return statements.slice(1).flatMap((second, i): Slip[] => {
    const first = statements[i] as ts.Statement;
    if (
      [first, second].some((one) => endsOrDeclares(one) || isMereName(one)) ||
      ![first, second].some(waitsOrActs) ||
      uses(second, namesIn(first))
    )
      return [];
    return [
      {
        at: first,
        edits: [replaced(first, second.getText()), replaced(second, first.getText())],
        says: `before it: ${second.getText()}`,
      },
    ];
  });
}

function endsOrDeclares(statement: ts.Statement): boolean {
  return (
    ts.isReturnStatement(statement) ||
    ts.isThrowStatement(statement) ||
    ts.isFunctionDeclaration(statement) ||
    ts.isBreakOrContinueStatement(statement)
  );
}

/** What only names values of a message is true sooner and later. */
function isMereName(statement: ts.Statement): boolean {
  return (
    ts.isVariableStatement(statement) &&
    !contains(
      statement,
      (one) =>
        ts.isCallExpression(one) ||
        ts.isAwaitExpression(one) ||
        ts.isPrefixUnaryExpression(one) ||
        (ts.isIdentifier(one) && one.text === 'state'),
    )
  );
}

/** Where order matters most: something waits, or does something to the world through `ctx`. */
function waitsOrActs(node: ts.Node): boolean {
  return contains(
    node,
    (one) => ts.isAwaitExpression(one) || (ts.isCallExpression(one) && /^ctx\.\w+$/.test(one.expression.getText())),
  );
}

/** What a statement declares for those after it. */
function namesIn(statement: ts.Statement): ReadonlySet<string> {
  const names = new Set<string>();
  const add = (name: ts.BindingName): void => {
    if (ts.isIdentifier(name)) names.add(name.text);
    else for (const element of name.elements) if (ts.isBindingElement(element)) add(element.name);
  };
  if (ts.isVariableStatement(statement)) for (const { name } of statement.declarationList.declarations) add(name);
  return names;
}

function uses(node: ts.Node, names: ReadonlySet<string>): boolean {
  return contains(node, (one) => ts.isIdentifier(one) && names.has(one.text));
}

// A value read too early.

function staleReads({ statements }: ts.Block): readonly Slip[] {
  return statements.flatMap((statement, i): Slip[] => {
    const isLoop = ts.isIterationStatement(statement, false);
    if (!isLoop && !waitsAndGoesOn(statement)) return [];
    // In a loop it goes stale from round to round, elsewhere by what happens during the wait.
    const reads = (isLoop ? eachRoundOf(statement) : statements.slice(i + 1)).flatMap(fieldsReadIn);
    const fields = [...new Set(reads.map((read) => read.getText()))];
    return fields.map((field, n) => {
      const name = `earlier${n}`;
      const mine = reads.filter((read) => read.getText() === field);
      return {
        at: mine[0] as ts.Node,
        edits: [
          { from: statement.getStart(), to: statement.getStart(), by: `const ${name} = ${field}; ` },
          ...mine.map((read) => replaced(read, name)),
        ],
        says: `${field} as it was before ${isLoop ? 'the loop' : 'the wait'}`,
      };
    });
  });
}

/** Where a branch waits and then ends the function, nothing after it comes after that wait. */
function waitsAndGoesOn(statement: ts.Statement): boolean {
  const isExit =
    ts.isIfStatement(statement) && !statement.elseStatement && endsOrDeclares(lastOf(statement.thenStatement));
  return contains(isExit ? statement.expression : statement, ts.isAwaitExpression);
}

function lastOf(statement: ts.Statement): ts.Statement {
  return (ts.isBlock(statement) && statement.statements.at(-1)) || statement;
}

/** Not where it begins, nor what `for (… of …)` goes through: that is read once. */
function eachRoundOf(loop: ts.IterationStatement): readonly ts.Node[] {
  if (ts.isForStatement(loop))
    return [loop.condition, loop.incrementor, loop.statement].filter((part) => part !== undefined);
  return ts.isForOfStatement(loop) || ts.isForInStatement(loop) ? [loop.statement] : [loop];
}

/** Such as `state.currentTerm`: plain values of the state; what is written there, or called, is none. */
function fieldsReadIn(node: ts.Node): readonly ts.Expression[] {
  const found: ts.Expression[] = [];
  const visit = (one: ts.Node): void => {
    if (ts.isPropertyAccessExpression(one) && one.expression.getText() === 'state') {
      if (!isWritten(one)) found.push(one);
      return;
    }
    ts.forEachChild(one, visit);
  };
  visit(node);
  return found;
}

function isWritten(field: ts.Node): boolean {
  const { parent } = field;
  if (ts.isPropertyAccessExpression(parent) || ts.isElementAccessExpression(parent))
    return parent.expression === field && isWritten(parent);
  if (ts.isBinaryExpression(parent))
    return (
      parent.left === field &&
      parent.operatorToken.kind >= ts.SyntaxKind.FirstAssignment &&
      parent.operatorToken.kind <= ts.SyntaxKind.LastAssignment
    );
  return (
    ts.isDeleteExpression(parent) ||
    ts.isPostfixUnaryExpression(parent) ||
    (ts.isPrefixUnaryExpression(parent) &&
      parent.operator !== ts.SyntaxKind.ExclamationToken &&
      parent.operator !== ts.SyntaxKind.MinusToken)
  );
}

// A wait too many.

/** Before a change of the state, so that what was checked may be over by then. A handler that never waits has no other slips about waiting. */
function extraWaits(block: ts.Block): readonly Slip[] {
  const handler = ts.findAncestor(block, ts.isFunctionLike);
  if (
    !handler ||
    !ts.isFunctionDeclaration(handler) ||
    !handler.parameters.some(({ name }) => name.getText() === 'ctx')
  )
    return [];
  const [exported, async] = [ts.SyntaxKind.ExportKeyword, ts.SyntaxKind.AsyncKeyword].map((kind) =>
    handler.modifiers?.find((one) => one.kind === kind),
  );
  // Nobody would wait for a helper that has become async.
  if (!exported) return [];
  return block.statements.filter(changesState).map((statement) => ({
    at: statement,
    edits: [
      ...(async ? [] : [replaced(exported, 'export async')]),
      replaced(statement, `await ctx.persist(); ${statement.getText()}`),
    ],
    says: 'only after a write',
  }));
}

/** By itself, or by a helper such as `stepDown(state, term)`. */
function changesState(statement: ts.Statement): boolean {
  if (!ts.isExpressionStatement(statement)) return false;
  if (ts.isCallExpression(statement.expression) && statement.expression.arguments[0]?.getText() === 'state')
    return true;
  return contains(
    statement,
    (one) => ts.isPropertyAccessExpression(one) && one.expression.getText() === 'state' && isWritten(one),
  );
}

// Smaller ones.

function forgottenAwait(node: ts.Node): readonly Slip[] {
  if (!ts.isAwaitExpression(node)) return [];
  return [
    {
      at: node,
      edits: [replaced(node, `(${node.expression.getText()})`)],
      says: `${node.getText()} → ${node.expression.getText()}`,
    },
  ];
}

function sortedAsText(node: ts.Node): readonly Slip[] {
  if (
    !ts.isCallExpression(node) ||
    !ts.isPropertyAccessExpression(node.expression) ||
    !/^(sort|toSorted)$/.test(node.expression.name.text)
  )
    return [];
  const [comparator] = node.arguments;
  return comparator
    ? [{ at: node, edits: [replaced(comparator, '')], says: `${node.getText()} → without its comparator` }]
    : [];
}

const orders = [
  ts.SyntaxKind.LessThanToken,
  ts.SyntaxKind.LessThanEqualsToken,
  ts.SyntaxKind.GreaterThanToken,
  ts.SyntaxKind.GreaterThanEqualsToken,
];

function comparedAsText(node: ts.Node): readonly Slip[] {
  // With a number that stands there, people don't take the other for a text.
  if (
    !ts.isBinaryExpression(node) ||
    !orders.includes(node.operatorToken.kind) ||
    [node.left, node.right].some(ts.isNumericLiteral)
  )
    return [];
  return [
    {
      at: node,
      edits: [
        replaced(node.left, `String(${node.left.getText()})`),
        replaced(node.right, `String(${node.right.getText()})`),
      ],
      says: `${node.getText()} → compared as text`,
    },
  ];
}

function contains(node: ts.Node, isMeant: (node: ts.Node) => boolean): boolean {
  if (isMeant(node)) return true;
  // What a function inside does is another matter of order.
  if (ts.isFunctionLike(node)) return false;
  return ts.forEachChild(node, (child) => contains(child, isMeant) || undefined) ?? false;
}
