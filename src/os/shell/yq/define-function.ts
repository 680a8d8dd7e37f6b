/** The ways to define one of yq's functions. */
import type { Nodes, Scope, YqFunction } from './evaluate.ts';
import { step } from '../jq/evaluate.ts';
import { fromValue, placed, YqError, type Node } from './node.ts';
import { isBinary, type Binary, type Expression } from './syntax.ts';

/** A key lists all names of a function, separated by spaces. */
export type Functions = Readonly<Record<string, YqFunction>>;

/** A function that runs on each node, and may have an argument. */
export const eachWithOptional = (run: (node: Node, scope: Scope, argument: Expression | undefined) => Node | Nodes): YqFunction => ({
  argument: 'optional',
  run: (nodes, scope, argument) =>
    nodes.flatMap((node) => {
      const results = [run(node, scope, argument)].flat();
      step(scope, results.length >> 2);
      return results;
    }),
});

export const each = (run: (node: Node, scope: Scope) => Node | Nodes): YqFunction => ({ ...eachWithOptional(run), argument: 'none' });

export const eachWith = (run: (node: Node, scope: Scope, argument: Expression) => Node | Nodes): YqFunction => ({
  ...eachWithOptional((node, scope, argument) => run(node, scope, argument!)),
  argument: 'required',
});

/** A function that computes a plain value from each node. */
export const computed = (run: (node: Node, scope: Scope) => unknown): YqFunction =>
  each((node, scope) => placed(fromValue(run(node, scope)), node));

export const computedWith = (run: (node: Node, scope: Scope, argument: Expression) => unknown): YqFunction =>
  eachWith((node, scope, argument) => placed(fromValue(run(node, scope, argument)), node));

/** A function that runs once on all nodes. */
export const once = (run: (nodes: Nodes, scope: Scope, argument: Expression) => Nodes): YqFunction => ({ argument: 'required', run });

export function twoArguments(name: string, argument: Expression): Binary {
  if (!isBinary(argument, ';', ',')) throw new YqError(`${name} must be given a block (;)`);
  return argument;
}

/** Returns the items of a sequence, and throws `message` for any other node. */
export function itemsOf(node: Node, message: string): Nodes {
  if (node.kind !== 'seq') throw new YqError(message);
  return node.children;
}

/** The number in `flatten(1)` or `to_json(0)`. */
export function countOf(argument: Expression | undefined, fallback: number): number {
  if (!argument) return fallback;
  if (argument.type !== 'literal' || argument.tag !== '!!int') throw new YqError('bad expression, please check expression syntax');
  return Number(argument.value);
}
