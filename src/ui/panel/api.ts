/** The panel as a client of the API: what the server says, or its refusal in its own words. */
import type { Lab } from '#lab';
import { AS_THE_PAGE } from '../state/watched-list.svelte.ts';

/** The text of an answer. */
export async function askApi(lab: Lab, path: string, init?: RequestInit): Promise<string> {
  const response = await lab.fetch(path, init?.method ? init : { headers: AS_THE_PAGE, ...init });
  const text = await response.text();
  if (response.ok) return text;
  const told = response.headers.get('content-type')?.includes('json') ? (JSON.parse(text) as { message?: string }).message : undefined;
  throw new Error(told ?? `${response.status} ${text.slice(0, 300)}`);
}
