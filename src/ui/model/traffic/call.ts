/** A call of one application to another, read from a span: a stand-in's, that of curl or wget, or that of a refused packet. Pure. */
import type { Span } from '../trace/followed-request.ts';
import { count, text } from '../trace/span-fields.ts';
import type { Directory, End } from './directory.ts';

/** A call and how it ended. */
export interface Call {
  readonly from: End;
  readonly to: End;
  /** `cart:7070`. */
  readonly address: string;
  readonly isFailed: boolean;
  /** Empty where there was none. */
  readonly answer: string;
  /** The NetworkPolicies that refused it, as `namespace/name`. */
  readonly policies: readonly string[];
  /** When it began, lab wall clock. */
  readonly wallMs: number;
}

/** A node tells of a flow once a second, and clocks of machines differ a little. */
export const REFUSAL_EARLIER_MS = 1_500;

/** Whether a node tells of a packet that it dropped. */
export const isRefusal = ({ name }: Span): boolean => name === 'policy.refused';
/** Whether curl or wget tells. */
export const isFetch = (span: Span): boolean => span.name !== 'call' && 'url.full' in span.attributes;
/** Whether a name was to be looked up. */
export const isLookup = ({ address }: Call): boolean => address.endsWith(':53');

/** One call for each part that it may have gone to; none where the caller is unknown, or calls itself by localhost. */
export function callsOf(span: Span, directory: Directory): Call[] {
  const from = directory.at(text(span, 'client.address'));
  const host = text(span, 'server.address');
  if (!from || host === 'localhost' || host.startsWith('127.')) return [];
  const peer = directory.at(text(span, 'network.peer.address'));
  const ends = peer ? [peer] : directory.behind(host, from);
  const told = { from, wallMs: span.wallMs, policies: text(span, 'policy.names').split(/, */).filter(Boolean) };
  if (isFetch(span)) {
    const code = count(span, 'http.response.status_code');
    const ended = {
      address: new URL(text(span, 'url.full')).host,
      isFailed: code === 0 || code >= 500,
      answer: code ? `HTTP ${code}` : '',
    };
    // What is typed on a machine, or goes to the API server, is no traffic between applications.
    return from.pod ? ends.filter(({ part }) => part !== 'default/kubernetes').map((to) => ({ ...told, ...ended, to })) : [];
  }
  const ended = {
    address: `${host}:${text(span, 'server.port')}`,
    isFailed: text(span, 'call.outcome') !== 'ok',
    answer: text(span, 'call.answer'),
  };
  return (ends.length > 0 ? ends : [{ part: host }]).map((to) => ({ ...told, ...ended, to }));
}
