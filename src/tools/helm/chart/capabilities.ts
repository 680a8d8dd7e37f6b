/** The cluster that `helm template`, `helm lint` and `helm install --dry-run=client` assume, because they don't connect to one. */
import { quoteGo, type Flags } from '#stdlib';
import { defineFlag, HelmError } from '../command.ts';
import { HELM_VERSION } from '../version.ts';

/** The versions of each API group that Helm 4.2 knows, in its order. */
const GROUP_VERSIONS: Readonly<Record<string, string>> = {
  'admissionregistration.k8s.io': 'v1 v1alpha1 v1beta1',
  'internal.apiserver.k8s.io': 'v1alpha1',
  apps: 'v1 v1beta1 v1beta2',
  'authentication.k8s.io': 'v1 v1alpha1 v1beta1',
  'authorization.k8s.io': 'v1 v1beta1',
  autoscaling: 'v1 v2',
  batch: 'v1 v1beta1',
  'certificates.k8s.io': 'v1 v1beta1 v1alpha1',
  'coordination.k8s.io': 'v1alpha2 v1beta1 v1',
  'discovery.k8s.io': 'v1 v1beta1',
  'events.k8s.io': 'v1 v1beta1',
  extensions: 'v1beta1',
  'flowcontrol.apiserver.k8s.io': 'v1 v1beta1 v1beta2 v1beta3',
  'networking.k8s.io': 'v1 v1beta1',
  'node.k8s.io': 'v1 v1alpha1 v1beta1',
  policy: 'v1 v1beta1',
  'rbac.authorization.k8s.io': 'v1 v1beta1 v1alpha1',
  'resource.k8s.io': 'v1 v1beta2 v1beta1 v1alpha3',
  'scheduling.k8s.io': 'v1alpha2 v1beta1 v1',
  'storage.k8s.io': 'v1beta1 v1 v1alpha1',
  'storagemigration.k8s.io': 'v1beta1',
  'apiextensions.k8s.io': 'v1beta1 v1',
};

export const KUBE_VERSION_FLAG = defineFlag('kube-version', 'string', 'the Kubernetes version to assume');

/** The data behind `.Capabilities` in templates. */
export interface Capabilities {
  readonly kubeVersion: string;
  readonly apiVersions: readonly string[];
}

/** Returns a version with its `v`, and with any suffix such as `-gke.100`. */
function parseKubeVersion(text: string): string {
  const refuse = (reason: string): HelmError => new HelmError(`invalid kube version '${text}': ${reason}`);
  const numbers = /^\s*v?(\d+(?:\.\d+)*)/.exec(text)?.[1]?.split('.');
  if (!numbers) throw refuse(`could not parse ${quoteGo(text)} as version`);
  if (numbers.length < 2) throw refuse(`illegal version string ${quoteGo(text)}`);
  if (/^0\d/.test(numbers[0]!)) throw refuse(`illegal zero-prefixed version component ${quoteGo(numbers[0]!)} in ${quoteGo(text)}`);
  return text.trim().replace(/^v?/, 'v');
}

/** Returns Helm's built-in capabilities, with the version from --kube-version. Throws HelmError. */
export function assumedCapabilities(flags: Flags, moreApiVersions: readonly string[] = []): Capabilities {
  const known = Object.entries(GROUP_VERSIONS).flatMap(([group, versions]) => versions.split(' ').map((version) => `${group}/${version}`));
  return {
    kubeVersion: parseKubeVersion(flags.text('kube-version') || `${HELM_VERSION.KubeClientVersion}.0`),
    apiVersions: ['v1', ...known, ...moreApiVersions],
  };
}
