/** Tests whether pods can still be created while an admission webhook has no working pod, with dry runs of the existing pods. */
import { selectorFromLabelSelector, type LabelSelector } from '#apimachinery';
import { readText } from '#lab/watch';
import { ignoreFailure } from '#stdlib';
import { keyOf, type KubeObject, type PodObject } from '#diagnoses';
import type { Copy } from './copy.ts';
import { requireAnswer } from './reading.ts';
import { selects, type Routes, type Service } from './services.ts';
import type { Workload } from './workloads.ts';

const CONFIGURATIONS = ['mutating', 'validating'].map((kind) => `/apis/admissionregistration.k8s.io/v1/${kind}webhookconfigurations`);
/** The most workloads whose pods are tried. */
const SAMPLES_MAX = 50;
/** The API server waits up to 30 s for a webhook. */
const RETRY_MS = 35_000;

export interface Webhook {
  readonly name: string;
  readonly service: Service;
  /** Whether its `namespaceSelector` leaves out the namespace of its Service. */
  readonly exemptsItself: boolean;
}

interface Configuration {
  readonly webhooks?: readonly {
    readonly name: string;
    readonly namespaceSelector?: LabelSelector;
    readonly clientConfig: { readonly service?: { namespace: string; name: string } };
  }[];
}

export const webhookIn = (message: string | undefined): string | undefined => /failed calling webhook "(.+?)"/.exec(message ?? '')?.[1];

/** Returns the webhooks that run in the cluster. */
export async function listWebhooks(copy: Copy, { services }: Routes): Promise<Webhook[]> {
  const found: Webhook[] = [];
  for (const path of CONFIGURATIONS) {
    const { items } = await requireAnswer(copy, () => copy.request<{ items: Configuration[] }>(path));
    for (const { name, clientConfig, namespaceSelector = {} } of items.flatMap(({ webhooks = [] }) => webhooks)) {
      const service = services.find((each) => clientConfig.service && keyOf(each) === keyOf({ metadata: clientConfig.service }));
      if (!service) continue;
      const { metadata } = await requireAnswer(copy, () => copy.request<KubeObject>(`/api/v1/namespaces/${service.metadata.namespace}`));
      found.push({ name, service, exemptsItself: !selectorFromLabelSelector(namespaceSelector).matches(metadata.labels) });
    }
  }
  return found;
}

export class WebhookTest {
  /** The webhook that refused a pod, by the key of the workload that runs it. */
  readonly refusals = new Map<string, string>();
  readonly #servers: readonly { readonly workload: Workload; readonly names: readonly string[] }[];
  readonly #samples: readonly PodObject[];
  #nextMs = 0;

  constructor(
    private readonly copy: Copy,
    webhooks: readonly Webhook[],
    workloads: readonly Workload[],
  ) {
    const namesOf = ({ before }: Workload): string[] =>
      webhooks.filter(({ service }) => before.some((pod) => selects(service, pod))).map(({ name }) => name);
    this.#servers = workloads.map((workload) => ({ workload, names: namesOf(workload) })).filter(({ names }) => names.length > 0);
    this.#samples = workloads.slice(0, SAMPLES_MAX).map(({ before }) => before[0]!);
  }

  /** Sends the dry runs if a webhook's pods are gone. It doesn't wait for them, because the trial's time has to pass. */
  look(): void {
    const isGone = this.#servers.some(({ workload }) => workload.outages.isOpen && !this.refusals.has(workload.key));
    if (!isGone || this.copy.nowMs < this.#nextMs) return;
    this.#nextMs = this.copy.nowMs + RETRY_MS;
    for (const pod of this.#samples) void ignoreFailure(this.#create(pod), 'an API that is down is another result of the trial');
  }

  async #create({ metadata: { namespace, labels, annotations }, spec }: PodObject): Promise<void> {
    const body = JSON.stringify({ metadata: { generateName: 'drill-', labels, annotations }, spec: { ...spec, nodeName: undefined } });
    const init = { method: 'POST', body, headers: { 'content-type': 'application/json' } };
    const response = await this.copy.fetch(`/api/v1/namespaces/${namespace}/pods?dryRun=All`, init);
    const name = webhookIn((JSON.parse(await readText(response)) as { message?: string }).message) ?? '';
    for (const { workload, names } of this.#servers)
      if (names.includes(name) && workload.fewest === 0) this.refusals.set(workload.key, name);
  }
}
