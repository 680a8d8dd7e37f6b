/**
 * Cancelable requests across threads and connections, which an AbortSignal can't cross. Each request gets an ID, and sending that ID alone
 * cancels the request.
 */

type Abortable<Request, Reply> = (request: Request, signal: AbortSignal) => Promise<Reply>;
type Numbered<Request, Reply> = (id: number, request?: Request) => Promise<Reply | undefined>;

/** Wraps `send` for the caller's side, adding an ID to each request and canceling it when its signal aborts. `send` must not reject. */
export function sendNumbered<Request, Reply>(send: Numbered<Request, Reply>) {
  let nextId = 1;
  return (request: Request, signal?: AbortSignal): Promise<Reply | undefined> => {
    const id = nextId++;
    const withdraw = (): void => void send(id);
    signal?.addEventListener('abort', withdraw, { once: true });
    return send(id, request).finally(() => signal?.removeEventListener('abort', withdraw));
  };
}

/** Wraps a handler for the receiver's side, giving each request an AbortSignal. Call `abortAll` if the caller disconnects. */
export function serveNumbered<Request, Reply>(
  handle: Abortable<Request, Reply>,
): {
  readonly receive: Numbered<Request, Reply>;
  readonly abortAll: () => void;
} {
  const open = new Map<number, AbortController>();
  return {
    async receive(id, request) {
      if (request === undefined) return void open.get(id)?.abort();
      const aborter = new AbortController();
      open.set(id, aborter);
      return await handle(request, aborter.signal).finally(() => open.delete(id));
    },
    abortAll: () => open.forEach((aborter) => aborter.abort()),
  };
}
