/** Reads static pods from `staticPodURL`, which serves a Pod or a PodList. While the URL fails, its last pods keep running. */
import type { Pod } from '#api';
import { createHttpClient, lookUp } from '#host';
import { errorMessage } from '#stdlib';
import { readYaml } from '#stdlib/yaml';
import type { KubeletContext } from './context.ts';
import { acceptedPod, loadPodDefaults, podOfManifest } from './static-pods.ts';

const TIMEOUT_MS = 10_000;
const SYSTEM_CAS = '/etc/ssl/certs/ca-certificates.crt';

async function download({ process, settings }: KubeletContext): Promise<string> {
  const { files, crypto, network, clock } = process;
  const { protocol, host, hostname, port, pathname, search } = new URL(settings.staticPodUrl);
  if (!/^https?:$/.test(protocol)) throw new Error(`unsupported protocol scheme "${protocol.slice(0, -1)}"`);
  const [address] = await lookUp(process, hostname);
  const tls = protocol === 'https:' && {
    serverName: hostname,
    rootCas: files.stat(SYSTEM_CAS) ? crypto.certificatesFromPem(files.readText(SYSTEM_CAS)) : [],
  };
  const client = createHttpClient(network, clock, { address: address!, port: Number(port || (tls ? 443 : 80)), ...tls });
  try {
    const response = await client.request({ method: 'GET', path: pathname + search, headers: [['host', host]] }, { timeoutMs: TIMEOUT_MS });
    if (response.status !== 200) throw new Error(`status ${response.status}`);
    return await response.text();
  } finally {
    client.close();
  }
}

async function podsIn(text: string, context: KubeletContext): Promise<Pod[]> {
  const { process, settings } = context;
  if (text === '') return [];
  const { applyPodDefaults } = await process.load(loadPodDefaults);
  const list = readYaml(text) as { kind?: string; items?: object[] } | null;
  const manifests =
    list?.kind === 'PodList' ? (list.items ?? []).map((item) => JSON.stringify({ apiVersion: 'v1', kind: 'Pod', ...item })) : [text];
  return manifests.flatMap((manifest) => {
    const pod = podOfManifest(
      readYaml(manifest),
      settings.staticPodUrl,
      settings.nodeName,
      process.crypto,
      process.clock.wallMs(),
      applyPodDefaults,
      'http',
    );
    return acceptedPod(context, pod, (message) => logFailure(context, message)) ?? [];
  });
}

const logFailure = ({ process, settings }: KubeletContext, message: string): void =>
  process.telemetry.log('warning', `"Failed to read pods from URL" err=${JSON.stringify(`${settings.staticPodUrl}: ${message}`)}`);

/** Calls `onPods` with all pods of the URL after each download. */
export function pollManifestUrl(context: KubeletContext, onPods: (pods: readonly Pod[]) => void): void {
  void download(context)
    .then((text) => podsIn(text, context))
    .then(onPods, (error: unknown) => logFailure(context, errorMessage(error)))
    .then(() => context.process.clock.after(context.settings.httpCheckFrequencyMs, () => pollManifestUrl(context, onPods)));
}
