/** Turns a manifest into the objects that Helm sends to the cluster, each with its API resource (`Build` in Helm's pkg/kube). */
import { isNotFound, type KubeObject } from '#apimachinery';
import { pathOf, type ApiResource, type Session } from '#kubectl';
import { isObject } from '#stdlib';
import { readYamlDocuments, YamlError } from '#stdlib/yaml';
import { HelmError } from '../command.ts';
import { aggregate } from '../errors.ts';

/** An object from a manifest. Its namespace is set if and only if its kind is namespaced. */
export interface Resource {
  readonly api: ApiResource;
  readonly object: KubeObject;
}

/** The annotation whose value `keep` tells Helm not to delete an object. */
export const RESOURCE_POLICY = 'helm.sh/resource-policy';

function jsonType(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value === 'bigint' ? 'number' : typeof value;
}

/** Returns Go's error message for a metadata field of the wrong type, such as a label that YAML read as a number. */
function metadataTypeProblem(metadata: unknown): string | undefined {
  const complaint = (value: unknown, field: string, type: string): string =>
    `json: cannot unmarshal ${jsonType(value)} into Go struct field ${field} of type ${type}`;
  if (!isObject(metadata)) return complaint(metadata, 'PartialObjectMetadata.metadata', 'v1.ObjectMeta');
  for (const field of ['annotations', 'labels', 'name', 'namespace']) {
    const value = metadata[field];
    if (value === undefined || value === null) continue;
    const holdsMap = field === 'annotations' || field === 'labels';
    if (holdsMap && !isObject(value)) return complaint(value, `ObjectMeta.metadata.${field}`, 'map[string]string');
    const wrong = (holdsMap ? Object.values(value) : [value]).find((item) => item !== null && typeof item !== 'string');
    if (wrong !== undefined) return complaint(wrong, `ObjectMeta.metadata.${field}`, 'string');
  }
  return undefined;
}

async function findApi({ discovery }: Session, apiVersion: string, kind: string): Promise<ApiResource | undefined> {
  const known = await discovery.resourceOfKind(apiVersion, kind);
  if (known) return known;
  // Refresh discovery and try again, because a hook may have just created the CustomResourceDefinition.
  discovery.invalidate();
  return discovery.resourceOfKind(apiVersion, kind);
}

async function buildResource(session: Session, document: unknown): Promise<Resource> {
  const fields = isObject(document) ? document : {};
  const invalid = ['apiVersion', 'kind'].flatMap((field) =>
    !fields[field] ? [`${field} not set`] : typeof fields[field] === 'string' ? [] : [`${field} isn't string type`],
  );
  if (invalid.length > 0) throw new HelmError(`error validating "": error validating data: ${aggregate(invalid)}`);
  const complaint = metadataTypeProblem(fields.metadata ?? {});
  if (complaint) throw new HelmError(`unable to decode "": ${complaint}`);
  const object = document as KubeObject;
  const { namespace, ...metadata } = (fields.metadata ?? {}) as KubeObject['metadata'];
  const name = metadata.name ?? '';
  const api = await findApi(session, object.apiVersion, object.kind);
  if (!api) {
    const cause = `no matches for kind "${object.kind}" in version "${object.apiVersion}"\nensure CRDs are installed first`;
    throw new HelmError(`resource mapping not found for name: "${name}" namespace: "${namespace ?? ''}" from "": ${cause}`);
  }
  const scope = api.scope === 'Namespaced' ? { namespace: namespace || session.namespace } : {};
  return { api, object: { ...object, metadata: { ...metadata, name, ...scope } } };
}

function readDocuments(manifest: string): unknown[] {
  try {
    return readYamlDocuments(manifest).flatMap((one) => (isObject(one) && Array.isArray(one.items) ? (one.items as unknown[]) : [one]));
  } catch (error) {
    throw error instanceof YamlError ? new HelmError(`error parsing : error converting YAML to JSON: ${error.message}`) : error;
  }
}

/** Returns the objects of a manifest in order, with lists flattened. Throws one HelmError for all the objects that it can't use. */
export async function buildResources(session: Session, manifest: string): Promise<Resource[]> {
  const resources: Resource[] = [];
  const messages: string[] = [];
  for (const document of readDocuments(manifest)) {
    try {
      resources.push(await buildResource(session, document));
    } catch (error) {
      if (!(error instanceof HelmError)) throw error;
      messages.push(error.message);
    }
  }
  if (messages.length > 0) throw new HelmError(aggregate(messages));
  return resources;
}

/** Identifies an object, whichever version of its API the manifest uses. */
export const resourceKey = ({ api, object: { metadata } }: Resource): string =>
  [api.group, api.kind, metadata.namespace, metadata.name].join('/');

/** Throws HelmError for an object without a name, whose path would stand for all objects of its kind. */
export function objectPath({ api, object: { metadata } }: Resource): string {
  if (!metadata.name) throw new HelmError('resource name may not be empty');
  return pathOf(api, metadata.namespace, metadata.name);
}

/** Returns the object as the cluster has it now, or undefined if it doesn't exist. */
export async function getLive(session: Session, resource: Resource): Promise<KubeObject | undefined> {
  try {
    return await session.json<KubeObject>({ method: 'GET', path: objectPath(resource) });
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}
