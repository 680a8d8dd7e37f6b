/** Writes the `Trace[…]` lines of a slow request, and serves /debug/flags/v, which changes the log verbosity without a restart. */
import { hashText, header, type HttpAnswer } from '#host';
import { formatDuration, quoteGo } from '#stdlib';
import type { Core, Exchange } from './core.ts';
import type { Step } from './costs/request-work.ts';

/** The shortest step that is listed in a slow request's log. */
const STEP_MIN_MS = 100;

/** The log line that ends a successful etcd write, by step name. */
const OUTCOMES: Readonly<Record<string, string>> = { 'Create etcd3': 'Txn call succeeded', 'GuaranteedUpdate etcd3': 'Txn call completed' };

/** The timing of a request. `wallMs` is the wall time at `startMs`, and the other times are monotonic. */
interface Timing {
  readonly wallMs: number;
  readonly startMs: number;
  readonly endMs: number;
  readonly steps: readonly Step[];
}

function requestFields({ info, headers, peer, auditId }: Exchange): string {
  const fields = {
    accept: header(headers, 'accept'),
    'audit-id': auditId,
    client: peer?.address,
    'api-group': info.group,
    'api-version': info.version,
    name: info.name,
    subresource: info.subresource,
    namespace: info.namespace,
    protocol: 'HTTP/2.0',
    resource: info.resource,
    scope: info.name || info.verb === 'create' ? 'resource' : info.namespace ? 'namespace' : 'cluster',
    url: info.path,
    'user-agent': header(headers, 'user-agent'),
    verb: info.verb === 'list' ? 'LIST' : info.method,
  };
  return Object.entries(fields)
    .map(([name, value = '']) => `${name}:${value}`)
    .join(',');
}

export function slowRequestText(exchange: Exchange, { wallMs, startMs, endMs, steps }: Timing): string {
  const { auditId, info } = exchange;
  const timeAt = (ms: number): string => new Date(wallMs + ms - startMs).toISOString().slice(11, 23);
  function stepLines(step: Step): string[] {
    const tookMs = Math.floor((step.endMs ?? endMs) - step.startMs);
    if (tookMs < STEP_MIN_MS) return [];
    if (!step.fields) return [`---"${step.name}" ${tookMs}ms (${timeAt(step.startMs + tookMs)})`];
    const id = step.name.endsWith('webhook') ? '' : `audit-id:${auditId},`;
    const head = `["${step.name}" ${id}${step.fields} ${tookMs}ms (${timeAt(step.startMs)})`;
    const outcome = OUTCOMES[step.name];
    if (!outcome) return [`${head}]`];
    return [head, ` ---"${step.hasFailed === false ? outcome : 'Txn call failed'}" ${tookMs}ms (${timeAt(step.startMs + tookMs)})]`];
  }
  const title = info.verb[0]!.toUpperCase() + info.verb.slice(1).replace('collection', '');
  const day = new Date(wallMs).toUTCString().slice(5, 16).replaceAll(' ', '-');
  const total = formatDuration(endMs - startMs);
  return [
    `"${title}" ${requestFields(exchange)} (${day} ${timeAt(startMs)}) (total time: ${Math.floor(endMs - startMs)}ms):`,
    ...steps.flatMap(stepLines),
    `[${total}] [${total}] END`,
  ]
    .map((line) => `Trace[${hashText(auditId) >>> 1}]: ${line}`)
    .join('\n');
}

export async function serveVerbosity({ logging }: Core, exchange: Exchange): Promise<HttpAnswer> {
  const plain = (status: number, text: string): HttpAnswer => ({ status, headers: [['content-type', 'text/plain']], body: `${text}\n` });
  if (exchange.info.method !== 'PUT') return plain(406, 'unsupported http method');
  const text = await exchange.readBody();
  if (!/^[+-]?\d{1,9}$/.test(text))
    return plain(400, `failed set klog.logging.verbosity ${text}: strconv.ParseInt: parsing ${quoteGo(text)}: invalid syntax`);
  logging.verbosity = Number(text);
  return plain(200, `successfully set klog.logging.verbosity to ${text}`);
}
