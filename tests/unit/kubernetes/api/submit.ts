/** Creates or updates a networking, storage or cluster object. The tests expect the errors and defaults of kube-apiserver 1.33.4. */
import { beforeCreate, beforeUpdate, kindOf, warningsFor } from '#api';
import { formatFieldError, type KubeObject } from '#apimachinery';
import { CURRENT, releaseNamed } from '#releases';
import { defaulted } from './errors-of.ts';

const context = { release: releaseNamed(CURRENT), nowMs: 0, newUid: () => 'uid', randomSuffix: () => 'abcde' };
const groups: Readonly<Record<string, string>> = {
  EndpointSlice: 'discovery',
  IngressClass: 'networking',
  NetworkPolicy: 'networking',
  ServiceCIDR: 'networking',
  StorageClass: 'storage',
  CSIDriver: 'storage',
  CSINode: 'storage',
  VolumeAttachment: 'storage',
  RuntimeClass: 'node',
  Event: 'events',
  CertificateSigningRequest: 'certificates',
};

/** Creates an object from `body` and, if there is a `change`, updates it with those top-level fields. */
export function write(
  name: string,
  body: object,
  change?: object,
  subresource?: string,
): { object: KubeObject; errors: string[]; warnings: string[] } {
  const apiVersion = groups[name] ? `${groups[name]}.k8s.io/v1` : 'v1';
  const kind = kindOf(apiVersion, name)!;
  const metadata = { name: 'x', resourceVersion: '1', ...(kind.scope === 'Namespaced' && { namespace: 'default' }) };
  const created = defaulted(apiVersion, name, { metadata, ...body });
  const errors = beforeCreate(kind, created, context).map(formatFieldError);
  if (!change) return { object: created, errors, warnings: warningsFor(kind, created, releaseNamed(CURRENT)) };
  const object = defaulted(apiVersion, name, { ...created, ...change });
  const route = kind.subresources.find((each) => each.name === subresource);
  return { object, errors: beforeUpdate(kind, object, created, context, route).map(formatFieldError), warnings: [] };
}
