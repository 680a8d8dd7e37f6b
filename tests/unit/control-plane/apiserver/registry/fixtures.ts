/** Pods and ConfigMaps for tests of the verbs. */
import { expect } from 'vitest';
import { decodeStored } from '../../../../../src/control-plane/apiserver/store/codec.ts';
import { settle, type Lab } from '../lab/server.ts';

export const pod = (name: string, more: object = {}, spec: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, ...more },
  spec: { containers: [{ name: 'c', image: 'nginx' }], ...spec },
});
export const pods = '/api/v1/namespaces/default/pods';
export const maps = '/api/v1/namespaces/default/configmaps';
export const configMap = (name: string, data: object = { a: '1' }, more: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...more },
  data,
});

/** All requests share the cached objects, so none may change one. */
export async function expectCachesUnchanged(lab: Lab): Promise<void> {
  await settle();
  for (const kind of lab.server.core.served.all) {
    if (!kind.storagePrefix) continue;
    for (const version of lab.server.core.caches.of(kind).list()) {
      expect(version.object).toEqual(decodeStored(kind, lab.etcd.value(version.key)!, version.revision));
    }
  }
}
