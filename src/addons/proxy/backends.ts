/** Reads a Service's ready endpoints and a Secret's certificate for the proxy. */
import type { EndpointSlice, Secret, Service, ServicePort } from '#api';
import type { Lister } from '#client';
import type { Crypto, Identity } from '#host';
import { decodeBase64Text } from '#stdlib';

/** Where a ready pod listens. */
export interface Endpoint {
  readonly address: string;
  readonly port: number;
}

/** The ready pods behind one port of a Service. */
export const readyEndpoints = (slices: Lister<EndpointSlice>, { metadata: service }: Service, served: ServicePort): Endpoint[] =>
  slices.inNamespace(service.namespace ?? '').flatMap(({ metadata, ports, endpoints }) => {
    const port = ports?.find((each) => (each.name ?? '') === (served.name ?? ''))?.port;
    if (!port || metadata.labels?.['kubernetes.io/service-name'] !== service.name) return [];
    return (endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .map(({ addresses }) => ({ address: addresses[0]!, port }));
  });

/** Reads the certificate chain and the key from a TLS Secret. Throws if either is missing. */
export function identityIn(crypto: Crypto, secret: Secret): Identity {
  const chain = crypto.certificatesFromPem(decodeBase64Text(secret.data?.['tls.crt'] ?? ''));
  if (chain.length === 0) throw new Error('no certificate PEM data found');
  return { chain, key: crypto.keyFromPem(decodeBase64Text(secret.data?.['tls.key'] ?? '')) };
}
