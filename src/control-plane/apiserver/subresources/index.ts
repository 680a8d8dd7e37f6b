/** Subresources that are more than another way to write the parent object: binding, eviction, scale, token, and what nodes serve. */
import type { Kind, Subresource } from '#api';
import { methodNotSupported, resourceNotServed } from '#apimachinery';
import type { HttpAnswer } from '#host';
import type { Core, Exchange, ObjectReply } from '../core.ts';
import { serveBinding } from './binding.ts';
import { serveScale } from './scale.ts';
import { serveToken } from './token.ts';

/** Serves one subresource. */
export type SubresourceHandler = (
  core: Core,
  exchange: Exchange,
  kind: Kind,
  subresource: Subresource,
) => Promise<ObjectReply | HttpAnswer>;

export const loadEndpoints = () => import('../lazy-endpoints.ts');

const lazyHandler =
  (name: 'serveEviction' | 'serveExec' | 'serveLog' | 'serveProxy'): SubresourceHandler =>
  async (core, ...request) => {
    const handler: SubresourceHandler = (await core.load(loadEndpoints))[name];
    return handler(core, ...request);
  };

const handlers: Readonly<Record<string, SubresourceHandler>> = {
  binding: serveBinding,
  eviction: lazyHandler('serveEviction'),
  scale: serveScale,
  token: serveToken,
  log: lazyHandler('serveLog'),
  exec: lazyHandler('serveExec'),
  attach: lazyHandler('serveExec'),
  portforward: lazyHandler('serveExec'),
  proxy: lazyHandler('serveProxy'),
};

/** Serves a request on a subresource that has a handler of its own. Throws StatusError. */
export async function serveSubresource(
  core: Core,
  exchange: Exchange,
  kind: Kind,
  subresource: Subresource,
): Promise<ObjectReply | HttpAnswer> {
  const handler = handlers[subresource.name];
  if (!handler) throw resourceNotServed();
  const { verb } = exchange.info;
  // A GET that opens a stream counts as create or get, whichever the subresource has. OPTIONS has no verb, and is a pod's to answer.
  const isForeignQuestion = subresource.name === 'proxy' && exchange.info.method === 'OPTIONS';
  if (!isForeignQuestion && !subresource.verbs.some((each) => each === verb)) throw methodNotSupported();
  return handler(core, exchange, kind, subresource);
}
