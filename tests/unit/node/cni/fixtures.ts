/** Nodes, certificates and NetworkPolicies for the network daemons' tests. */
import { expect } from 'vitest';
import type { Identity, Kernel, Process } from '#host';
import { nodeOf, podOf, type FakeApi } from '../../kubernetes/client/fake-api.ts';

/** A node whose address is 10.0.0.`host`. */
export const nodeAt = (name: string, host: number, podCIDR?: string) => ({
  ...nodeOf(name, { podCIDR }),
  status: {
    addresses: [
      { type: 'Hostname', address: name },
      { type: 'InternalIP', address: `10.0.0.${host}` },
    ],
  },
});

/** Issues a certificate that is valid for the API's address, or a CA's own if there's no issuer. */
export function issue({ crypto }: Process, commonName: string, issuer?: Identity): Identity {
  const key = crypto.generateKey();
  const template = {
    subject: { commonName, organizations: [] },
    notBeforeMs: 0,
    notAfterMs: 4e12,
    isCa: !issuer,
    ipAddresses: ['10.0.0.1'],
  };
  return { key, chain: [crypto.issueCertificate(template, key.publicKey, issuer?.key ?? key, issuer?.chain[0])] };
}

/** Serves a watch of NetworkPolicies. Returns a function that reports a change of one that isolates every pod. */
export function servePolicies(api: FakeApi): (type: 'ADDED' | 'DELETED') => void {
  let send: (line: string) => void = () => expect.unreachable('nothing is watching');
  async function* watch(): AsyncGenerator<string> {
    for (;;) yield await new Promise<string>((resolve) => (send = resolve));
  }
  api.intercept = ({ path }) => {
    if (!path.includes('networkpolicies')) return undefined;
    return { status: 200, headers: [], body: path.includes('watch=true') ? watch() : '{"metadata":{"resourceVersion":"1"},"items":[]}' };
  };
  const object = { metadata: { name: 'deny', namespace: 'default', resourceVersion: '2' }, spec: {} };
  return (type) => send(`${JSON.stringify({ type, object })}\n`);
}

export const runningPod = (podIP: string, nodeName: string) => ({ ...podOf(podIP, { nodeName }), status: { podIP } });

/** Wraps a process so that it records which addresses each update of the kernel's policies covers. */
export function recordingPolicies(process: Process, updates: (string[] | undefined)[]): Process {
  const setTrafficPolicies: Kernel['setTrafficPolicies'] = (policies) => void updates.push(policies && [...policies.pods.keys()]);
  return { ...process, kernel: { ...process.kernel!, setTrafficPolicies } };
}
