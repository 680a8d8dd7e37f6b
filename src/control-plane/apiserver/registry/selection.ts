/** Filters the objects in a list or watch by namespace, name, labels and fields. */
import { selectableFieldOf, type Kind } from '#api';
import { badRequest, parseFieldSelector, parseSelector, type FieldSelector, type KubeObject, type Selector } from '#apimachinery';
import { errorMessage, quoteGo } from '#stdlib';
import type { RequestInfo } from '../request-info.ts';
import type { WatchScope } from '../watch-cache/watchers.ts';

export interface Selection {
  /** An index hint for the cache. It can include extra objects, so always apply `matches` too. */
  readonly scope: WatchScope;
  readonly hasSelector: boolean;
  matches(object: Readonly<KubeObject>): boolean;
}

function readSelector(text: string | null): Selector | undefined {
  if (!text) return undefined;
  try {
    return parseSelector(text);
  } catch (error) {
    throw badRequest(errorMessage(error));
  }
}

function readFieldSelector(kind: Kind, text: string | null): FieldSelector | undefined {
  if (!text) return undefined;
  let selector: FieldSelector;
  try {
    selector = parseFieldSelector(text);
  } catch (error) {
    throw badRequest(errorMessage(error));
  }
  for (const { field } of selector.requirements) {
    if (field === 'metadata.name' || (field === 'metadata.namespace' && kind.scope === 'Namespaced')) continue;
    if (kind.selectableFields.some((each) => each.name === field)) continue;
    if (kind.group === 'batch' && kind.kind === 'Job') throw badRequest(`field label ${quoteGo(field)} not supported for Job`);
    if (kind.group === 'resource.k8s.io' && kind.kind === 'ResourceSlice')
      throw badRequest(`field label not supported for resource.k8s.io/v1, Kind=ResourceSlice: ${field}`);
    if (kind.selectableFields.length > 0) throw badRequest(`field label not supported: ${field}`);
    throw badRequest(`${quoteGo(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`);
  }
  return selector;
}

/** Builds the filter from a request's namespace, name and selectors. Throws 400 for an invalid selector. */
export function selectionOf(kind: Kind, info: RequestInfo): Selection {
  const labels = readSelector(info.query.get('labelSelector'));
  const fields = readFieldSelector(kind, info.query.get('fieldSelector'));
  const namespace = (kind.scope === 'Namespaced' ? info.namespace : '') || fields?.requiresExactMatch('metadata.namespace') || '';
  const name = info.name || fields?.requiresExactMatch('metadata.name') || '';
  const nodeName = kind.plural === 'pods' ? (fields?.requiresExactMatch('spec.nodeName') ?? '') : '';
  const matches = (object: Readonly<KubeObject>): boolean => {
    if (name && object.metadata.name !== name) return false;
    if (namespace && object.metadata.namespace !== namespace) return false;
    if (labels && !labels.matches(object.metadata.labels)) return false;
    return !fields || fields.matches((field) => selectableFieldOf(kind, object as KubeObject, field) ?? '');
  };
  return {
    scope: { ...(namespace && { namespace }), ...(name && { name }), ...(nodeName && !name && { nodeName }) },
    hasSelector: Boolean(labels ?? fields),
    matches,
  };
}
