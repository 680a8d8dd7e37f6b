/** Groups that other servers answer, in discovery: they follow this server's own. */
import type { RemoteVersion } from '../aggregation/remote.ts';
import type { RemoteResource } from '../core.ts';
import { byVersion, groupDocument } from './documents.ts';

const groupsOf = (remote: readonly RemoteVersion[]): { name: string; versions: string[] }[] =>
  [...new Set(remote.map(({ group }) => group))].sort().map((name) => ({
    name,
    versions: remote
      .filter(({ group }) => group === name)
      .map(({ version }) => version)
      .sort(byVersion),
  }));

/** As /apis lists them. */
export const remoteGroups = (remote: readonly RemoteVersion[]): object[] => groupsOf(remote).map(groupDocument);

/** /apis/GROUP; undefined where nobody has it. */
export function remoteGroup(remote: readonly RemoteVersion[], name: string): object | undefined {
  const found = groupsOf(remote).find((group) => group.name === name);
  return found && { kind: 'APIGroup', apiVersion: 'v1', ...groupDocument(found) };
}

const aggregated =
  (group: string, version: string) =>
  ({ name, kind, namespaced, singularName = '', verbs, shortNames, categories }: RemoteResource): object => ({
    resource: name,
    responseKind: { group, version, kind },
    scope: namespaced ? 'Namespaced' : 'Cluster',
    singularResource: singularName,
    verbs,
    ...(shortNames?.length ? { shortNames } : {}),
    ...(categories?.length ? { categories } : {}),
  });

/** In the aggregated form; a version whose server does not answer is stale. */
export const remoteDiscovery = (remote: readonly RemoteVersion[]): { metadata: object }[] =>
  groupsOf(remote).map(({ name, versions }) => ({
    metadata: { name },
    versions: versions.map((version) => {
      const { resources } = remote.find((each) => each.group === name && each.version === version)!;
      const own = (resources ?? []).filter((resource) => !resource.name.includes('/'));
      return { version, resources: own.map(aggregated(name, version)), freshness: resources ? 'Current' : 'Stale' };
    }),
  }));
