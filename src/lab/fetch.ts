/** `lab.fetch`: the Kubernetes REST API with the signature of the platform's own fetch, sent from the workstation. */
import type { workstation } from '#contracts';
import { errorMessage } from '#stdlib';

/** The base URL for relative requests, which is the control plane endpoint. */
const ORIGIN = 'https://10.0.0.10:6443';

/** Statuses whose Response may not have a body. */
const WITHOUT_BODY: readonly number[] = [101, 204, 205, 304];

async function* bytesOf(body: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = body.getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) yield part.value;
}

/** Media types with binary bodies. */
const BINARY = /^application\/(vnd\.kubernetes\.protobuf|cbor)/;

/**
 * Returns the request's body. A browser may read it in a later task, and a simulation would run on meanwhile. So it isn't read if the
 * caller has `given` it as text, or as null for none. Such a text still passes through UTF-8, like any other.
 */
async function bodyOf(request: Request, given: BodyInit | null | undefined): Promise<string | Uint8Array | undefined> {
  if (request.body === null || given === null) return undefined;
  if (BINARY.test(request.headers.get('content-type') ?? '')) return new Uint8Array(await request.arrayBuffer());
  if (typeof given === 'string') return new TextDecoder().decode(new TextEncoder().encode(given));
  // Firefox doesn't implement `Request.body`, so read the body as text there.
  // https://bugzilla.mozilla.org/show_bug.cgi?id=1387483
  if (!request.body) return (await request.text()) || undefined;
  const decoder = new TextDecoder();
  let text = '';
  for await (const chunk of bytesOf(request.body)) text += decoder.decode(chunk, { stream: true });
  return text + decoder.decode();
}

/** The header that carries the client's name to the API server, because browsers don't let a page set User-Agent. */
const AGENT_HEADER = 'x-user-agent';

/**
 * Returns the request's headers as pairs. Repeated `Impersonate-*` headers are taken from `given`, because `Headers` joins values with
 * commas, and a group name may itself contain a comma.
 */
function headersOf(request: Request, given: HeadersInit | undefined): [string, string][] {
  const agent = request.headers.get(AGENT_HEADER);
  const pairs = [...request.headers.entries()]
    .filter(([name]) => name !== AGENT_HEADER && (agent === null || name !== 'user-agent'))
    .flatMap(([name, joined]): [string, string][] =>
      Array.isArray(given) && name.startsWith('impersonate-')
        ? given.filter(([each]) => each.toLowerCase() === name).map(([, value]) => [name, value])
        : [[name, joined]],
    );
  return agent === null ? pairs : [...pairs, ['user-agent', agent]];
}

/** Returns a `fetch` that uses the current workstation's network. Like the real one, it rejects with a TypeError on a network error. */
export function labFetch(current: () => workstation.Fetcher): (input: string | URL | Request, init?: RequestInit) => Promise<Response> {
  let sent = 0;
  return (input, init) => send(current, `fetch-${++sent}`, input, init);
}

async function send(
  current: () => workstation.Fetcher,
  id: string,
  input: string | URL | Request,
  init: RequestInit | undefined,
): Promise<Response> {
  const request = new Request(typeof input === 'string' ? new URL(input, ORIGIN) : input, init);
  request.signal.throwIfAborted();
  const { pathname, search } = new URL(request.url);
  const body = await bodyOf(request, typeof input === 'string' ? (init?.body ?? null) : undefined);
  // Check again, because the abort listener below would miss an abort that happened while the body was being read.
  request.signal.throwIfAborted();
  const machine = current();
  return new Promise((resolve, reject) => {
    let controller: ReadableStreamDefaultController<Uint8Array> | undefined;
    const encoder = new TextEncoder();
    let wantsMore: (() => void) | undefined;
    /** Whether the request was aborted or its body canceled. Either has ended the stream, so closing it would throw. */
    let isCanceled = false;
    const cancel = (): void => {
      isCanceled = true;
      // Ignore a failure to cancel. It means that the workstation is off, so the request has already ended.
      void machine.cancelFetch(id).catch(() => undefined);
    };
    const stream = new ReadableStream<Uint8Array>(
      {
        start: (given) => void (controller = given),
        pull: () => wantsMore?.(),
        cancel,
      },
      new CountQueuingStrategy({ highWaterMark: 16 }),
    );
    request.signal.addEventListener(
      'abort',
      () => {
        cancel();
        const reason: unknown = request.signal.reason;
        reject(reason as Error);
        controller?.error(reason);
      },
      { once: true },
    );
    machine
      .fetch(
        id,
        {
          method: request.method,
          path: pathname + search,
          headers: headersOf(request, init?.headers),
          ...(body !== undefined && { body }),
        },
        ({ status, headers }) =>
          resolve(
            new Response(WITHOUT_BODY.includes(status) ? null : stream, {
              status: status === 101 ? 200 : status,
              headers: headers.map(([name, value]): [string, string] => [name, value]),
            }),
          ),
        async (chunk) => {
          controller?.enqueue(typeof chunk === 'string' ? encoder.encode(chunk) : chunk);
          if ((controller?.desiredSize ?? 1) <= 0) await new Promise<void>((more) => (wantsMore = more));
        },
      )
      .then(
        () => isCanceled || controller?.close(),
        (error: unknown) => {
          const failure = new TypeError(errorMessage(error));
          reject(failure);
          if (!isCanceled) controller?.error(failure);
        },
      );
  });
}
