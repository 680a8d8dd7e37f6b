/**
 * The Node authorizer limits a kubelet to its own Node, Lease and pods, the objects that those pods reference, and a few fixed rules.
 * References are looked up in the pod cache.
 */
import { claimNamesOf, kindByGroupKind, ownImageOf, type Kind, type Pod } from '#api';
import type { Release } from '#releases';
import { allContainers } from '#rules';
import type { User } from '../authentication/user.ts';
import type { WatchCaches } from '../watch-cache/caches.ts';
import type { Attributes, Decision } from './attributes.ts';
import { nodeRules } from '../bootstrap/node-rules.ts';
import { inRelease } from '../bootstrap/policy.ts';
import { ruleAllows } from './rules.ts';

const nodePrefix = 'system:node:';

/** Returns the node name if the user is a kubelet, and '' otherwise. */
export function nodeOf(user: User): string {
  return user.groups.includes('system:nodes') && user.name.startsWith(nodePrefix) ? user.name.slice(nodePrefix.length) : '';
}

const readVerbs: readonly string[] = ['get', 'list', 'watch'];
const allow: Decision = { allowed: true, reason: '' };
const deny = (reason: string): Decision => ({ allowed: false, reason });

/** Whether a selector targets the ConfigMaps that define one of a pod's images. */
const selectsImageOf = (pod: Pod, selector: string): boolean =>
  [...allContainers(pod.spec).map(({ image }) => image), ...(pod.spec?.volumes ?? []).map(({ image }) => image?.reference)].some(
    (image = '') => ownImageOf(image)?.labelSelector === selector,
  );

/** Whether a pod references the given Secret, ConfigMap or claim in its namespace. */
function podReferences(pod: Pod, resource: string, name: string): boolean {
  const { spec } = pod;
  if (!spec) return false;
  const volumes = spec.volumes ?? [];
  const containers = allContainers(pod.spec);
  if (resource === 'persistentvolumeclaims') return claimNamesOf(pod).includes(name);
  if (resource === 'secrets') {
    return (
      (spec.imagePullSecrets ?? []).some((secret) => secret.name === name) ||
      volumes.some(
        (volume) => volume.secret?.secretName === name || (volume.projected?.sources ?? []).some((source) => source.secret?.name === name),
      ) ||
      containers.some(
        (container) =>
          (container.env ?? []).some((variable) => variable.valueFrom?.secretKeyRef?.name === name) ||
          (container.envFrom ?? []).some((source) => source.secretRef?.name === name),
      )
    );
  }
  return (
    volumes.some(
      (volume) => volume.configMap?.name === name || (volume.projected?.sources ?? []).some((source) => source.configMap?.name === name),
    ) ||
    containers.some(
      (container) =>
        (container.env ?? []).some((variable) => variable.valueFrom?.configMapKeyRef?.name === name) ||
        (container.envFrom ?? []).some((source) => source.configMapRef?.name === name),
    )
  );
}

function hasTerm(selector: string | undefined, field: string, value: string): boolean {
  return (selector ?? '').split(',').some((term) => term.trim() === `${field}=${value}` || term.trim() === `${field}==${value}`);
}

const authorizeNode = (node: string, { verb, subresource, name }: Attributes): Decision => {
  if (subresource === 'status') return verb === 'update' || verb === 'patch' ? allow : deny('');
  if (subresource) return deny('');
  if (verb === 'create' || verb === 'update' || verb === 'patch') return allow;
  if (!readVerbs.includes(verb)) return deny('');
  if (name === node) return allow;
  return deny(
    name
      ? `node '${node}' cannot read '${name}', only its own Node object`
      : `node '${node}' cannot read all nodes, only its own Node object`,
  );
};

const authorizeLease = (node: string, { namespace, name, verb, subresource }: Attributes): Decision => {
  if (subresource) return deny('');
  if (namespace !== 'kube-node-lease') return deny('can only access leases in the "kube-node-lease" system namespace');
  return verb === 'create' || name === node ? allow : deny('can only access node lease with the same name as the requesting node');
};

export function createNodeAuthorizer(caches: WatchCaches, release: Release): (attributes: Attributes) => Decision | undefined {
  const rules = inRelease(release, nodeRules);
  const podKind = kindByGroupKind('', 'Pod') as Kind | undefined;
  const hasPod = (nodeName: string, matches: (pod: Pod) => boolean): boolean => {
    const versions = podKind ? caches.of(podKind).list({ nodeName }) : [];
    return versions.some((version) => matches(version.trimmed as Pod));
  };

  const authorizeNamed = (node: string, attributes: Attributes): Decision => {
    const { verb, name, namespace, resource, subresource, labelSelector } = attributes;
    if (!readVerbs.includes(verb)) return deny(`can only get individual resources of this type`);
    if (subresource) return deny('cannot get subresource');
    if (resource === 'configmaps' && verb === 'list' && labelSelector && hasPod(node, (pod) => selectsImageOf(pod, labelSelector)))
      return allow;
    if (!name) return deny('can only list/watch with a single name');
    const related = hasPod(node, (pod) => pod.metadata.namespace === namespace && podReferences(pod, resource, name));
    return related ? allow : deny(`no relationship found between node '${node}' and this object`);
  };
  const authorizePod = (node: string, attributes: Attributes): Decision => {
    const { verb, subresource, fieldSelector, namespace, name } = attributes;
    if (subresource === 'status') return verb === 'update' || verb === 'patch' ? allow : deny('');
    if (subresource === 'eviction') return verb === 'create' ? allow : deny('');
    if (subresource) return deny('');
    if (verb === 'create' || verb === 'delete') return allow;
    if (verb === 'list' || verb === 'watch') {
      return hasTerm(fieldSelector, 'spec.nodeName', node) ? allow : deny('can only list/watch pods with spec.nodeName field selector');
    }
    if (verb !== 'get') return deny('');
    const isOwn = hasPod(node, (pod) => pod.metadata.namespace === namespace && pod.metadata.name === name);
    return isOwn ? allow : deny(`no relationship found between node '${node}' and this object`);
  };
  const authorizeToken = (node: string, { verb, namespace, name }: Attributes): Decision => {
    if (verb !== 'create') return deny('can only create tokens for individual service accounts');
    const uses = hasPod(node, (pod) => pod.metadata.namespace === namespace && (pod.spec?.serviceAccountName ?? 'default') === name);
    return uses ? allow : deny(`no relationship found between node '${node}' and this object`);
  };
  return (attributes) => {
    const node = nodeOf(attributes.user);
    if (!node) return undefined;
    if (attributes.isResource) {
      const { group, resource, subresource } = attributes;
      if (group === '') {
        // A kubelet can report volume expansion on any claim that it can read.
        if (resource === 'persistentvolumeclaims' && subresource === 'status' && ['update', 'patch'].includes(attributes.verb))
          return authorizeNamed(node, { ...attributes, verb: 'get', subresource: '' });
        if (resource === 'secrets' || resource === 'configmaps' || resource === 'persistentvolumeclaims')
          return authorizeNamed(node, attributes);
        if (resource === 'nodes') return authorizeNode(node, attributes);
        if (resource === 'pods') return authorizePod(node, attributes);
        if (resource === 'serviceaccounts' && subresource === 'token') return authorizeToken(node, attributes);
      }
      if (group === 'coordination.k8s.io' && resource === 'leases') return authorizeLease(node, attributes);
    }
    return rules.some((rule) => ruleAllows(rule, attributes)) ? allow : deny('');
  };
}
