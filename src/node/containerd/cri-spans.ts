/** Tracing spans for the CRI calls that start a pod. The pod's UID links them to earlier spans for that pod. */
import type { RpcService, Telemetry } from '#host';
import type { CreateContainerRequest, RunPodSandboxRequest } from './cri-types.ts';
import type { ContainerRecord, SandboxRecord } from './records.ts';

/** Looks up sandbox and container records by ID. */
interface RecordLookup {
  sandbox(id: string): SandboxRecord | undefined;
  container(id: string): ContainerRecord | undefined;
}

type Attributes = Record<string, string | number>;

const ofPod = (metadata: SandboxRecord['config']['metadata'] | undefined): Attributes =>
  metadata ? { 'k8s.pod.uid': metadata.uid, 'k8s.pod.name': metadata.name, 'k8s.namespace.name': metadata.namespace } : {};

/** The span attributes for each traced method. */
const tracedMethods = (known: RecordLookup): Readonly<Record<string, (request: never) => Attributes>> => ({
  'Runtime/RunPodSandbox': ({ config }: RunPodSandboxRequest) => ofPod(config.metadata),
  'Runtime/CreateContainer': ({ podSandboxId, config }: CreateContainerRequest) => ({
    ...ofPod(known.sandbox(podSandboxId)?.config.metadata),
    'k8s.container.name': config.metadata.name,
  }),
  'Runtime/StartContainer': ({ containerId }: { readonly containerId: string }) => {
    const record = known.container(containerId);
    return {
      ...ofPod(record && known.sandbox(record.podSandboxId)?.config.metadata),
      'k8s.container.name': record?.config.metadata.name ?? '',
      'k8s.container.restart_count': record?.config.metadata.attempt ?? 0,
    };
  },
  'Image/PullImage': ({ image }: { readonly image: string }) => ({ 'container.image.name': image }),
});

/** Wraps each traced method in a span. */
export function withSpans(service: RpcService, telemetry: Telemetry, known: RecordLookup): RpcService {
  const traced = Object.entries(tracedMethods(known)).flatMap(([method, attributesOf]) => {
    const serve = service.unary[method];
    if (!serve) return [];
    const called: typeof serve = async (request, call) => {
      const span = telemetry.span(method.split('/')[1] ?? method, attributesOf(request), call.traceparent);
      try {
        return await serve(request, call);
      } finally {
        span.end();
      }
    };
    return [[method, called] as const];
  });
  return { ...service, unary: { ...service.unary, ...Object.fromEntries(traced) } };
}
