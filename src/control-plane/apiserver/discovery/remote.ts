/** Discovery entries for the extension servers' groups, which are listed after the local ones. */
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

/** Builds the entries for /apis. */
export const remoteGroups = (remote: readonly RemoteVersion[]): object[] => groupsOf(remote).map(groupDocument);

/** Builds /apis/GROUP, or returns undefined for an unknown group. */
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
    ...(shortNames?.length && { shortNames }),
    ...(categories?.length && { categories }),
  });

/** Builds aggregated discovery entries. A version is Stale if its server isn't responding. */
export const remoteDiscovery = (remote: readonly RemoteVersion[]): { metadata: object }[] =>
  groupsOf(remote).map(({ name, versions }) => ({
    metadata: { name },
    versions: versions.map((version) => {
      const { resources } = remote.find((each) => each.group === name && each.version === version)!;
      const own = (resources ?? []).filter((resource) => !resource.name.includes('/'));
      return { version, resources: own.map(aggregated(name, version)), freshness: resources ? 'Current' : 'Stale' };
    }),
  }));
