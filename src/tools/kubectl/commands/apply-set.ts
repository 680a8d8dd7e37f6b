/**
 * `kubectl apply --prune --applyset`. Every member of an ApplySet has a label with the set's ID. A parent object, usually a Secret, lists
 * the members' kinds and namespaces, so that the next apply knows where to look for members that have left the manifests.
 */
import { StatusError, type KubeObject } from '#apimachinery';
import { klogLine } from '#client';
import { encodeBase64Url, errorMessage } from '#stdlib';
import type { Invocation } from '../command.ts';
import type { DeleteOptions } from '../deletion.ts';
import { apiVersionOfResource, goResource, groupResource, isNotFound, pathOf, type ApiResource } from '../discovery.ts';
import { dryRunOf, fieldValidationOf } from '../dry-run.ts';
import { CommandError } from '../errors.ts';
import type { Session } from '../session.ts';
import { withType, type Info, type Target } from '../targets.ts';
import { clientVersionOf } from '../version.ts';
import { deletePruned } from './prune.ts';

const PREFIX = 'applyset.kubernetes.io';
const ID = `${PREFIX}/id`;
const PART_OF = `${PREFIX}/part-of`;
const TOOLING = `${PREFIX}/tooling`;
const KINDS = `${PREFIX}/contains-group-kinds`;
const NAMESPACES = `${PREFIX}/additional-namespaces`;
const MANAGER = 'kubectl-applyset';

interface ApplySet {
  readonly resource: ApiResource;
  readonly namespace: string | undefined;
  readonly name: string;
  readonly id: string;
}

/** The resource types and namespaces in which an ApplySet may have members. */
interface MemberScope {
  readonly resources: readonly ApiResource[];
  readonly namespaces: readonly (string | undefined)[];
}

const groupKind = ({ kind, group }: ApiResource): string => (group ? `${kind}.${group}` : kind);
const isBuiltInParent = (resource: ApiResource): boolean => ['Secret', 'ConfigMap'].includes(groupKind(resource));
const splitList = (text = ''): string[] => text.split(',').filter(Boolean);
const joinList = (items: readonly (string | undefined)[]): string => [...new Set(items)].filter(Boolean).sort().join(',');

async function canBeParent(session: Session, resource: ApiResource): Promise<boolean> {
  if (isBuiltInParent(resource)) return true;
  const { items } = await session.json<{ items: KubeObject[] }>({
    method: 'GET',
    path: '/apis/apiextensions.k8s.io/v1/customresourcedefinitions',
    query: { labelSelector: `${PREFIX}/is-parent-type` },
  });
  return items.some(({ metadata }) => metadata.name === groupResource(resource));
}

/** Returns the set that --applyset names. Throws CommandError if it doesn't fit the other flags. */
async function applySetOf({ session, flags }: Invocation): Promise<ApplySet> {
  const reference = flags.text('applyset');
  const [, type = 'secrets', name = ''] = /^(?:([^/]*)\/)?(.*)$/s.exec(reference)!;
  const resource = await session.discovery.findResource(type);
  if (!name || !resource) {
    const [plural, ...group] = type.split('.');
    const reason = name ? `no matches for ${group.join('.')}/, Resource=${plural}` : 'name cannot be blank';
    throw new CommandError(`invalid parent reference "${reference}": ${reason}`);
  }
  if (!flags.on('prune')) throw new CommandError('--applyset requires --prune');
  const namespace = resource.scope === 'Namespaced' ? session.namespace : undefined;
  if (namespace && !session.namespaceGiven) throw new CommandError('namespace is required to use namespace-scoped ApplySet');
  if (!(await canBeParent(session, resource)))
    throw new CommandError(`resource "${goResource(resource)}" is not permitted as an ApplySet parent`);
  const clash = flags.on('all')
    ? 'all'
    : flags.text('selector')
      ? 'selector'
      : flags.list('prune-allowlist').length > 0 && 'prune-allowlist';
  if (clash) throw new CommandError(`--${clash} is incompatible with --applyset`);
  const digest = session.process.crypto.sha256([name, namespace, resource.kind, resource.group].join('.'));
  return { resource, namespace, name, id: `applyset-${encodeBase64Url(digest)}-v1` };
}

function asMember({ id }: ApplySet, object: KubeObject): KubeObject {
  const { labels } = object.metadata;
  if (labels?.[PART_OF] !== undefined) throw new CommandError(`ApplySet label "${PART_OF}" already set in input data`);
  return { ...object, metadata: { ...object.metadata, labels: { ...labels, [PART_OF]: id } } };
}

/** Returns the reason that an existing object can't be this set's parent, if any. */
function parentProblem({ metadata }: KubeObject, id: string): string | undefined {
  const [tool, found] = [metadata.annotations?.[TOOLING]?.replace(/\/[^/]*$/, ''), metadata.labels?.[ID]];
  if (tool === undefined) return `already exists and is missing required annotation "${TOOLING}"`;
  if (tool !== 'kubectl') return `already exists and is managed by tooling "${tool}" instead of "kubectl"`;
  if (found === undefined) return `exists and does not have required label ${ID}`;
  return found === id ? undefined : `exists and has incorrect value for label "${ID}" (got: ${found}, want: ${id})`;
}

/** Reads the member kinds and namespaces that the previous apply recorded on the parent object. */
async function readMemberScope(session: Session, { resource, namespace, name, id }: ApplySet): Promise<MemberScope> {
  const title = `"${resource.plural}.${resource.group}/${name}"`;
  let parent: KubeObject;
  try {
    parent = await session.json<KubeObject>({ method: 'GET', path: pathOf(resource, namespace, name) });
  } catch (error) {
    if (!isNotFound(error)) throw new CommandError(`failed to fetch ApplySet parent object ${title}: ${errorMessage(error)}`);
    if (isBuiltInParent(resource)) return { resources: [], namespaces: [] };
    throw new CommandError('custom resource ApplySet parents cannot be created automatically');
  }
  const problem = parentProblem(parent, id);
  if (problem) throw new CommandError(`ApplySet parent object ${title} ${problem}`);
  const refuse = (reason: string): never => {
    throw new CommandError(`parsing ApplySet annotation on ${title}: ${reason}`);
  };
  const annotations = parent.metadata.annotations!;
  const kinds = annotations[KINDS] ?? refuse(`kubectl requires the "${KINDS}" annotation to be set on all ApplySet parent objects`);
  const served = await session.discovery.resources();
  const resources = splitList(kinds).map((text) => {
    const [kind, ...group] = text.split('.');
    const missing = `could not find mapping for kind in "${KINDS}" annotation: no matches for kind "${kind}" in group "${group.join('.')}"`;
    return served.find((each) => groupKind(each) === text) ?? refuse(missing);
  });
  return { resources, namespaces: [...new Set([...splitList(namespace), ...splitList(annotations[NAMESPACES])])] };
}

/**
 * Records the members' kinds and namespaces on the parent object. Until pruning is done, also pass the `earlier` ones, so that the old
 * members can still be found if the apply fails.
 */
async function writeMemberScope(
  { session, flags }: Invocation,
  set: ApplySet,
  members: readonly Target[],
  earlier?: MemberScope,
): Promise<void> {
  const dryRun = dryRunOf(flags);
  if (dryRun === 'client') return;
  const { resource, namespace, name, id } = set;
  const annotations = {
    [TOOLING]: `kubectl/${clientVersionOf(session.process).gitVersion}`,
    [KINDS]: joinList([...members.map((each) => each.resource), ...(earlier?.resources ?? [])].map(groupKind)),
    [NAMESPACES]: joinList([...members.map((each) => each.namespace), ...(earlier?.namespaces ?? [])].filter((each) => each !== namespace)),
  };
  const send = (force: boolean): Promise<unknown> =>
    session.json({
      method: 'PATCH',
      path: pathOf(resource, namespace, name),
      query: { fieldManager: MANAGER, fieldValidation: fieldValidationOf(flags), force, dryRun: dryRun === 'server' ? 'All' : undefined },
      contentType: 'application/apply-patch+yaml',
      body: {
        apiVersion: apiVersionOfResource(resource),
        kind: resource.kind,
        metadata: { name, namespace, annotations, labels: { [ID]: id } },
      },
    });
  await send(false)
    .catch(async (error: unknown) => {
      if (!(error instanceof StatusError) || error.status.reason !== 'Conflict') throw error;
      const warning = `WARNING: failed to update ApplySet: ${error.message}\nApplySet field manager ${MANAGER} should own these fields. Retrying with conflicts forced.`;
      await session.err(klogLine('warning', session.nowMs(), session.process.pid, 'applyset.go:447', warning));
      return send(true);
    })
    .catch((error: unknown) => {
      throw new CommandError(`failed to update ApplySet: ${errorMessage(error)}`);
    });
}

/** Returns the members that aren't among the objects just applied. */
async function formerMembers(session: Session, { id }: ApplySet, earlier: MemberScope, applied: readonly KubeObject[]): Promise<Info[]> {
  const kept = new Set(applied.map(({ metadata }) => metadata.uid));
  const query = { labelSelector: `${PART_OF}=${id}` };
  const found: Info[] = [];
  for (const resource of earlier.resources) {
    for (const namespace of resource.scope === 'Namespaced' ? earlier.namespaces : [undefined]) {
      const { items } = await session.json<{ items: KubeObject[] }>({ method: 'GET', path: pathOf(resource, namespace), query });
      for (const item of items)
        if (!kept.has(item.metadata.uid)) found.push({ resource, namespace, name: item.metadata.name, object: withType(item, resource) });
    }
  }
  return found;
}

/** The steps that an ApplySet adds to an apply, in their order. */
interface ApplySetSteps {
  label(object: KubeObject): KubeObject;
  /** Records the members on the parent object. Call it before applying them, and call the returned function afterward to prune. */
  begin(members: readonly Target[]): Promise<(applied: readonly KubeObject[]) => Promise<void>>;
}

export async function openApplySet(invocation: Invocation, deleteOptions: DeleteOptions): Promise<ApplySetSteps> {
  const { session } = invocation;
  const set = await applySetOf(invocation);
  return {
    label: (object) => asMember(set, object),
    async begin(members) {
      const earlier = await readMemberScope(session, set);
      await writeMemberScope(invocation, set, members, earlier);
      return async (applied) => {
        await deletePruned(invocation, await formerMembers(session, set, earlier, applied), deleteOptions);
        await writeMemberScope(invocation, set, members);
      };
    },
  };
}
