/** Logs the start and the result of each mutating CRI call, with containerd's real messages. */
import type { RpcService, Telemetry } from '#host';
import { errorMessage } from '#stdlib';
import type {
  ContainerReference,
  CreateContainerRequest,
  PodSandboxReference,
  RunPodSandboxRequest,
  StopContainerRequest,
} from './cri-types.ts';

/** The log messages for a call. `answer` replaces the default "returns successfully". */
interface CallLogTexts {
  readonly call: string;
  readonly answer?: (answer: never) => string;
}

const metadataText = (type: string, fields: Readonly<Record<string, string | number>>): string =>
  `&${type}{${Object.entries(fields)
    .map(([name, value]) => `${name}:${value},`)
    .join('')}}`;

const ofSandbox =
  (method: string) =>
  ({ podSandboxId }: PodSandboxReference): CallLogTexts => ({ call: `${method} for "${podSandboxId}"` });
const ofContainer =
  (method: string) =>
  ({ containerId }: ContainerReference): CallLogTexts => ({ call: `${method} for "${containerId}"` });

const logged: Readonly<Record<string, (request: never) => CallLogTexts>> = {
  'Runtime/RunPodSandbox'({ config: { metadata } }: RunPodSandboxRequest) {
    const { name: Name, uid: Uid, namespace: Namespace, attempt: Attempt } = metadata;
    const call = `RunPodSandbox for ${metadataText('PodSandboxMetadata', { Name, Uid, Namespace, Attempt })}`;
    return { call, answer: ({ podSandboxId }: PodSandboxReference) => `${call} returns sandbox id "${podSandboxId}"` };
  },
  'Image/PullImage': ({ image }: { readonly image: string }) => ({
    call: `PullImage "${image}"`,
    answer: ({ imageRef }: { readonly imageRef: string }) => `PullImage "${image}" returns image reference "${imageRef}"`,
  }),
  'Runtime/CreateContainer'({ podSandboxId, config: { metadata } }: CreateContainerRequest) {
    const container = metadataText('ContainerMetadata', { Name: metadata.name, Attempt: metadata.attempt });
    const call = `CreateContainer within sandbox "${podSandboxId}" for`;
    return {
      call: `${call} container ${container}`,
      answer: ({ containerId }: ContainerReference) => `${call} ${container} returns container id "${containerId}"`,
    };
  },
  'Runtime/StartContainer': ofContainer('StartContainer'),
  'Runtime/StopContainer': ({ containerId, timeoutSeconds }: StopContainerRequest) => ({
    call: `StopContainer for "${containerId}" with timeout ${timeoutSeconds} (s)`,
    answer: () => `StopContainer for "${containerId}" returns successfully`,
  }),
  'Runtime/RemoveContainer': ofContainer('RemoveContainer'),
  'Runtime/StopPodSandbox': ofSandbox('StopPodSandbox'),
  'Runtime/RemovePodSandbox': ofSandbox('RemovePodSandbox'),
};

/** Wraps a service so that it logs the calls listed above. */
export function withLog(service: RpcService, telemetry: Telemetry): RpcService {
  const loggingMethods = Object.entries(logged).flatMap(([method, textsOf]) => {
    const serve = service.unary[method];
    if (!serve) return [];
    const called: typeof serve = async (request, call) => {
      const texts = textsOf(request);
      telemetry.log('info', texts.call);
      try {
        const answer = await serve(request, call);
        telemetry.log('info', texts.answer?.(answer as never) ?? `${texts.call} returns successfully`);
        return answer;
      } catch (error) {
        telemetry.log('error', `${texts.call} failed`, { error: errorMessage(error) });
        throw error;
      }
    };
    return [[method, called] as const];
  });
  return { ...service, unary: { ...service.unary, ...Object.fromEntries(loggingMethods) } };
}
