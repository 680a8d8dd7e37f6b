/** kubectl describe. */
import { allNamespacesFlag, defineFlag, filenameFlags, selectorFlags } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { isNotFound } from '../discovery.ts';
import { CommandError } from '../errors.ts';
import type { DescribedEvent } from '../describe/events.ts';
import { loadDescriptions } from '../lazy-parts.ts';
import { fetchInfos, listInChunks, listObjects, readTargets, throwCollected, type Info, type Target } from '../targets.ts';
import { hasFiles } from '../flags.ts';

const MIRROR = 'kubernetes.io/config.mirror';
const WITHOUT_EVENTS = ['Namespace', 'Secret', 'Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding'];

async function eventsAbout(invocation: Invocation, { object, namespace }: Info): Promise<DescribedEvent[] | undefined> {
  if (!invocation.flags.on('show-events')) return undefined;
  if (WITHOUT_EVENTS.includes(object.kind)) return [];
  // For a mirror pod, use the static pod's UID from its annotation, because the kubelet records events under that UID.
  const { name: ownName, uid: ownUid = '', annotations } = object.metadata;
  const uidOfEvents = (object.kind === 'Pod' && annotations?.[MIRROR]) || ownUid;
  const selectors = [{ name: ownName, namespace: namespace ?? '', kind: object.kind, uid: uidOfEvents }];
  // Also select by the node's name as the UID, because the kubelet's node events use that.
  if (object.kind === 'Node') selectors.push({ ...selectors[0]!, uid: object.metadata.name });
  const found: DescribedEvent[] = [];
  for (const { name, namespace: where, kind, uid } of selectors) {
    const fieldSelector = `${kind === 'Pod' ? '' : `involvedObject.kind=${kind},`}involvedObject.name=${name},involvedObject.namespace=${where},involvedObject.uid=${uid}`;
    const path = where ? `/api/v1/namespaces/${where}/events` : '/api/v1/events';
    found.push(...(await listInChunks<DescribedEvent>(invocation, path, { fieldSelector })).items);
  }
  return found;
}

/** Finds the objects whose names start with the target's name. kubectl does this if no object has the exact name. */
async function byPrefix(invocation: Invocation, target: Target): Promise<Info[]> {
  const { items } = await listObjects(invocation, { ...target, name: undefined });
  return items
    .filter(({ metadata }) => metadata.name.startsWith(target.name!))
    .map((object) => ({ resource: target.resource, namespace: object.metadata.namespace, name: object.metadata.name, object }));
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags, args } = invocation;
  if (args.length === 0 && !hasFiles(flags)) {
    throw new CommandError(
      'You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of supported resources.',
    );
  }
  const targets = await readTargets(invocation, { allowCollections: true });
  const infos: Info[] = [];
  const errors: unknown[] = [];
  let hasMissed = false;
  for (const target of targets) {
    const fetched = await fetchInfos(invocation, [target]);
    infos.push(...fetched.infos);
    for (const error of fetched.errors) {
      hasMissed = true;
      const near = isNotFound(error) && target.name !== undefined && target.source === undefined ? await byPrefix(invocation, target) : [];
      if (near.length) infos.push(...near);
      else errors.push(error);
    }
  }
  const { describeObject } = await loadDescriptions(session.process);
  const isOneObject = infos.length === 1 && !hasMissed;
  const hasEvents = isOneObject || flags.given('show-events') || !session.release.has('describeEventsOfOneObject');
  for (const [at, info] of infos.entries()) {
    const events = hasEvents ? await eventsAbout(invocation, info) : undefined;
    await session.out(`${at > 0 ? '\n\n' : ''}${await describeObject(session, info, events)}`);
  }
  if (infos.length === 0 && errors.length === 0) {
    // Like the real kubectl, this names the namespace even for cluster-scoped kinds.
    await session.err(!flags.on('all-namespaces') ? `No resources found in ${session.namespace} namespace.\n` : 'No resources found\n');
  }
  throwCollected(errors);
}

export const describe: Command = {
  name: 'describe',
  changes: { moreSuggestions: { suggestFor: ['inspect'] } },
  short: "Summarize an object's settings, state and recent events",
  group: 'Troubleshooting and Debugging Commands',
  usage: '(-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME) [options]',
  completes: 'resources',
  flags: [
    ...filenameFlags,
    selectorFlags[0]!,
    allNamespacesFlag,
    defineFlag('show-events', 'bool', 'If false, leave out the Events section.', { initial: 'true' }),
    defineFlag('chunk-size', 'int', 'How many objects to fetch per request. 0 fetches all at once.', { initial: '500' }),
  ],
  run,
};
