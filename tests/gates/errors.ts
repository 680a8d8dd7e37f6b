/** No error is swallowed: an empty catch, or a rejection answered with nothing, hides exactly what a lab has to show. */
import ts from './typescript.ts';
import type { Waiver } from './size.ts';
import { at, walk, type SourceFile } from './source.ts';

function isNothing(expression: ts.Expression): boolean {
  if (ts.isVoidExpression(expression) || expression.kind === ts.SyntaxKind.NullKeyword) return true;
  return ts.isIdentifier(expression) && (expression.text === 'undefined' || expression.text === 'noop');
}

function doesNothing(handler: ts.Expression | undefined): boolean {
  if (!handler) return false;
  if (ts.isIdentifier(handler)) return handler.text === 'noop';
  if (!ts.isArrowFunction(handler) && !ts.isFunctionExpression(handler)) return false;
  if (!ts.isBlock(handler.body)) return isNothing(handler.body);
  const [only, ...more] = handler.body.statements;
  if (!only) return true;
  return more.length === 0 && ts.isReturnStatement(only) && (!only.expression || isNothing(only.expression));
}

/** `Promise.allSettled([one])` hides a failure, unless its result is taken apart, as in `const [result] = await …`. */
function discardsOneResult(node: ts.Node): boolean {
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression) || node.expression.name.text !== 'allSettled')
    return false;
  const [list] = node.arguments;
  if (!list || !ts.isArrayLiteralExpression(list) || list.elements.length !== 1 || list.elements.some(ts.isSpreadElement)) return false;
  let isRead = false;
  walk(ts.findAncestor(node, ts.isStatement)!, (inner) => void (isRead ||= ts.isArrayBindingPattern(inner)));
  return !isRead;
}

/**
 * Empty catch clauses and rejection handlers that do nothing, as `path:line: what`. A waiver may excuse the rejections of a file
 * (where the same failure is sure to be heard elsewhere, and the waiver says where), never an empty catch.
 */
export function errorProblems(file: SourceFile, waivers: readonly Waiver[]): string[] {
  const problems: string[] = [];
  const excused = waivers.some(({ rejections, reason }) => rejections === file.path && reason.length >= 20);
  const mustGiveReason = /^(src|workers)\//.test(file.path) && file.path !== 'src/stdlib/errors.ts';
  walk(file.tree, (node) => {
    if (mustGiveReason && discardsOneResult(node)) problems.push(`${at(file, node)}: read the result, or use ignoreFailure with a reason`);
    if (ts.isCatchClause(node) && node.block.statements.length === 0) problems.push(`${at(file, node)}: an empty catch swallows the error`);
    if (excused || !ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return;
    const method = node.expression.name.text;
    const handler = method === 'catch' ? node.arguments[0] : method === 'then' ? node.arguments[1] : undefined;
    if (doesNothing(handler)) problems.push(`${at(file, node)}: this handler swallows the rejection`);
  });
  return problems;
}
