// API servers of several releases share one etcd during an upgrade, and objects outlive the release that wrote them. A real server
// decodes each stored object into its own types. The lab serves the stored JSON, so it removes what those types wouldn't hold.
import type { Release } from '#releases';
import { schemaNamed } from './compile.ts';
import type { SchemaNode } from './schema-node.ts';
import { memoize } from '#stdlib';

/** A step names a field that the release lacks, one that it omits while it's null, or one that leads to more steps. */
interface Step {
  readonly field: string;
  readonly action: 'drop' | 'drop-null' | 'enter';
}

/** Only a few paths of an object differ between releases, so they're found once for each struct of a release. */
const planOf = memoize<SchemaNode['fields'], { steps?: Step[] }>(() => ({}));

function stepsOf(node: SchemaNode): readonly Step[] {
  const inner = node.items ?? node.values;
  if (node.type !== 'struct') return inner ? stepsOf(inner) : [];
  const plan = planOf(node.fields);
  if (plan.steps) return plan.steps;
  // Types refer to each other in circles, so the list is stored before it's filled.
  const steps: Step[] = (plan.steps = []);
  const whole = schemaNamed(node.structName);
  for (const field of whole.fields.keys()) {
    const own = node.field(field);
    if (!own) steps.push({ field, action: 'drop' });
    else if (whole.unsetValues?.[field] !== node.unsetValues?.[field]) steps.push({ field, action: 'drop-null' });
    else if (stepsOf(own).length > 0) steps.push({ field, action: 'enter' });
  }
  return steps;
}

function prune(value: unknown, node: SchemaNode): number {
  if (typeof value !== 'object' || value === null) return 0;
  const inner = node.items ?? node.values;
  if (inner) return Object.values(value).reduce((count: number, each) => count + prune(each, inner), 0);
  const object = value as Record<string, unknown>;
  let count = 0;
  for (const { field, action } of stepsOf(node)) {
    if (action === 'enter') count += prune(object[field], node.field(field)!);
    else if (action === 'drop' ? field in object : object[field] === null) {
      delete object[field];
      count++;
    }
  }
  return count;
}

/** Removes what only other releases write from an object of the named type, in place. Returns whether there was any. */
export const dropOfOtherReleases = (type: string, object: object, release: Release): boolean =>
  prune(object, schemaNamed(type, release)) > 0;
