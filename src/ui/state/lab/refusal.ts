/** Turns an HTTP error response into an Error. */

/** An HTTP error, with the message from the API server's Status or the plain response body. */
export class Refusal extends Error {
  constructor(
    message: string,
    readonly code: number,
  ) {
    super(message);
  }
}

/** Extracts the error message from a response body. The API server sends its Status in the format that the request asked for. */
async function messageIn(text: string, contentType: string): Promise<string | undefined> {
  // The Status for a request's timeout is JSON, but it's labeled as plain text.
  if (contentType.includes('json') || text.startsWith('{"metadata":{},"status":"Failure"'))
    return (JSON.parse(text) as { message?: string }).message;
  if (!contentType.includes('yaml')) return text.trim();
  const { readYaml } = await import('#stdlib/yaml');
  return (readYaml(text) as { message?: string } | null)?.message;
}

export async function refusalOf(response: Response): Promise<Refusal> {
  const message = await messageIn(await response.text(), response.headers.get('content-type') ?? '');
  return new Refusal(message || `${response.status} ${response.statusText}`.trim(), response.status);
}
