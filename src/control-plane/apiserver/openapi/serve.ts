/** Serves the OpenAPI v3 index and documents and the v2 document, with caching headers. */
import { notAcceptable } from '#apimachinery';
import { header, type HttpAnswer } from '#host';
import type { Core, Exchange } from '../core.ts';
import { acceptClauses } from '../media-types.ts';
import type { EncodedDocument, OpenApiDocuments } from './documents.ts';

/** The Content-Type of a protobuf response. It has a dot where the media type in the Accept header has an @. */
const OPENAPI_V2_PROTOBUF_ANSWER = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';
/** The protobuf media type in kubectl's Accept header. */
const OPENAPI_V2_PROTOBUF = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf';

/** The v2 document's Vary header. */
const BOTH_ENCODINGS = 'Accept-Encoding, Accept';

const httpDate = (ms: number): string => new Date(ms).toUTCString();

function documentAnswer(exchange: Exchange, document: EncodedDocument, vary: string): HttpAnswer {
  const etag = `"${document.hash}"`;
  const isPinned = exchange.info.query.get('hash') === document.hash;
  const headers: [string, string][] = [
    ['content-type', 'application/json'],
    ['etag', etag],
    ['vary', vary],
    ['last-modified', httpDate(document.madeMs)],
  ];
  if (isPinned) headers.push(['cache-control', 'public, immutable']);
  if (header(exchange.headers, 'if-none-match') === etag) return { status: 304, headers };
  return { status: 200, headers, body: document.text };
}

/** Returns the client's preferred format. Protobuf is only available for v2. Throws 406. */
function formOf(exchange: Exchange, path: string): 'json' | 'protobuf' {
  const accept = header(exchange.headers, 'accept');
  if (!accept) return 'json';
  for (const { type } of acceptClauses(accept)) {
    if (['application/json', '*/*', 'application/*'].includes(type)) return 'json';
    if (type === OPENAPI_V2_PROTOBUF && path === '/openapi/v2') return 'protobuf';
  }
  throw notAcceptable(['application/json']);
}

function indexAnswer(documents: OpenApiDocuments): HttpAnswer {
  const paths = Object.fromEntries(
    documents.documentPaths.map((path) => [path, { serverRelativeURL: `/openapi/v3/${path}?hash=${documents.hashOf(path)}` }]),
  );
  const headers: [string, string][] = [
    ['content-type', 'text/plain; charset=utf-8'],
    ['last-modified', httpDate(documents.changedMs)],
  ];
  return { status: 200, headers, body: JSON.stringify({ paths }) };
}

async function documentAt(core: Core, exchange: Exchange, path: string): Promise<HttpAnswer | undefined> {
  const documents = await core.openApi();
  if (formOf(exchange, path) === 'protobuf') {
    const answer = documentAnswer(exchange, await documents.version2(), BOTH_ENCODINGS);
    if (answer.status === 304) return answer;
    const headers = answer.headers.map(([name, value]): [string, string] => [
      name,
      name === 'content-type' ? OPENAPI_V2_PROTOBUF_ANSWER : value,
    ]);
    return { ...answer, headers, body: await documents.version2Protobuf() };
  }
  if (path === '/openapi/v3') return indexAnswer(documents);
  if (path === '/openapi/v2') return documentAnswer(exchange, await documents.version2(), BOTH_ENCODINGS);
  const document = await documents.version3(path.slice('/openapi/v3/'.length));
  return document && documentAnswer(exchange, document, 'Accept');
}

/** Serves an OpenAPI path. Returns undefined for other paths and unknown documents. Throws 406. */
export function serveOpenApi(core: Core, exchange: Exchange): Promise<HttpAnswer | undefined> | undefined {
  const path = exchange.info.path.replace(/\/$/, '');
  const isOpenApi = path === '/openapi/v2' || path === '/openapi/v3' || path.startsWith('/openapi/v3/');
  return isOpenApi ? documentAt(core, exchange, path) : undefined;
}
