// Group, version, kind and resource: how Kubernetes names types (GroupVersionKind) and REST paths (GroupVersionResource).

/** A group and version: apiVersion "apps/v1", or "v1" for the core group ''. */
export interface GroupVersion {
  group: string;
  version: string;
}
/** Names a resource without version, as error details and RBAC do. */
export interface GroupResource {
  group: string;
  resource: string;
}

/** Reads an apiVersion. Throws an Error with Kubernetes' text "unexpected GroupVersion string: …" for more than one slash. */
export function parseGroupVersion(apiVersion: string): GroupVersion {
  if (apiVersion === '' || apiVersion === '/') return { group: '', version: '' };
  const parts = apiVersion.split('/');
  if (parts.length === 1) return { group: '', version: apiVersion };
  if (parts.length === 2) return { group: parts[0] ?? '', version: parts[1] ?? '' };
  throw new Error(`unexpected GroupVersion string: ${apiVersion}`);
}

/** Formats a resource as error messages and RBAC print it: "pods", "deployments.apps". */
export function formatGroupResource(resource: GroupResource): string {
  return resource.group ? `${resource.resource}.${resource.group}` : resource.resource;
}

/** Formats a type as Go's GroupVersionKind does: "apps/v1, Kind=Deployment", or "/v1, Kind=Pod" in the core group. */
export function formatGroupVersionKind(apiVersion: string, kind: string): string {
  return `${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`;
}
