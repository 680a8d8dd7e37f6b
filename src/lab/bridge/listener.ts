/**
 * Serves a lab in this Node process to real clients such as kubectl, for `lab.listen()`. It connects the bridge's server directly to the
 * code that normally runs in the tab, and requires TLS and credentials.
 */
import type { Lab } from '#lab';
import { Attachment } from './page.ts';
import { Bridge } from './server.ts';
import { createTabLink, type TabLink } from './tab-link.ts';
import { userOf } from './users.ts';

/** A TLS port on which the bridge is listening. */
export interface BridgeListener {
  readonly url: string;
  kubeconfigFor(user: string, groups?: readonly string[]): Promise<string>;
  /** Ends all connections, and resolves when the port is free. */
  close(): Promise<void>;
}

/** The keep-alive timeout, as in kube-apiserver. With Node's default of 5 s, clients would often reuse a connection just as it closes. */
const IDLE_CONNECTION_MS = 90_000;

/**
 * Links the bridge's server to `lab` in memory. Messages are delivered in a microtask, because neither side expects a reply during a send.
 */
function linkTo(lab: Lab): TabLink {
  let toServer: (message: string | Uint8Array) => void;
  const attachment = new Attachment(lab, (message) => queueMicrotask(() => toServer(message)));
  const closeListeners = [() => queueMicrotask(() => attachment.close())];
  return createTabLink({
    send: async (message) => queueMicrotask(() => attachment.receive(message)),
    onMessage: (listener) => void (toServer = listener),
    onClose: (listener) => void closeListeners.push(listener),
    close: () => closeListeners.splice(0).forEach((listener) => listener()),
  });
}

/** Serves `lab` on 127.0.0.1. If `port` is 0, it picks a free port. */
export async function openListener(lab: Lab, port: number): Promise<BridgeListener> {
  const bridge = new Bridge(linkTo(lab));
  const listener = await bridge.openTlsListener(port);
  listener.server.keepAliveTimeout = IDLE_CONNECTION_MS;
  return {
    url: listener.url,
    async kubeconfigFor(name, groups = userOf(name, null).groups) {
      // Validate the name here, because an empty name must not fall back to the administrator.
      if (!Array.isArray(groups as unknown) || ![name, ...groups].every((each) => typeof each === 'string' && each !== ''))
        throw new TypeError("kubeconfigFor() takes a user's name and an optional list of groups");
      return bridge.kubeconfigFor({ name, groups: [...groups] });
    },
    async close() {
      const closed = listener.close();
      bridge.close();
      await closed;
    },
  };
}
