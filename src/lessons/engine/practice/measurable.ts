/**
 * Reduces a check to what an attempt can measure. An attempt's `before` has only the kinds that its task named when the attempt began, and
 * the task may name more by now. Such a comparison is decided in the learner's favor, and the rest of the check still applies. Pure.
 */
import type { CelExpression, CelProgram } from '#apimachinery';
import { readsField, readsVariable } from '../file/expression-parts.ts';
import type { Template } from '../file/lesson.ts';
import type { TaskCheck } from '../file/task.ts';

type Test = (node: CelExpression) => boolean;

/** Replaces the smallest conditions that read an unknown value, each with the result that helps `node` to become `wanted`. */
function assuming(node: CelExpression, wanted: boolean, isUnknown: Test): CelExpression {
  if (!isUnknown(node)) return node;
  const inPart = (part: CelExpression): CelExpression => assuming(part, wanted, isUnknown);
  if (node.type === 'operator') {
    const { operator, operands } = node;
    if (operator === '!') return { ...node, operands: [assuming(operands[0]!, !wanted, isUnknown)] };
    if (operator === '&&' || operator === '||' || (operator === '?:' && !isUnknown(operands[0]!)))
      return { ...node, operands: operands.map(inPart) };
  }
  if (node.type === 'call' && ['all', 'exists'].includes(node.name) && node.of && !isUnknown(node.of))
    return { ...node, parameters: node.parameters.map(inPart) };
  return { type: 'literal', value: wanted, at: node.at };
}

/** Returns the check without its conditions on the `missing` kinds of `before`, or the same object if it has none. */
export function measurablePart(check: TaskCheck, missing: readonly string[]): TaskCheck {
  const readsMissing: Test = (node) => missing.some((plural) => readsField({ tree: () => node }, 'before', plural));
  const canFill = (template: Template = []): boolean => template.every((part) => typeof part === 'string' || !readsMissing(part.tree()));
  const { probe, found, expected, explain, ...rest } = check;
  const canProbe = canFill(probe);
  const isUnknown: Test = (node) => readsMissing(node) || (!canProbe && readsVariable({ tree: () => node }, 'printed'));
  if (!isUnknown(check.when.tree())) return check;
  const reduced = (program: CelProgram): CelProgram => {
    const tree = assuming(program.tree(), true, isUnknown);
    return { ...program, tree: () => tree, evaluate: (variables, part = tree) => program.evaluate(variables, part) };
  };
  return {
    ...rest,
    when: reduced(check.when),
    ...(explain && { explain: reduced(explain) }),
    ...(canProbe && probe && { probe }),
    ...(canProbe && canFill(found) && canFill(expected) && { ...(found && { found }), ...(expected && { expected }) }),
  };
}
