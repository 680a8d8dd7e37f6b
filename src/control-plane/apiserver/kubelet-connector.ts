/**
 * The API server's HTTPS client for kubelets. It authenticates with --kubelet-client-certificate, and keeps one connection open per node.
 */
import { createHttpClient, type Certificate, type HttpClient, type Identity, type Process } from '#host';
import type { KubeletConnector } from './core.ts';

/** The most kubelet connections to keep open, which is more than any cluster has nodes. */
const CONNECTIONS_MAX = 64;
/** The timeout for a kubelet's response headers. */
const RESPONSE_TIMEOUT_MS = 30_000;

/** Creates the kubelet client. As in real clusters, it only verifies a kubelet's certificate with --kubelet-certificate-authority. */
export function createKubeletConnector(
  process: Process,
  identity: Identity | undefined,
  rootCas: readonly Certificate[],
): KubeletConnector {
  const clients = new Map<string, HttpClient>();
  const clientOf = (address: string, port: number): HttpClient => {
    const key = `${address}:${port}`;
    const kept = clients.get(key);
    if (kept) return kept;
    if (clients.size >= CONNECTIONS_MAX) {
      for (const client of clients.values()) client.close();
      clients.clear();
    }
    const client = createHttpClient(process.network, process.clock, {
      address,
      port,
      ...(identity && { identity }),
      ...(rootCas.length > 0 ? { rootCas } : { insecureSkipVerify: true }),
    });
    clients.set(key, client);
    return client;
  };
  return {
    request: (address, port, request, signal) => clientOf(address, port).request(request, { timeoutMs: RESPONSE_TIMEOUT_MS, signal }),
  };
}

const PROBE_MS = 5_000;

/** Sends one HTTPS request to a component on this host, without verifying its certificate. */
export async function probeComponent(process: Process, port: number, path: string): Promise<{ status: number; text: string }> {
  const client = createHttpClient(process.network, process.clock, { address: '127.0.0.1', port, insecureSkipVerify: true });
  try {
    const response = await client.request({ method: 'GET', path, headers: [] }, { timeoutMs: PROBE_MS });
    return { status: response.status, text: await response.text() };
  } finally {
    client.close();
  }
}
