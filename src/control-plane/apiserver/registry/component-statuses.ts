/** The deprecated ComponentStatus API (registry/core/componentstatus). It stores nothing, and probes the components on each request. */
import type { Kind } from '#api';
import { notFound, type KubeObject } from '#apimachinery';
import { errorMessage } from '#stdlib';
import type { Core, Exchange, ObjectReply } from '../core.ts';
import { objectReply } from '../core.ts';
import type { ListResult } from './list.ts';
import { versionOf } from '../watch-cache/version.ts';
import { unstoredMetadata } from '../unstored-metadata.ts';

/** The ports on which the scheduler and the controller manager serve their health checks on this host. */
const ports: Readonly<Record<string, number>> = { scheduler: 10_259, 'controller-manager': 10_257 };
const names = ['etcd-0', 'scheduler', 'controller-manager'];

interface Condition {
  readonly type: 'Healthy';
  readonly status: 'True' | 'False';
  readonly message?: string;
  readonly error?: string;
}

async function conditionOf(core: Core, name: string): Promise<Condition> {
  const port = ports[name];
  try {
    if (port === undefined) await core.store.currentRevision();
    else if (core.probe) {
      const { status, text } = await core.probe(port, '/healthz');
      if (status !== 200) return { type: 'Healthy', status: 'False', message: text, error: '' };
    }
    return { type: 'Healthy', status: 'True', message: 'ok' };
  } catch (error) {
    const reason = errorMessage(error);
    const message = port === undefined ? reason : `Get "https://127.0.0.1:${port}/healthz": ${reason}`;
    return { type: 'Healthy', status: 'False', message };
  }
}

const objectOf = async (core: Core, name: string): Promise<KubeObject> =>
  ({
    kind: 'ComponentStatus',
    apiVersion: 'v1',
    metadata: { name, ...unstoredMetadata(core) },
    conditions: [await conditionOf(core, name)],
  }) as unknown as KubeObject;

/** Serves get and list. Throws 404 for an unknown component. */
export async function serveComponentStatuses(core: Core, exchange: Exchange, kind: Kind): Promise<ObjectReply | ListResult> {
  const { name } = exchange.info;
  if (name) {
    if (!names.includes(name)) throw notFound({ group: '', resource: 'componentstatus' }, name);
    return objectReply(200, await objectOf(core, name), kind);
  }
  const objects = await Promise.all(names.map((each) => objectOf(core, each)));
  return { kind, metadata: {}, items: objects.map((object) => versionOf(object.metadata.name, object, 0)) };
}
