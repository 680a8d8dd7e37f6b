/** metrics-server's access control. It trusts X-Remote-User only from the front proxy, and delegates authorization to the API server. */
import { delegatedRefusal, klogTelemetry, type RestClient } from '#client';
import type { Certificate, HttpAnswer, IncomingRequest, Process } from '#host';
import { parseMetricsPath } from './api.ts';

export interface Access {
  readonly clientCas: readonly Certificate[];
  refusal(request: IncomingRequest): Promise<HttpAnswer | undefined>;
}

/** Reads the trusted CAs and headers from the extension-apiserver-authentication ConfigMap. Rejects if that's forbidden. */
export async function readAccess(client: RestClient, process: Process): Promise<Access> {
  const { crypto } = process;
  const telemetry = klogTelemetry(process);
  const { data = {} } = await client.json<{ data?: Record<string, string> }>({
    method: 'GET',
    path: '/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication',
  });
  const list = (key: string): string[] => JSON.parse(data[`requestheader-${key}`] ?? '[]') as string[];
  const frontProxy = {
    cas: crypto.certificatesFromPem(data['requestheader-client-ca-file'] ?? ''),
    allowedNames: list('allowed-names'),
    userHeaders: list('username-headers'),
    groupHeaders: list('group-headers'),
    extraPrefixes: list('extra-headers-prefix'),
  };
  return {
    clientCas: [...frontProxy.cas, ...crypto.certificatesFromPem(data['client-ca-file'] ?? '')],
    async refusal(request) {
      const [path = ''] = request.path.split('?');
      const target = parseMetricsPath(path);
      return delegatedRefusal(request, path, client, telemetry, {
        frontProxy,
        resourceAttributes: target && { ...target, group: 'metrics.k8s.io', verb: target.name ? 'get' : 'list' },
      });
    },
  };
}
