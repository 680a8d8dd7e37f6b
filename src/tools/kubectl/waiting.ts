/** Waits for an object to reach a state by listing it with a field selector and then watching it, like `kubectl wait`. */
import { StatusError, type KubeObject, type WatchEvent } from '#apimachinery';
import { RequestError } from '#client';
import { pathOf, isNotFound, type ApiResource } from './discovery.ts';
import { CommandError } from './errors.ts';
import type { Session } from './session.ts';
import { watchLines } from './watch-lines.ts';

export interface WaitTarget {
  readonly resource: ApiResource;
  readonly namespace: string | undefined;
  readonly name: string;
  /** If this is set, `waitUntilGone` treats a recreated object with another UID as gone. */
  readonly uid?: string | undefined;
}

const REWATCH_PAUSE_MS = 1_000;

function isOutage(error: unknown): boolean {
  const code = error instanceof StatusError ? (error.status.code ?? 0) : 0;
  return error instanceof RequestError || code === 429 || code >= 500;
}

/** Lists and then watches. Returns true once `done` does, or false if the watch ends first. */
async function watchOnce(
  session: Session,
  awaited: WaitTarget,
  done: (object: KubeObject | undefined) => boolean,
  signal: AbortSignal,
): Promise<boolean> {
  const path = pathOf(awaited.resource, awaited.namespace);
  const fieldSelector = `metadata.name=${awaited.name}`;
  const list = await session.json<{ metadata: { resourceVersion?: string }; items: KubeObject[] }>({
    method: 'GET',
    path,
    query: { fieldSelector, limit: 500 },
    signal,
  });
  if (done(list.items[0])) return true;
  const response = await session.send({
    method: 'GET',
    path,
    query: {
      fieldSelector,
      resourceVersion: list.metadata.resourceVersion,
      allowWatchBookmarks: 'true',
      timeoutSeconds: 540,
      watch: 'true',
    },
    timeoutMs: Infinity,
    signal,
  });
  for await (const line of watchLines(response)) {
    const event = line as WatchEvent<KubeObject>;
    if (event.type === 'BOOKMARK') continue;
    if (event.type === 'ERROR') return false;
    if (done(event.type === 'DELETED' ? undefined : event.object)) {
      response.cancel();
      return true;
    }
  }
  return false;
}

/** Resolves to true once `done` accepts the object, or false after `timeoutMs`. `done` gets undefined if the object doesn't exist. */
export async function waitFor(
  session: Session,
  awaited: WaitTarget,
  timeoutMs: number,
  done: (object: KubeObject | undefined) => boolean,
): Promise<boolean> {
  const { clock } = session.process;
  const control = new AbortController();
  let timedOut = false;
  const stop =
    timeoutMs === Infinity
      ? undefined
      : clock.after(timeoutMs, () => {
          timedOut = true;
          control.abort();
        });
  try {
    for (let isFirst = true; ; isFirst = false) {
      try {
        if (await watchOnce(session, awaited, done, control.signal)) return true;
      } catch (error) {
        // After the first attempt, retry these errors, so that the wait survives an API server restart or a loss of quorum.
        if (isFirst || !isOutage(error)) throw error;
      }
      if (timedOut) return false;
      await clock.sleep(REWATCH_PAUSE_MS);
    }
  } catch (error) {
    if (timedOut) return false;
    throw error;
  } finally {
    stop?.();
  }
}

/** Waits until an object is gone; throws CommandError after `timeoutMs`. */
export async function waitUntilGone(session: Session, awaited: WaitTarget, timeoutMs: number): Promise<void> {
  const isGone = (object: KubeObject | undefined): boolean =>
    object === undefined || (awaited.uid !== undefined && object.metadata.uid !== awaited.uid);
  try {
    const live = await session.json<KubeObject>({ method: 'GET', path: pathOf(awaited.resource, awaited.namespace, awaited.name) });
    if (isGone(live)) return;
  } catch (error) {
    if (isNotFound(error)) return;
    throw error;
  }
  if (!(await waitFor(session, awaited, timeoutMs, isGone)))
    throw new CommandError(`timed out waiting for the condition on ${awaited.resource.plural}/${awaited.name}`);
}
