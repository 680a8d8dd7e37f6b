/** Reads a call between applications from a span. The span comes from a simulated application, curl, wget or a dropped packet. */
import type { Span } from '../trace/followed-request.ts';
import { count, text } from '../trace/span-fields.ts';
import type { Directory, End } from './directory.ts';

export interface Call {
  readonly from: End;
  readonly to: End;
  /** The address that was called, such as `cart:7070`. */
  readonly address: string;
  readonly isFailed: boolean;
  /** The response, or an empty string if there was none. */
  readonly answer: string;
  /** The NetworkPolicies that refused it, as `namespace/name`. */
  readonly policies: readonly string[];
  /** When the call began, on the lab's wall clock. */
  readonly wallMs: number;
}

/**
 * How long before a call a NetworkPolicy drop can be reported and still be matched to that call. A node reports the drops of one flow only
 * once a second, and clocks differ slightly.
 */
export const REFUSAL_EARLIER_MS = 1_500;

/** Whether the span reports a packet that a NetworkPolicy dropped. */
export const isRefusal = ({ name }: Span): boolean => name === 'policy.refused';
export const isFetch = (span: Span): boolean => span.name !== 'call' && 'url.full' in span.attributes;
/** Whether the call is a DNS query. */
export const isLookup = ({ address }: Call): boolean => address.endsWith(':53');

/** Returns one call for each workload that may have received it. Returns none for an unknown caller or for localhost. */
export function callsOf(span: Span, directory: Directory): Call[] {
  const from = directory.at(text(span, 'client.address'));
  const host = text(span, 'server.address');
  if (!from || host === 'localhost' || host.startsWith('127.')) return [];
  const peer = directory.at(text(span, 'network.peer.address'));
  const ends = peer ? [peer] : directory.behind(host, from);
  const common = { from, wallMs: span.wallMs, policies: text(span, 'policy.names').split(/, */).filter(Boolean) };
  if (isFetch(span)) {
    const code = count(span, 'http.response.status_code');
    const ended = {
      address: new URL(text(span, 'url.full')).host,
      isFailed: code === 0 || code >= 500,
      answer: code ? `HTTP ${code}` : '',
    };
    // Requests from a machine's shell, or to the API server, aren't traffic between applications.
    return from.pod ? ends.filter(({ part }) => part !== 'default/kubernetes').map((to) => ({ ...common, ...ended, to })) : [];
  }
  const ended = {
    address: `${host}:${text(span, 'server.port')}`,
    isFailed: text(span, 'call.outcome') !== 'ok',
    answer: text(span, 'call.answer'),
  };
  return (ends.length > 0 ? ends : [{ part: host }]).map((to) => ({ ...common, ...ended, to }));
}
