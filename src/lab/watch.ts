/** Lists a resource and watches it for changes, like client-go's reflector. It works with any `fetch` function. */
import { jsonLines } from '#apimachinery';

interface Followed {
  readonly metadata: { readonly resourceVersion?: string };
}

export interface Follower<T> {
  /** Receives the complete list, which replaces any earlier state. */
  onList(items: readonly T[]): void;
  onChange(type: 'ADDED' | 'MODIFIED' | 'DELETED', object: T): void;
  /** The server has ended a watch without an error, and the next one follows. */
  onWatchEnd?(): void;
}

/** A response format other than whole objects, and how to extract the items from its list and from its watch events. */
export interface ListForm<T> {
  readonly accept: string;
  items(body: unknown): readonly T[];
  changed(object: unknown): readonly T[];
}

interface FollowOptions<T> {
  readonly signal: AbortSignal;
  readonly headers: Readonly<Record<string, string>>;
  readonly form?: ListForm<T> | undefined;
  /** Turns a refused request into an error. */
  readonly errorOf?: (response: Response) => Promise<Error>;
}

interface WatchLine<T> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: T & { readonly code?: number; readonly message?: string };
}

const GONE = 410;

/** The watch's resource version is too old, so the resource must be listed again. */
export class WatchExpired extends Error {}

/** Yields the chunks of a streamed body, because not every browser can iterate over a stream. */
export async function* chunksOf(body: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = body.getReader();
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) yield part.value;
  } finally {
    // Closes the stream if the consumer stops early.
    await reader.cancel();
  }
}

/** Like `response.text()`, which may resolve in a later task. A simulation would run on meanwhile, for a time that differs in each run. */
export async function readText({ body }: Response): Promise<string> {
  if (!body) return '';
  const decoder = new TextDecoder();
  let text = '';
  for await (const chunk of chunksOf(body)) text += decoder.decode(chunk, { stream: true });
  return text + decoder.decode();
}

/** Lists and watches `path`. Rejects when the connection fails, the watch expires or `signal` aborts. Call it again to relist. */
export async function followList<T extends Followed>(
  fetch: (path: string, init: RequestInit) => Promise<Response>,
  path: string,
  { signal, headers: given, form, errorOf }: FollowOptions<T>,
  follower: Follower<T>,
): Promise<never> {
  const headers = form ? { ...given, accept: form.accept } : given;
  const request = async (watchQuery = ''): Promise<Response> => {
    signal.throwIfAborted();
    const response = await fetch(`${path}${watchQuery}`, { signal, headers });
    if (response.ok) return response;
    if (watchQuery && response.status === GONE) throw new WatchExpired(`${path}: the watch has expired`);
    if (errorOf) throw await errorOf(response);
    throw new Error(`${path}: ${response.status} ${(await readText(response)).slice(0, 300)}`);
  };
  const list = JSON.parse(await readText(await request())) as {
    readonly metadata: { readonly resourceVersion: string };
    readonly items: readonly T[];
  };
  follower.onList(form ? form.items(list) : list.items);
  const separator = path.includes('?') ? '&' : '?';
  let version = list.metadata.resourceVersion;
  for (;;) {
    const { body } = await request(`${separator}watch=1&allowWatchBookmarks=true&resourceVersion=${version}`);
    if (!body) throw new Error(`${path}: the watch has no body`);
    for await (const line of jsonLines(chunksOf(body))) {
      const { type, object } = line as WatchLine<T>;
      if (type === 'ERROR') {
        const message = object.message ?? 'the watch ended with an error';
        throw object.code === GONE ? new WatchExpired(message) : new Error(message);
      }
      const items = form && type !== 'BOOKMARK' ? form.changed(object) : [object];
      // A table may have the resource version only in its rows.
      version = object.metadata.resourceVersion || items.at(-1)?.metadata.resourceVersion || version;
      if (type !== 'BOOKMARK') for (const item of items) follower.onChange(type, item);
    }
    follower.onWatchEnd?.();
  }
}
