/**
 * An API server that holds only the given objects. It skips the bootstrap and validation, so it starts quickly. Only the kinds of these
 * objects are cached, and can be listed or watched.
 */
import { apiVersionOf, kinds, storageKey, type Kind } from '#api';
import { deepCopy, type KubeObject } from '#apimachinery';
import type { Core } from '../../../../../src/control-plane/apiserver/core.ts';
import { startLab, type Lab } from './server.ts';

export const kindNamed = (name: string): Kind => kinds.find(({ kind }) => kind === name)!;

/** Builds an object. It has the UID `uid-NAME`, and is in `default` if it's namespaced. */
export function make(kindName: string, metadata: string | Record<string, unknown>, fields: object = {}): KubeObject {
  const kind = kindNamed(kindName);
  const given = typeof metadata === 'string' ? { name: metadata } : metadata;
  const defaults = { uid: `uid-${String(given['name'])}`, ...(kind.scope === 'Namespaced' && { namespace: 'default' }) };
  return { apiVersion: apiVersionOf(kind), kind: kindName, metadata: { ...defaults, ...given }, ...fields } as KubeObject;
}

/** Builds the pod `web` with the container `app`. */
export const pod = (spec: object = {}, metadata: object = {}, status?: object): KubeObject =>
  make(
    'Pod',
    { name: 'web', ...metadata },
    { spec: { containers: [{ name: 'app', image: 'nginx' }], ...spec }, ...(status && { status }) },
  );

export interface LabWithObjects extends Lab {
  readonly core: Core;
  /** Creates or replaces an object in etcd. */
  put(object: KubeObject): Promise<void>;
  /** Reads an object's current version from etcd. */
  read(object: KubeObject): Promise<KubeObject | undefined>;
}

export type LabOptions = Parameters<typeof startLab>[0] & {
  /** Kinds whose watch cache stays empty, as if it lagged behind etcd. */
  readonly uncached?: readonly string[];
};

const keyOf = ({ kind, metadata }: KubeObject): string => storageKey(kindNamed(kind), metadata.name, metadata.namespace);

export async function labWithObjects(
  objects: readonly KubeObject[] = [],
  { uncached = [], ...options }: LabOptions = {},
): Promise<LabWithObjects> {
  const lab = await startLab({ ...options, started: false });
  const { core } = lab.server;
  const put = async (object: KubeObject): Promise<void> => {
    const kind = kindNamed(object.kind);
    await core.store.update(kind, keyOf(object), () => Promise.resolve({ put: deepCopy(object) }));
    if (!uncached.includes(object.kind)) await core.caches.of(kind).start();
  };
  for (const object of [make('Namespace', 'default'), ...objects]) await put(object);
  return { ...lab, core, put, read: async (object) => (await core.store.get(kindNamed(object.kind), keyOf(object)))?.object };
}
