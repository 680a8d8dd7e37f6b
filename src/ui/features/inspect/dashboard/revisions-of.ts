/** A Deployment's revisions: its ReplicaSets, each with the pod template that a rollback would restore. */
import type { AnyObject, ShownObject } from './context.ts';
import type { ApiWriteRequest } from './api.svelte.ts';
import { objectPath } from './resources.ts';

interface Template {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>> };
  readonly spec: { readonly containers: readonly { readonly image?: string }[] };
}

export interface Revision {
  readonly number: number;
  readonly set: AnyObject;
  readonly template: Template;
}

const REVISION = 'deployment.kubernetes.io/revision';

/** Returns a Deployment's revisions, newest first. */
export function revisionsOf(name: string, sets: Iterable<AnyObject>): readonly Revision[] {
  return [...sets]
    .filter(({ metadata }) => metadata.ownerReferences?.some((owner) => owner.kind === 'Deployment' && owner.name === name))
    .map((set) => ({ number: Number(set.metadata.annotations?.[REVISION] ?? 0), set, template: set.spec?.template as Template }))
    .sort((a, b) => b.number - a.number);
}

/** Builds the same patch as `kubectl rollout undo`: the old template without its pod-template-hash label. */
export function rollBackTo({ template: { metadata, spec } }: Revision, { resource, namespace, name }: ShownObject): ApiWriteRequest {
  const labels = Object.fromEntries(Object.entries(metadata?.labels ?? {}).filter(([key]) => key !== 'pod-template-hash'));
  const value = { ...(metadata && { metadata: { ...metadata, labels } }), spec };
  return {
    method: 'PATCH',
    path: objectPath(resource, namespace, name),
    type: 'application/json-patch+json',
    body: [{ op: 'replace', path: '/spec/template', value }],
  };
}
