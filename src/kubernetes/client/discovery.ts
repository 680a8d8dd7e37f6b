/** API discovery, as in client-go: the groups, versions, resources and verbs that the server offers. */
import { StatusError, type KubeObject } from '#apimachinery';
import { errorMessage } from '#stdlib';
import type { Resource } from './resource.ts';
import type { RestClient } from './rest-client.ts';

export interface ServedResource extends Resource<KubeObject> {
  readonly verbs: readonly string[];
}

interface ApiResourceList {
  readonly groupVersion: string;
  readonly resources?: readonly {
    readonly name: string;
    readonly kind: string;
    readonly namespaced: boolean;
    readonly verbs: readonly string[];
    readonly group?: string;
    readonly version?: string;
  }[];
}

/**
 * Lists each group's resources in its preferred version, without subresources. `failures` has an error for each group that didn't respond.
 */
export async function preferredResources(client: RestClient): Promise<{ resources: ServedResource[]; failures: string[] }> {
  const groups = await client.json<{ groups: { preferredVersion: { groupVersion: string } }[] }>({ method: 'GET', path: '/apis' });
  const versions = ['v1', ...groups.groups.map((group) => group.preferredVersion.groupVersion)];
  const resources: ServedResource[] = [];
  const failures: string[] = [];
  const answers = await Promise.allSettled(
    versions.map((groupVersion) =>
      client.json<ApiResourceList>({ method: 'GET', path: groupVersion.includes('/') ? `/apis/${groupVersion}` : `/api/${groupVersion}` }),
    ),
  );
  answers.forEach((answer, at) => {
    const groupVersion = versions[at]!;
    if (answer.status === 'rejected' && answer.reason instanceof StatusError && answer.reason.status.code === 503)
      return failures.push(`${groupVersion}: stale GroupVersion discovery: ${groupVersion}`);
    if (answer.status === 'rejected') return failures.push(`${groupVersion}: ${errorMessage(answer.reason)}`);
    const slash = groupVersion.indexOf('/');
    const [group, version] = slash < 0 ? ['', groupVersion] : [groupVersion.slice(0, slash), groupVersion.slice(slash + 1)];
    for (const served of answer.value.resources ?? []) {
      if (served.name.includes('/')) continue;
      resources.push({
        group,
        version,
        kind: served.kind,
        plural: served.name,
        scope: served.namespaced ? 'Namespaced' : 'Cluster',
        verbs: served.verbs,
      });
    }
    return undefined;
  });
  return { resources, failures };
}
