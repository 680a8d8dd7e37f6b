/** Tells what a parsed CEL expression reads and names. Unlike a search of its text, that doesn't depend on spaces, quotes or comments. */
import type { CelExpression, CelProgram } from '#apimachinery';

/** An expression, or a part of one. */
type Parsed = Pick<CelProgram, 'tree'>;

function childrenOf(node: CelExpression): readonly CelExpression[] {
  switch (node.type) {
    case 'literal':
    case 'name':
      return [];
    case 'list':
      return node.items;
    case 'map':
      return node.entries.flat();
    case 'field':
      return [node.of];
    case 'index':
      return [node.of, node.key];
    case 'call':
      return node.of ? [node.of, ...node.parameters] : node.parameters;
    case 'operator':
      return node.operands;
  }
}

function nodesOf(program: Parsed): CelExpression[] {
  const nodes = [program.tree()];
  // The loop also visits the nodes that it appends.
  for (const node of nodes) nodes.push(...childrenOf(node));
  return nodes;
}

const isVariable = (node: CelExpression, name: string): boolean => node.type === 'name' && node.name === name;

export const readsVariable = (program: Parsed, name: string): boolean => nodesOf(program).some((node) => isVariable(node, name));

/** Whether the expression reads `variable.field` or `variable["field"]`. */
export function readsField(program: Parsed, variable: string, field: string): boolean {
  return nodesOf(program).some((node) => {
    if (node.type === 'field') return isVariable(node.of, variable) && node.name === field;
    return node.type === 'index' && isVariable(node.of, variable) && node.key.type === 'literal' && node.key.value === field;
  });
}

/** Returns the strings in an expression, and the fields that it selects, because `data.web` means the same as `data["web"]`. */
export function stringsIn(program: CelProgram): string[] {
  return nodesOf(program).flatMap((node) => {
    if (node.type === 'field') return node.name;
    return node.type === 'literal' && typeof node.value === 'string' ? node.value : [];
  });
}
