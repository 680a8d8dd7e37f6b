/** The registry hosts that exist in the lab, and the repository names that are aliases for others. */
import { repositoryOf, type ImageReference } from '#containerd/oci';

/** Old names and mirrors. The prefix `from` is replaced with `to`. */
const REDIRECTS: readonly (readonly [from: string, to: string])[] = [
  // CoreDNS needs its own rule, because kubeadm uses `coredns/coredns` only in the official registry, and plain `coredns` in mirrors.
  ['registry.aliyuncs.com/google_containers/coredns', 'registry.k8s.io/coredns/coredns'],
  ['registry.aliyuncs.com/google_containers/', 'registry.k8s.io/'],
  ['registry.cn-hangzhou.aliyuncs.com/google_containers/coredns', 'registry.k8s.io/coredns/coredns'],
  ['registry.cn-hangzhou.aliyuncs.com/google_containers/', 'registry.k8s.io/'],
  ['k8s.gcr.io/', 'registry.k8s.io/'],
  ['gcr.io/google-containers/', 'registry.k8s.io/'],
  ['gcr.io/google_containers/', 'registry.k8s.io/'],
  ['gcr.io/kubernetes-e2e-test-images/', 'registry.k8s.io/e2e-test-images/'],
  ['gcr.io/google_samples/', 'gcr.io/google-samples/'],
  ['us-docker.pkg.dev/google-samples/containers/gke/', 'gcr.io/google-samples/'],
  ['gcr.io/k8s-minikube/kubernetes-bootcamp', 'gcr.io/google-samples/kubernetes-bootcamp'],
  ['public.ecr.aws/docker/', 'docker.io/'],
  ['public.ecr.aws/nginx/nginx', 'docker.io/library/nginx'],
  ['public.ecr.aws/bitnami/', 'docker.io/bitnami/'],
  ['docker.io/bitnamilegacy/', 'docker.io/bitnami/'],
  ['mirror.gcr.io/', 'docker.io/'],
  ['registry.hub.docker.com/', 'docker.io/'],
  ['registry-1.docker.io/', 'docker.io/'],
  ['quay.io/quay/busybox', 'docker.io/library/busybox'],
  ['quay.io/prometheus/busybox', 'docker.io/library/busybox'],
];

/** Applies REDIRECTS to a reference. */
export function servedReference(reference: ImageReference): ImageReference {
  const repository = repositoryOf(reference);
  const redirect = REDIRECTS.find(([from]) => repository.startsWith(from));
  if (!redirect) return reference;
  const [registry, ...path] = (redirect[1] + repository.slice(redirect[0].length)).split('/');
  return { ...reference, registry: registry!, path: path.join('/') };
}

/** The known hosts: public registries, and cloud providers' customer registries. */
const HOSTS: readonly RegExp[] = [
  /^(docker|quay|ghcr|gcr|icr|nvcr|lscr)\.io$/,
  /^(registry\.k8s\.io|k8s\.gcr\.io)$/,
  /^((us|eu|asia|marketplace)\.gcr|[\w-]+\.azurecr|[\w-]+\.ocir|[\w-]+\.icr|[\w-]+\.jfrog|[\w-]+\.kubesphere)\.io$/,
  /^([\w-]+-)?docker\.pkg\.(dev|github\.com)$/,
  /^(mcr\.microsoft|registry\.(gitlab|digitalocean)|[\w.-]+\.aliyuncs|docker\.pkg\.github)\.com$/,
  /^(public\.ecr\.aws|\d{12}\.dkr\.ecr\.[\w-]+\.amazonaws\.com|602401143452\.dkr\.ecr\.[\w-]+\.amazonaws\.com)$/,
  /^(cr\.(l5d|fluentbit|jaegertracing|weaviate)|reg\.kyverno|registry\.istio|oci\.external-secrets|docker\.dragonflydb)\.io$/,
  /^((docker\.(redpanda|gitea)|registry\.(suse|rancher|developers\.crunchydata)|ecr-public\.aws)\.com|(codeberg|registry\.fedoraproject)\.org)$/,
  /^(docker\.elastic\.co|cgr\.dev|xpkg\.upbound\.io|docker\.n8n\.io|registry\.(access\.)?redhat\.(com|io)|container-registry\.oracle\.com)$/,
];

export const isRegistry = (host: string): boolean => HOSTS.some((pattern) => pattern.test(host));

/** Repositories that require a login, as the conformance suite expects. */
export const isPrivate = (repository: string): boolean =>
  /^gcr\.io\/(authenticated-image-pulling|k8s-authenticated-test)\//.test(repository);
