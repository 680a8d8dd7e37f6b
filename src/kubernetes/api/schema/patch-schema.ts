/** Looks up the schema that a client needs for a strategic merge patch, without importing the kinds and their validation code. */
import type { FieldSchema } from '#apimachinery';
import { schemaNamed } from './compile.ts';
import facts from './facts.json' with { type: 'json' };

/** The built-in API groups. Schema names use only a group's first word. A test checks this list against the kinds. */
const GROUPS = `apps autoscaling batch policy admissionregistration.k8s.io apiextensions.k8s.io apiregistration.k8s.io certificates.k8s.io
coordination.k8s.io discovery.k8s.io events.k8s.io flowcontrol.apiserver.k8s.io networking.k8s.io node.k8s.io rbac.authorization.k8s.io
resource.k8s.io scheduling.k8s.io storage.k8s.io`;

/** The kinds that have a schema but that the API server doesn't store. */
const NOT_STORED = /^(Binding|Eviction|Scale|.*List)$/;

/** Returns the structure of a built-in kind, or undefined for any other kind. */
export function patchSchemaOf({ apiVersion, kind }: { readonly apiVersion: string; readonly kind: string }): FieldSchema | undefined {
  if (apiVersion !== 'v1' && !GROUPS.split(/\s/).some((group) => apiVersion.startsWith(`${group}/`))) return undefined;
  const name = apiVersion === 'v1' ? `core.v1.${kind}` : `${apiVersion.replace(/(\.[^/]*)?\//, '.')}.${kind}`;
  const schema = name in facts.schemas && !NOT_STORED.test(kind) ? schemaNamed(name) : undefined;
  return schema?.field('kind') && schema.field('metadata') ? schema : undefined;
}
