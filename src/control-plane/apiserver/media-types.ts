/**
 * Content negotiation (apiserver endpoints/handlers/negotiation): JSON or YAML, as full objects, Tables or metadata only. Protobuf is only
 * sent to clients that accept nothing else. CBOR isn't supported.
 */
import { notAcceptable, unsupportedMediaType } from '#apimachinery';
import { header, type HeaderPairs, type Process } from '#host';

export interface OutputMedia {
  readonly format: 'json' | 'yaml' | 'protobuf';
  readonly as: '' | 'Table' | 'PartialObjectMetadata' | 'PartialObjectMetadataList';
  readonly pretty: boolean;
  /** The protobuf encoder, which `withEncoder` adds when the format is protobuf. */
  readonly encode?: (object: object) => Uint8Array;
}

interface AcceptClause {
  readonly type: string;
  readonly parameters: Readonly<Record<string, string>>;
  readonly quality: number;
}

const available = [
  'application/json',
  'application/yaml',
  'application/vnd.kubernetes.protobuf',
  'application/json;stream=watch',
  'application/vnd.kubernetes.protobuf;stream=watch',
];

/** Reads an Accept header; clauses of equal quality keep their order. */
export function acceptClauses(accept: string): AcceptClause[] {
  const clauses = accept.split(',').map((text): AcceptClause => {
    const [type = '', ...pairs] = text.split(';').map((part) => part.trim());
    const parameters: Record<string, string> = {};
    for (const pair of pairs) {
      const equals = pair.indexOf('=');
      if (equals > 0) parameters[pair.slice(0, equals).trim()] = pair.slice(equals + 1).trim();
    }
    return { type: type.toLowerCase(), parameters, quality: parameters['q'] === undefined ? 1 : Number(parameters['q']) || 0 };
  });
  return clauses.filter((clause) => clause.type !== '').sort((a, b) => b.quality - a.quality);
}

function formatOf(type: string): OutputMedia['format'] | undefined {
  if (type === 'application/json' || type === '*/*' || type === 'application/*') return 'json';
  return type === 'application/yaml' ? 'yaml' : undefined;
}

/** These user agents get indented JSON unless `?pretty` overrides it. */
const prettyUserAgents = /^(curl|Wget|Mozilla\/5\.0)/;

function isPretty(headers: HeaderPairs, query: URLSearchParams): boolean {
  const requested = query.get('pretty');
  return requested
    ? ['1', 't', 'T', 'true', 'TRUE', 'True'].includes(requested)
    : prettyUserAgents.test(header(headers, 'user-agent') ?? '');
}

/** Chooses the response format. `transforms` lists the `as=` values, such as Table, that the endpoint supports. Throws 406. */
export function negotiate(
  headers: HeaderPairs,
  query: URLSearchParams,
  transforms: readonly OutputMedia['as'][],
  hasProtobuf = false,
): OutputMedia {
  const accept = header(headers, 'accept');
  const pretty = isPretty(headers, query);
  if (!accept || accept === 'application/json' || accept === 'application/json, */*') return { format: 'json', as: '', pretty };
  const clauses = acceptClauses(accept);
  for (const { type, parameters } of clauses) {
    const format = formatOf(type);
    if (!format) continue;
    const as = (parameters['as'] ?? '') as OutputMedia['as'];
    if (as !== '' && (!transforms.includes(as) || parameters['g'] !== 'meta.k8s.io' || parameters['v'] !== 'v1')) continue;
    return { format, as, pretty: pretty || parameters['pretty'] === '1' };
  }
  if (hasProtobuf && clauses.some(({ type, parameters }) => isProtobuf(type) && !parameters['as']))
    return { format: 'protobuf', as: '', pretty };
  throw notAcceptable(available);
}

export const loadProtobuf = () => import('./lazy-protobuf.ts');

/** Loads the protobuf encoder and adds it to `media`. Other formats are returned unchanged. */
export const withEncoder = async (load: Process['load'], media: OutputMedia): Promise<OutputMedia> =>
  media.format === 'protobuf' ? { ...media, encode: (await load(loadProtobuf)).encodeProtobuf } : media;

/** Chooses an error response's format. It falls back to JSON instead of throwing. */
export function mediaOfError(headers: HeaderPairs, query: URLSearchParams): OutputMedia {
  const known = acceptClauses(header(headers, 'accept') ?? '').find(({ type }) => formatOf(type));
  return { format: (known && formatOf(known.type)) ?? 'json', as: '', pretty: isPretty(headers, query) };
}

/** Whether a Content-Type is Kubernetes' protobuf encoding. */
export const isProtobuf = (contentType: string | undefined): boolean =>
  /^\s*application\/vnd\.kubernetes\.protobuf\s*(;|$)/i.test(contentType ?? '');

/** Returns a request body's format, or throws 415. Protobuf counts as JSON, because it was converted when the body was read. */
export function bodyFormat(contentType: string | undefined): 'json' | 'yaml' {
  if (contentType === 'application/json') return 'json';
  const type = (contentType ?? '').split(';')[0]?.trim().toLowerCase() ?? '';
  if (type === '' || type === 'application/json' || isProtobuf(contentType)) return 'json';
  if (type === 'application/yaml') return 'yaml';
  const accepted = 'application/json, application/yaml, application/vnd.kubernetes.protobuf';
  throw unsupportedMediaType(`the body of the request was in an unknown format - accepted media types include: ${accepted}`);
}
