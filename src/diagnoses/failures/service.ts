/** Follows a request from an Ingress to its Service, and through the selector and the target port to the pods. Pure. */
import { selectorFromMap } from '#apimachinery';
import { appAndInitContainers, isPodTerminal } from '#rules';
import { failureTexts } from '#texts/en/failures.ts';
import { keyOf, podSimulation, podTone, type KubeObject, type PodObject } from '../objects.ts';
import { codeList, diagnosisOf, findNamed, newestFirst, type Diagnosis, type Facts } from './diagnosis.ts';
import { diagnosePods, selectedPods } from './pod.ts';
import { diagnoseWorkload, workloadsSelected } from './workload.ts';

interface ServicePort {
  readonly name?: string;
  readonly port: number;
  readonly targetPort?: number | string;
  readonly protocol?: string;
}

interface Service extends KubeObject {
  readonly spec: {
    readonly type?: string;
    readonly clusterIP?: string;
    readonly selector?: Readonly<Record<string, string>>;
    readonly ports?: readonly ServicePort[];
  };
}

interface Backend {
  readonly service?: { readonly name: string; readonly port: { readonly name?: string; readonly number?: number } };
}

export interface Ingress extends KubeObject {
  readonly spec: {
    readonly ingressClassName?: string;
    readonly defaultBackend?: Backend;
    readonly rules?: readonly { readonly host?: string; readonly http?: { readonly paths: readonly { readonly backend: Backend }[] } }[];
  };
  readonly status?: { readonly loadBalancer?: { readonly ingress?: readonly object[] } };
}

const DNS_PORT = 53;
const VALUES_MAX = 3;
/** Ports are checked on one pod per owner, for at most this many owners. */
const OWNERS_MAX = 3;

function explainSelector({ metadata: { name, namespace = '' }, spec: { selector = {} } }: Service, facts: Facts): string {
  const texts = failureTexts().service;
  const wanted = selectorFromMap(selector);
  const pods = (facts.list<PodObject>('Pod') ?? []).filter((pod) => !isPodTerminal(pod)).map(({ metadata }) => metadata);
  const elsewhere = pods.find(({ labels }) => wanted.matches(labels))?.namespace;
  if (elsewhere) return texts.otherNamespace(name, wanted.toString(), namespace, elsewhere);
  const labels = pods.filter((pod) => pod.namespace === namespace).flatMap((pod) => Object.entries(pod.labels ?? {}));
  const missing = Object.entries(selector).find(([key, value]) => !labels.some((label) => label[0] === key && label[1] === value));
  const similar = new Set(labels.filter(([key, value]) => key === missing?.[0] || value === missing?.[1]).map((label) => label.join('=')));
  return missing && similar.size > 0 && similar.size <= VALUES_MAX
    ? texts.otherLabel(name, missing.join('='), codeList([...similar]))
    : texts.noMatch(name, wanted.toString(), namespace);
}

function explainPort(
  name: string,
  { port, targetPort = port, protocol = 'TCP' }: ServicePort,
  pod: PodObject,
  facts: Facts,
): string | undefined {
  const texts = failureTexts().service;
  const declared = appAndInitContainers(pod.spec).flatMap(({ ports = [] }) => ports);
  const named = declared.find((each) => each.name === targetPort);
  const number = typeof targetPort === 'number' ? targetPort : named?.containerPort;
  if (number === undefined) return texts.noPortName(name, String(targetPort), pod.metadata.name);
  if (named && (named.protocol ?? 'TCP') !== protocol) return texts.protocol(name, protocol, number, named.protocol ?? 'TCP');
  const state = podTone(pod) === 'ready' ? facts.port(pod, number, protocol) : undefined;
  if (!state) return undefined;
  if (state.policies?.allows === 'none')
    return texts.blocked(name, number, codeList(state.policies.names.map((key) => key.split('/').at(-1)!)));
  if (state.isLoopbackOnly) return texts.loopback(name, number, pod.metadata.name);
  // Don't report the port if the image is unknown, because the lab doesn't know which ports it listens on.
  if (state.listening.includes(number) || podSimulation(pod) === 'unchecked') return undefined;
  // Don't report the TCP port of kube-dns, because the lab's CoreDNS answers only over UDP.
  if (number === DNS_PORT && facts.port(pod, number, 'UDP')?.listening.includes(number) !== false) return undefined;
  if (protocol !== 'TCP' && facts.port(pod, number, 'TCP')?.listening.includes(number))
    return texts.protocol(name, protocol, number, 'TCP');
  return state.listening.length > 0
    ? texts.otherPort(name, number, pod.metadata.name, [...new Set(state.listening)].join(', '))
    : texts.closed(name, `${number}/${protocol}`, pod.metadata.name);
}

export function diagnoseService(service: Service, facts: Facts): Diagnosis[] {
  const { metadata, spec } = service;
  const selector = selectorFromMap(spec.selector ?? {});
  if (selector.isEmpty || spec.type === 'ExternalName' || !facts.list('Pod')) return [];
  const about = (text: string): Diagnosis => diagnosisOf(text, 'Service', service, { show: 'service', service: keyOf(service) });
  const pods = selectedPods(selector, metadata.namespace, facts).filter((pod) => !isPodTerminal(pod));
  if (pods.length === 0) {
    const workloads = workloadsSelected(selector, metadata.namespace, facts);
    if (workloads.length === 0) return [about(explainSelector(service, facts))];
    return workloads.flatMap(([kind, workload]) =>
      workload.spec.replicas === 0
        ? about(failureTexts().service.scaledToZero(metadata.name, kind, workload.metadata.name))
        : diagnoseWorkload(workload, facts, kind),
    );
  }
  const staying = pods.filter((pod) => !pod.metadata.deletionTimestamp);
  const ready = staying.filter((pod) => podTone(pod) === 'ready');
  // Sample the oldest pod of each owner, so that scaling up doesn't change the sample.
  const candidates = (ready.length > 0 ? ready : staying).toSorted(newestFirst);
  const byOwner = new Map(candidates.map((pod) => [(pod.metadata.ownerReferences?.[0] ?? pod.metadata).name, pod]));
  const samples = [...byOwner.values()].slice(0, OWNERS_MAX);
  // Don't check a headless Service's ports, because its clients choose the port themselves.
  const ports = (spec.clusterIP === 'None' ? [] : (spec.ports ?? []))
    .flatMap((port) => samples.map((pod) => explainPort(metadata.name, port, pod, facts)).find(Boolean) ?? [])
    .map(about);
  const unready = diagnosePods(pods, facts);
  return ready.length > 0 ? [...ports, ...unready] : [...unready, ...ports];
}

export function diagnoseIngress(ingress: Ingress, facts: Facts): Diagnosis[] {
  const texts = failureTexts().ingress;
  const { metadata, spec, status } = ingress;
  const [services, classes] = [facts.list<Service>('Service'), facts.list('IngressClass')];
  if (!services || !classes) return [];
  const about = (text: string): Diagnosis => diagnosisOf(text, 'Ingress', ingress);
  const backends = [spec.defaultBackend, ...(spec.rules ?? []).flatMap(({ http }) => http?.paths.map(({ backend }) => backend))];
  const problems = backends
    .flatMap((backend) => backend?.service ?? [])
    .flatMap(({ name, port }) => {
      const service = findNamed(services, name, metadata.namespace);
      if (!service) return about(texts.noService(metadata.name, name, metadata.namespace ?? ''));
      const { ports = [], type } = service.spec;
      const used = ports.filter((each) => (port.name ? each.name === port.name : each.port === port.number));
      if (used.length > 0 || type === 'ExternalName') return diagnoseService({ ...service, spec: { ...service.spec, ports: used } }, facts);
      return about(texts.noPort(metadata.name, String(port.name ?? port.number), name));
    });
  if (status?.loadBalancer?.ingress?.length) return problems;
  const wanted = spec.ingressClassName;
  if (wanted) return findNamed(classes, wanted) ? problems : [about(texts.noClass(metadata.name, wanted)), ...problems];
  return metadata.annotations?.['kubernetes.io/ingress.class'] ? problems : [...problems, about(texts.unclaimed(metadata.name))];
}
