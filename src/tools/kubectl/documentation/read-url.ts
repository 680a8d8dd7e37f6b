/** Reads a URL for -f, either from outside the lab or from a server in the lab's network. */
import { createHttpClient, DnsError, header, HTTP_REASONS, lookUp, NetworkError, type Process } from '#host';
import { DownloadError, isInternetHost, NO_INTERNET, resolveOutside } from '#shell';
import { CommandError } from '../errors.ts';
import { examplePage, examplePath } from './pages.ts';

/** The redirect limit of Go's HTTP client. */
const REDIRECTS_MAX = 10;

function parsed(given: string): URL {
  try {
    return new URL(given);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new CommandError(`the URL passed to filename "${given}" is not valid: parse "${given}": invalid URL`);
  }
}

type Answer = { readonly text: string } | { readonly location: URL } | { readonly refusal: string };

async function sendRequest(process: Process, url: URL): Promise<Answer> {
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80));
  const [address] = await lookUp(process, url.hostname);
  if (address === undefined) return { refusal: `lookup ${url.hostname}: no such host` };
  const target = url.protocol === 'https:' ? { address, port, rootCas: [], serverName: url.hostname } : { address, port };
  const client = createHttpClient(process.network, process.clock, target);
  try {
    const response = await client.request({ method: 'GET', path: `${url.pathname}${url.search}`, headers: [['host', url.host]] });
    if (response.status === 200) return { text: await response.text() };
    const location = header(response.headers, 'location');
    if (response.status >= 300 && response.status < 400 && location !== undefined) return { location: new URL(location, url) };
    const reason = `${response.status} ${HTTP_REASONS[response.status] ?? ''}`.trimEnd();
    return { refusal: `server reported ${reason}, status code=${response.status}` };
  } finally {
    client.close();
  }
}

/** Returns the file at a URL. Throws CommandError with the cause if there is none. */
export async function readUrlBytes(process: Process, given: string): Promise<Uint8Array> {
  const refusalOf = (cause: string): CommandError => new CommandError(`unable to read URL "${given}", ${cause}`);
  let url = parsed(given);
  for (let hops = 0; hops <= REDIRECTS_MAX; hops++) {
    try {
      const page = await resolveOutside(process, url, examplePage);
      if (page !== undefined) return typeof page === 'string' ? new TextEncoder().encode(page) : page.bytes;
      if (examplePath(url) !== undefined) throw refusalOf(`${NO_INTERNET}, and this is none of the examples it holds`);
      if (isInternetHost(url.hostname)) throw refusalOf(NO_INTERNET);
      const answer = await sendRequest(process, url);
      if ('text' in answer) return new TextEncoder().encode(answer.text);
      if ('refusal' in answer) throw refusalOf(answer.refusal);
      url = answer.location;
    } catch (error) {
      if (error instanceof DnsError) throw refusalOf(`lookup ${url.hostname}: no such host`);
      if (error instanceof NetworkError || error instanceof DownloadError) throw refusalOf(error.message);
      throw error;
    }
  }
  throw refusalOf(`stopped after ${REDIRECTS_MAX} redirects`);
}

export const readUrl = async (process: Process, given: string): Promise<string> =>
  new TextDecoder().decode(await readUrlBytes(process, given));
