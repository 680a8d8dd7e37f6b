/** Makes up the object of a dashboard page. */
import type { ShownObject } from '../../../../../../src/ui/features/inspect/dashboard/context.ts';
import { resourceOf } from '../../../../../../src/ui/features/inspect/dashboard/resources.ts';

/** The object is named `web`, and is in the namespace `shop` if its kind has namespaces. */
export function shownOf(plural: string, fields: object = {}, metadata: object = {}): ShownObject {
  const resource = resourceOf(plural)!;
  const namespace = resource.isNamespaced ? 'shop' : '';
  return { resource, namespace, name: 'web', object: { metadata: { name: 'web', namespace, ...metadata }, ...fields } };
}
