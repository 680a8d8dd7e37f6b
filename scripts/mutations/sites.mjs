// @ts-check
/** Finds the places in a JavaScript module where a small change makes a plausible bug, and rewrites them so that a switch turns each on. */
import ts from 'typescript';

/**
 * @typedef {object} Site
 * @property {number} start The offset of the original expression.
 * @property {number} end
 * @property {string} mutated The expression that replaces it.
 */

/** @type {Readonly<Record<string, string>>} */
const OTHER_OPERATOR = {
  '===': '!==',
  '!==': '===',
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '&&': '||',
  '||': '&&',
  '-': '+',
  '*': '/',
};

/** @type {(node: ts.Node) => string | undefined} */
function mutationOf(node) {
  const { parent } = node;
  if (ts.isIfStatement(parent) && parent.expression === node) return 'false';
  if (ts.isConditionalExpression(parent) && parent.condition === node) return `!(${node.getText()})`;
  // Removes a call or an assignment. A constructor can't do without its `super()`.
  if (ts.isExpressionStatement(parent)) return node.getText().startsWith('super(') ? undefined : 'void 0';
  if (node.kind === ts.SyntaxKind.TrueKeyword) return 'false';
  if (node.kind === ts.SyntaxKind.FalseKeyword) return 'true';
  if (!ts.isBinaryExpression(node)) return undefined;
  const operator = OTHER_OPERATOR[node.operatorToken.getText()];
  return operator && `(${node.left.getText()}) ${operator} (${node.right.getText()})`;
}

/**
 * Lists the sites inside the module's functions. The rest of a module is mostly tables.
 *
 * @type {(code: string) => Site[]}
 */
export function sitesIn(code) {
  /** @type {Site[]} */
  const sites = [];
  /** @type {(node: ts.Node, isInFunction: boolean) => void} */
  const visit = (node, isInFunction) => {
    const mutated = isInFunction ? mutationOf(node) : undefined;
    if (mutated) sites.push({ start: node.getStart(), end: node.end, mutated });
    node.forEachChild((child) => visit(child, isInFunction || ts.isFunctionLike(node)));
  };
  visit(ts.createSourceFile('module.mjs', code, ts.ScriptTarget.Latest, true), false);
  return sites;
}

/**
 * Makes each site ask `isMutated(id)` which of its two expressions to evaluate. The sites must not overlap.
 *
 * @type {(code: string, sites: (Site & { id: number })[]) => string}
 */
export const withSwitches = (code, sites) =>
  sites
    .toSorted((a, b) => b.start - a.start)
    .reduce(
      (text, { id, start, end, mutated }) =>
        `${text.slice(0, start)}(isMutated(${id}) ? (${mutated}) : (${text.slice(start, end)}))${text.slice(end)}`,
      code,
    );
