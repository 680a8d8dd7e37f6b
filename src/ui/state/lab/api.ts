/** The panel as a client of the API: what the server says, or its refusal in its own words. */
import type { Lab } from '#lab';
import { PAGE_USER_AGENT } from './watched-list.svelte.ts';

/** The text of an answer. */
export async function requestApi(lab: Lab, path: string, init?: RequestInit): Promise<string> {
  const response = await lab.fetch(path, init?.method ? init : { headers: PAGE_USER_AGENT, ...init });
  const text = await response.text();
  if (response.ok) return text;
  const message = response.headers.get('content-type')?.includes('json') ? (JSON.parse(text) as { message?: string }).message : undefined;
  throw new Error(message ?? `${response.status} ${text.slice(0, 300)}`);
}
