/**
 * Reloads the page only if it's reachable. Without a server or an offline copy, a reload would replace the running lab with the browser's
 * error page.
 */
import { ignoreFailure } from '#stdlib';

const RESPONSE_LIMIT_MS = 10_000;

/** Requests the page as a reload would, so a complete offline copy counts too. */
export async function canReload(): Promise<boolean> {
  if (location.protocol === 'file:') return true;
  const fetching = fetch(location.href, { cache: 'no-store', signal: AbortSignal.timeout(RESPONSE_LIMIT_MS) });
  return (await ignoreFailure(fetching, 'the answer is no'))?.ok ?? false;
}

/** Reloads the page, or resolves to false if it can't be loaded again. */
export async function reloadIfPossible(): Promise<boolean> {
  const isPossible = await canReload();
  if (isPossible) location.reload();
  return isPossible;
}
