/** `get --raw` sends a request to an API path, and prints the response unchanged. */
import { header } from '#host';
import type { Invocation } from './command.ts';
import { CommandError } from './errors.ts';

/** The redirect limit of Go's HTTP client. */
const REDIRECTS_MAX = 10;

/** `get --raw` follows redirects, because the API server's Service proxy redirects a path without a trailing slash. */
export async function getRaw({ session, flags }: Invocation): Promise<void> {
  let path = flags.text('raw').replace(/[?&]([^=&]+)(?=&|$)/g, '$&=');
  for (let hops = 0; hops <= REDIRECTS_MAX; hops++) {
    const response = await session.send({ method: 'GET', path, accept: 'application/json, */*', isRaw: true });
    const location = response.status >= 300 ? header(response.headers, 'location') : undefined;
    if (location === undefined) {
      // Stream the body, because a watch or a followed log never ends.
      const decoder = new TextDecoder();
      for await (const chunk of response.chunks())
        await session.out(typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true }));
      return;
    }
    const next = new URL(location, `${session.config.server}${path}`);
    path = `${next.pathname}${next.search}`;
  }
  throw new CommandError(`stopped after ${REDIRECTS_MAX} redirects`);
}
