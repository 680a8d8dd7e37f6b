/** What a server refused, in its own words. */

/** An answer that is none: the message of the API server's Status, or the text of whoever spoke for it. */
export class Refusal extends Error {
  constructor(
    message: string,
    /** As HTTP has it. */
    readonly code: number,
  ) {
    super(message);
  }
}

/** The API server sends a Status in the format that the request asked for. */
async function messageIn(text: string, contentType: string): Promise<string | undefined> {
  if (contentType.includes('json')) return (JSON.parse(text) as { message?: string }).message;
  if (!contentType.includes('yaml')) return text.trim();
  const { readYaml } = await import('#stdlib/yaml');
  return (readYaml(text) as { message?: string } | null)?.message;
}

/** Reads the refusal out of a response that is not ok. */
export async function refusalOf(response: Response): Promise<Refusal> {
  const message = await messageIn(await response.text(), response.headers.get('content-type') ?? '');
  return new Refusal(message || `${response.status} ${response.statusText}`.trim(), response.status);
}
