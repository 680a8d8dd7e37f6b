/** Server-side apply, in which the API server merges an object and records that Helm owns the fields of its manifest. */
import { decodeFieldsV1, encodeFieldsV1, formatGroupVersionKind, isConflict, unionOf, type KubeObject } from '#apimachinery';
import { PATCH_TYPES, toJson, type Session } from '#kubectl';
import { wrapError } from '../errors.ts';
import { getLive, objectPath, type Resource } from './resources.ts';

export const FIELD_MANAGER = 'helm';

/** How many times to send a write that conflicts with another one at the same moment. */
export const WRITE_ATTEMPTS_MAX = 5;

type ManagedFields = NonNullable<KubeObject['metadata']['managedFields']>;

const describe = ({ object: { apiVersion, kind, metadata } }: Resource): string =>
  `${metadata.namespace ?? ''}/${metadata.name} ${formatGroupVersionKind(apiVersion, kind)}`;

/** Creates or changes an object, and returns it as the server stored it. Throws HelmError. */
export async function applyResource(session: Session, resource: Resource, forcesConflicts: boolean): Promise<Resource> {
  const query = { fieldManager: FIELD_MANAGER, fieldValidation: 'Strict', force: String(forcesConflicts) };
  const request = { method: 'PATCH', query, contentType: 'application/apply-patch+yaml', body: toJson(resource.object, 0) };
  try {
    return { api: resource.api, object: await session.json<KubeObject>({ ...request, path: objectPath(resource) }) };
  } catch (error) {
    const problem = isConflict(error) ? 'conflict occurred while applying object' : 'server-side apply failed for object';
    throw wrapError(`${problem} ${describe(resource)}`, error);
  }
}

/** Returns the entries with Helm's updates folded into one apply, or undefined if there are no such updates. */
function withUpdatesAsApply(entries: ManagedFields): ManagedFields | undefined {
  const own = entries.filter(({ manager, subresource }) => manager === FIELD_MANAGER && !subresource);
  const updates = own.filter(({ operation }) => operation === 'Update');
  if (updates.length === 0) return undefined;
  const heir = own.find(({ operation }) => operation === 'Apply') ?? updates[0]!;
  // Field paths mean something only within one API version.
  const sets = own.filter(({ apiVersion }) => apiVersion === heir.apiVersion).map(({ fieldsV1 }) => decodeFieldsV1(fieldsV1));
  const fieldsV1 = encodeFieldsV1(sets.reduce((all, set) => unionOf(all, set)));
  return [{ ...heir, operation: 'Apply', fieldsV1 }, ...entries.filter((entry) => !own.includes(entry))];
}

/**
 * Hands the fields that Helm set with client-side apply to its server-side apply. Otherwise Helm would conflict with its own earlier
 * writes, and couldn't remove their fields. Throws HelmError.
 */
export async function adoptClientSideFields(session: Session, resource: Resource): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const metadata = (await getLive(session, resource))?.metadata;
    const managedFields = withUpdatesAsApply(metadata?.managedFields ?? []);
    if (!managedFields) return;
    const body = toJson({ metadata: { managedFields, resourceVersion: metadata?.resourceVersion } }, 0);
    try {
      const query = { fieldManager: FIELD_MANAGER };
      await session.json({ method: 'PATCH', path: objectPath(resource), query, contentType: PATCH_TYPES.merge, body });
      return;
    } catch (error) {
      if (!isConflict(error) || attempt === WRITE_ATTEMPTS_MAX)
        throw wrapError(`failed to patch object to upgrade CSA field manager ${describe(resource)}`, error);
    }
  }
}
