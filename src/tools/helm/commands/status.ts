/** `helm status` shows the state of a release, and of its objects. */
import { formatLabelSelector, StatusError, type Table } from '#apimachinery';
import { sortKeys, TablePrinter, type Session } from '#kubectl';
import type { HelmCommand, Invocation } from '../command.ts';
import { buildResources, objectPath, type Resource } from '../kube/resources.ts';
import { OUTPUT_FLAG, outputFormat, printOutput } from '../output.ts';
import { REVISION_FLAG } from '../release/options.ts';
import { statusText } from '../release/print.ts';
import { releaseJson, type Release } from '../release/record.ts';
import { namedRevision } from '../release/storage.ts';

const AS_TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io';
const COLUMNS = { wide: false, noHeaders: false, showLabels: false, labelColumns: [], withNamespace: false, withEvents: false };

function podSelectorOf({ api, object }: Resource): string | undefined {
  const { selector } = (object as { spec?: { selector?: { matchLabels?: Record<string, string> } } }).spec ?? {};
  if (api.kind === 'ReplicationController') return selector && formatLabelSelector({ matchLabels: selector as Record<string, string> });
  if (!['ReplicaSet', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job'].includes(api.kind)) return undefined;
  return selector?.matchLabels && formatLabelSelector({ matchLabels: selector.matchLabels });
}

/** Gets the release's objects and its workloads' pods, grouped by version and kind. As in Helm, what the server refuses is left out. */
async function getObjects(session: Session, { manifest }: Release, accept: string): Promise<Record<string, unknown[]>> {
  const groups: Record<string, unknown[]> = {};
  const podLists = new Set<string>();
  async function add(group: string, path: string, labelSelector?: string): Promise<boolean> {
    try {
      const found = await session.json({ method: 'GET', path, query: { labelSelector }, accept });
      (groups[group] ??= []).push(sortKeys(found));
      return true;
    } catch (error) {
      if (error instanceof StatusError) return false;
      throw error;
    }
  }
  for (const resource of await buildResources(session, manifest)) {
    if (!resource.object.metadata.name || !(await add(`${resource.api.version}/${resource.api.kind}`, objectPath(resource)))) continue;
    const labelSelector = podSelectorOf(resource);
    const path = `/api/v1/namespaces/${resource.object.metadata.namespace}/pods`;
    if (!labelSelector || podLists.has(`${path} ${labelSelector}`)) continue;
    podLists.add(`${path} ${labelSelector}`);
    await add('v1/Pod(related)', path, labelSelector);
  }
  return groups;
}

function tablesText(groups: Readonly<Record<string, readonly unknown[]>>): string {
  const texts = (Object.entries(groups) as [string, Table[]][]).map(([title, tables]) => {
    const merged = { ...tables[0]!, rows: tables.flatMap(({ rows }) => rows) };
    return `==> ${title}\n${new TablePrinter(COLUMNS).print(merged)}\n`;
  });
  return texts.join('');
}

async function run(invocation: Invocation): Promise<void> {
  const { session } = invocation;
  const accept = outputFormat(invocation) === 'table' ? AS_TABLE : 'application/json';
  const release = await namedRevision(invocation);
  const resources = await getObjects(session, release, accept);
  const { chart: _, ...json } = releaseJson(
    Object.keys(resources).length > 0 ? { ...release, info: { ...release.info, resources } } : release,
  );
  await printOutput(invocation, json, () => statusText(release, { resources: tablesText(resources) }));
}

export const status: HelmCommand = {
  name: 'status',
  short: 'show the status of a release and its objects',
  usage: 'RELEASE_NAME',
  argCount: [1, 1],
  completes: ['releases', 'none'],
  flags: [OUTPUT_FLAG, REVISION_FLAG],
  run,
};
