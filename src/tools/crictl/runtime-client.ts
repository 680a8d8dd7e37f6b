/** crictl's client for the container runtime's socket, and its error messages. */
import type { cri } from '#contracts';
import { createRpcClient, NetworkError, RpcError, type Process, type RpcClient } from '#host';

const CRI_PORT: cri.Port = 10010;
const TIMEOUT_MS = 10_000;
const PULL_TIMEOUT_MS = 600_000;
const SOCKET = 'unix:///run/containerd/containerd.sock';

/** An expected failure. crictl logs its message as fatal and exits with 1. */
export class CrictlError extends Error {}

/** A CRI client that turns failed calls into CrictlError. */
export interface Runtime {
  call<Response>(method: string, request: unknown, timeoutMs?: number): Promise<Response>;
  readonly rpc: RpcClient;
  containers(filter?: cri.ContainerFilter): Promise<readonly cri.Container[]>;
  sandboxes(filter?: cri.PodSandboxFilter): Promise<readonly cri.PodSandbox[]>;
  images(): Promise<readonly cri.Image[]>;
  /** Pulls an image and returns its reference. */
  pull(image: string): Promise<string>;
  /** The one container whose id begins with `prefix`. */
  container(prefix: string): Promise<cri.Container>;
  sandbox(prefix: string): Promise<cri.PodSandbox>;
}

const invalidConnection = (endpoint: string, reason: string): CrictlError =>
  new CrictlError(`validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": ${reason}`);

/** The error for a socket that crictl can't connect to. */
export const unreachable = (endpoint: string, cause: string): CrictlError =>
  invalidConnection(
    endpoint,
    `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${endpoint.replace('unix://', '')}: connect: ${cause}"`,
  );

const notFound = (what: string, id: string): CrictlError =>
  new CrictlError(`rpc error: code = NotFound desc = an error occurred when try to find ${what} "${id}": not found`);

function onlyOne<Item extends { readonly id: string }>(items: readonly Item[], prefix: string, what: string): Item {
  if (prefix === '') throw new CrictlError('ID cannot be empty');
  const found = items.filter(({ id }) => id.startsWith(prefix));
  if (found.length === 0) throw notFound(what, prefix);
  if (found.length > 1)
    throw new CrictlError(
      `rpc error: code = NotFound desc = an error occurred when try to find ${what} "${prefix}": multiple IDs found with provided prefix: ${prefix}`,
    );
  return found[0]!;
}

/** Finds an image by name or by a unique ID prefix. Short names expand as in containerd: `nginx` is `docker.io/library/nginx:latest`. */
export function findImage(images: readonly cri.Image[], name: string): cri.Image | undefined {
  const tagged = name.slice(name.lastIndexOf('/') + 1).includes(':') ? name : `${name}:latest`;
  const spellings = [tagged, `docker.io/${tagged}`, `docker.io/library/${tagged}`];
  const named = images.find(({ repoTags, repoDigests }) => [...repoTags, ...repoDigests].some((full) => spellings.includes(full)));
  const prefix = name.replace(/^sha256:/, '');
  const byId = images.filter(({ id }) => prefix !== '' && id.startsWith(`sha256:${prefix}`));
  return named ?? (byId.length === 1 ? byId[0] : undefined);
}

/** Creates a client of this machine's runtime, which reports each request and response to `debug`. */
export function createRuntime(
  { network, clock }: Process,
  defaultTimeoutMs = TIMEOUT_MS,
  debug?: (message: string) => Promise<void>,
): Runtime {
  const rpc = createRpcClient(network, clock, '127.0.0.1', CRI_PORT);
  const call = async <Response>(method: string, request: unknown, timeoutMs = defaultTimeoutMs): Promise<Response> => {
    try {
      const name = method.slice(method.indexOf('/') + 1);
      if (debug) await debug(`${name}Request: ${JSON.stringify(request)}`);
      const response = await rpc.call<Response>(method, request, { timeoutMs });
      if (debug) await debug(`${name}Response: ${JSON.stringify(response ?? {})}`);
      return response;
    } catch (error) {
      if (error instanceof NetworkError || (error instanceof RpcError && error.code === 'Unavailable'))
        throw unreachable(SOCKET, 'connection refused');
      if (error instanceof RpcError && error.message.startsWith('unknown service'))
        throw invalidConnection(SOCKET, 'rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService');
      if (error instanceof RpcError) throw new CrictlError(`rpc error: code = ${error.code} desc = ${error.message}`);
      throw error;
    }
  };
  const runtime: Runtime = {
    call,
    rpc,
    containers: async (filter = {}) => (await call<{ containers: cri.Container[] }>('Runtime/ListContainers', filter)).containers,
    sandboxes: async (filter = {}) => (await call<{ items: cri.PodSandbox[] }>('Runtime/ListPodSandbox', filter)).items,
    images: async () => (await call<{ images: cri.Image[] }>('Image/ListImages', {})).images,
    pull: async (image) => (await call<{ imageRef: string }>('Image/PullImage', { image }, PULL_TIMEOUT_MS)).imageRef,
    container: async (prefix) => onlyOne(await runtime.containers(), prefix, 'container'),
    sandbox: async (prefix) => onlyOne(await runtime.sandboxes(), prefix, 'sandbox'),
  };
  return runtime;
}
