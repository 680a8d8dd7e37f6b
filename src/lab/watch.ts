/** Lists a resource and watches it for changes, like client-go's reflector. It works with any `fetch` function. */
import { jsonLines } from '#apimachinery';

interface Followed {
  readonly metadata: { readonly resourceVersion?: string };
}

export interface Follower<T> {
  /** Receives the complete list, which replaces any earlier state. */
  onList(items: readonly T[]): void;
  onChange(type: 'ADDED' | 'MODIFIED' | 'DELETED', object: T): void;
}

interface WatchLine<T> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: T & { readonly code?: number; readonly message?: string };
}

async function* chunksOf(body: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = body.getReader();
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) yield part.value;
  } finally {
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
  { signal, headers }: { readonly signal: AbortSignal; readonly headers: Readonly<Record<string, string>> },
  follower: Follower<T>,
): Promise<never> {
  const request = async (query: string): Promise<Response> => {
    const response = await fetch(`${path}${query}`, { signal, headers });
    if (!response.ok) throw new Error(`${path}: ${response.status} ${(await readText(response)).slice(0, 300)}`);
    return response;
  };
  const list = JSON.parse(await readText(await request(''))) as {
    readonly metadata: { readonly resourceVersion: string };
    readonly items: readonly T[];
  };
  follower.onList(list.items);
  let version = list.metadata.resourceVersion;
  for (;;) {
    const { body } = await request(`?watch=1&allowWatchBookmarks=true&resourceVersion=${version}`);
    if (!body) throw new Error(`${path}: the watch has no body`);
    for await (const line of jsonLines(chunksOf(body))) {
      const { type, object } = line as WatchLine<T>;
      if (type === 'ERROR') throw new Error(object.message ?? 'the watch ended with an error');
      version = object.metadata.resourceVersion ?? version;
      if (type !== 'BOOKMARK') follower.onChange(type, object);
    }
  }
}
