/** `embed.json`, beside index.html: the sites that may command the lab. It is a file because an address is chosen by whoever embeds. */
import { downloadOptional } from '#loader';

/** The origins that the file lists. Throws a sentence where anything in it is wrong: half a list would allow what nobody meant. */
export function readAllowedOrigins(text: string): readonly string[] {
  const listed = (JSON.parse(text) as { allowedOrigins?: unknown } | null)?.allowedOrigins;
  if (!Array.isArray(listed)) throw new Error('it has no list "allowedOrigins"');
  return listed.map((entry: unknown, at) => {
    if (typeof entry === 'string' && /^https?:\/\/[^/*?#@\\]+\/?$/i.test(entry) && URL.canParse(entry)) return new URL(entry).origin;
    throw new Error(`entry ${at + 1} is not an origin such as "https://example.org"`);
  });
}

/** Those of this site; none where it has no such file. Rejects where the file cannot be had or read. */
export async function fetchAllowedOrigins(): Promise<readonly string[]> {
  if (location.protocol === 'file:') return [];
  const response = await downloadOptional('embed.json');
  if (response.status === 404) return [];
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return readAllowedOrigins(await response.text());
}
