/** Serves the lab's built-in copies of well-known manifests under their Internet URLs. The manifests are loaded on first use. */
import type { Process } from '#host';
import { chooseVersion } from '#releases';
import { POD_NETWORK_ADVICE, unsupportedNetworkIn } from '#rules';

/** The URL of the lab's Helm chart repository. It's defined here so that curl can recognize it without loading Helm. */
export const CHART_REPOSITORY_URL = 'https://charts.tabernetes.example';

/** Whether a URL is in one of the built-in chart repositories: the lab's own, Cilium's or Calico's. */
export const isBuiltInChartUrl = ({ host, pathname }: URL): boolean =>
  /^(?:helm\.cilium\.io|charts\.tabernetes\.example|(?:docs\.projectcalico\.org|(?:projectcalico\.)?docs\.tigera\.io)(?:\/calico)?\/charts)\//.test(
    host + pathname,
  );

/** The folders in which Calico has published its manifests. */
const CALICO_MANIFESTS =
  /^(?:raw\.githubusercontent\.com\/projectcalico\/calico\/.+\/manifests|(?:docs\.projectcalico\.org|(?:projectcalico\.)?docs\.tigera\.io|calico-v3-\d+\.netlify\.app)\/(?:.+\/)?(?:manifests|installation\/hosted(?:\/.+)?))\/[^/]+$/;

/** The URLs of Weave Net's manifest, including those of its community fork. */
const WEAVE_MANIFEST =
  /^(?:(?:cloud\.weave\.works|reweave\.azurewebsites\.net)\/k8s\/(?:[^/]+\/)?net(?:\.yaml)?|git\.io\/weave-kube[^/]*|(?:github|raw\.githubusercontent)\.com\/(?:weaveworks|rajch)\/weave\/.+\/weave-daemonset-k8s[^/]*\.yaml)$/;

/** The URLs of the Kubernetes documentation's examples and of flannel's manifest. */
const EXAMPLE_URLS: readonly RegExp[] = [
  /^https?:\/\/(?:www\.)?(?:k8s|kubernetes)\.io\/(?:[a-z-]+\/)?examples\/(.+)$/,
  /^https?:\/\/raw\.githubusercontent\.com\/kubernetes\/website\/(?:refs\/heads\/)?[^/]+\/content\/[a-z-]+\/examples\/(.+)$/,
  /^https?:\/\/github\.com\/flannel-io\/flannel\/releases\/(?:latest\/download|download\/[^/]+)\/(.+)$/,
  /^https?:\/\/raw\.githubusercontent\.com\/(?:flannel-io|coreos)\/flannel\/(?:refs\/(?:heads|tags)\/)?[^/]+\/Documentation\/(.+)$/,
  /^https?:\/\/github\.com\/kubernetes\/website\/raw\/[^/]+\/content\/[a-z-]+\/examples\/(.+)$/,
];

const METRICS_SERVER =
  /^https:\/\/github\.com\/kubernetes-sigs\/metrics-server\/releases\/(?:latest\/download|download\/v\d+\.\d+\.\d+)\/components\.yaml$/;
const METRICS_SERVER_PATH = 'addons/metrics-server.yaml';
/**
 * Matches each "Added for the lab" comment in an add-on, and the line after it. They're removed when the add-on is served under its
 * upstream URL, because tutorials expect the learner to add `--kubelet-insecure-tls`.
 */
const ADDED_FOR_LAB = /^ *# Added for the lab:.*\n(?: *#.*\n)*.*\n/gm;

/** The URLs of ingress-nginx's manifests, one for each provider. */
const INGRESS_NGINX =
  /^https:\/\/(?:raw\.githubusercontent\.com\/kubernetes\/ingress-nginx\/.+\/deploy\/static\/provider\/.+\/deploy|kind\.sigs\.k8s\.io\/examples\/ingress\/deploy-ingress-nginx)\.yaml$/;
/** The URLs of the Gateway API's standard CRDs. The lab serves its own CRDs for every release. */
const GATEWAY_API =
  /^https:\/\/github\.com\/kubernetes-sigs\/gateway-api\/releases\/(?:latest\/download|download\/v1\.\d+\.\d+)\/standard-install\.yaml$/;
/** The URLs of the Gateway API and NGINX Gateway Fabric kustomizations that install the Gateway API's CRDs. */
const GATEWAY_BASES =
  /^https:\/\/raw\.githubusercontent\.com\/(?:kubernetes-sigs\/gateway-api\/(?!v0\.)[^/]+\/config\/crd|nginx(?:inc)?\/nginx-gateway-fabric\/[^/]+\/config\/crd\/gateway-api\/standard)\/kustomization\.yaml$/;
const GATEWAY_KUSTOMIZATION =
  'resources:\n- https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml\n';
/**
 * A quick test for hosts that may have a built-in manifest. Every curl request calls `examplePage`, and most are for cluster addresses.
 */
const MANIFEST_HOSTS = /\.(?:io|com|org|works|app|net)$/;

const loadIngressNginx = () => import('./ingress-nginx.ts');
const loadPodNetworks = () => import('#pod-networks/manifests');
const loadExamples = () => import('./examples.ts');

/** Returns the example's path for a URL, such as `pods/simple-pod.yaml`, or undefined for other URLs. */
export function examplePath(url: URL): string | undefined {
  const address = `${url.origin}${url.pathname}`;
  if (METRICS_SERVER.test(address)) return METRICS_SERVER_PATH;
  return EXAMPLE_URLS.map((pattern) => pattern.exec(address)?.[1]).find((path) => path !== undefined);
}

/** The projects of which the lab has one version, and where their manifests name it. */
const SINGLE_VERSIONS: Readonly<Record<string, RegExp>> = {
  flannel: /\/flannel:(v\S+)/,
  'gateway-api': /\/bundle-version: (v\S+)/,
  'metrics-server': /\/metrics-server:(v\S+)/,
};

/** Returns the manifest, after a note if its URL names another version. */
async function withVersionNote({ stderr }: Process, { pathname }: URL, manifest: string): Promise<string> {
  const [, project = '', wanted] = /^\/[^/]+\/([^/]+)\/(?:.+\/)?(v\d+\.\d+\.\d+)\//.exec(pathname) ?? [];
  const own = Object.hasOwn(SINGLE_VERSIONS, project) ? SINGLE_VERSIONS[project]!.exec(manifest)?.[1] : undefined;
  if (wanted && own) await chooseVersion(stderr, project, [own], wanted);
  return manifest;
}

/** Returns the built-in manifest for a URL, or undefined if the lab has none. */
export async function examplePage(process: Process, url: URL): Promise<string | undefined> {
  if (!MANIFEST_HOSTS.test(url.hostname)) return undefined;
  const address = url.host + url.pathname;
  if (CALICO_MANIFESTS.test(address)) return (await process.load(loadPodNetworks)).calicoFile(process.stderr, url);
  if (WEAVE_MANIFEST.test(address)) {
    const { text, notes } = (await process.load(loadPodNetworks)).weaveFile(url);
    for (const note of notes) await process.stderr.write(`(${note})\n`);
    return text;
  }
  const plugin = unsupportedNetworkIn(address);
  if (plugin) await process.stderr.write(`(The lab doesn't simulate ${plugin}. ${POD_NETWORK_ADVICE})\n`);
  const withoutQuery = url.origin + url.pathname;
  if (INGRESS_NGINX.test(withoutQuery)) {
    const { ingressNginxManifest } = await process.load(loadIngressNginx);
    return ingressNginxManifest(await process.asset('ingress-nginx'), url);
  }
  if (GATEWAY_API.test(withoutQuery)) return withVersionNote(process, url, await process.asset('gateway-crds'));
  if (GATEWAY_BASES.test(withoutQuery)) return GATEWAY_KUSTOMIZATION;
  const path = examplePath(url);
  if (path === undefined) return undefined;
  if (path === METRICS_SERVER_PATH)
    return withVersionNote(process, url, (await process.asset('metrics-server')).replace(ADDED_FOR_LAB, ''));
  const example = (await process.load(loadExamples)).exampleManifest(path);
  return example && withVersionNote(process, url, example);
}
