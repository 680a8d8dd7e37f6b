/** The settings of one API server, parsed from its flags and from the certificate and key files that they name. */
import type { FrontProxyRules } from '#client';
import { releaseNamed, type Release } from '#releases';
import type { Certificate, PrivateKey } from '#host';

/** An entry of the static token file, --token-auth-file. */
export interface StaticToken {
  readonly token: string;
  readonly user: string;
  readonly uid: string;
  readonly groups: readonly string[];
}

export interface ApiServerConfig {
  readonly hostname: string;
  readonly advertiseAddress: string;
  /** --external-hostname replaces the address in the URLs that the server publishes. */
  readonly externalHost?: string | undefined;
  readonly release: Release;
  readonly flagz?: string | undefined;
  /** Writes the text of /statusz, if the server has that page. */
  readonly statusz?: (() => string) | undefined;
  /** --v. */
  readonly verbosity: number;
  readonly securePort: number;
  /** --service-cluster-ip-range, one IPv4 range: 10.96.0.0/12. */
  readonly serviceClusterIpRange: string;
  /** --service-node-port-range, both ends included. */
  readonly serviceNodePortRange: readonly [number, number];
  /** --service-account-issuer. New tokens use the first one. */
  readonly issuers: readonly string[];
  /** --api-audiences; the issuer by default. */
  readonly audiences: readonly string[];
  /** --service-account-signing-key-file. */
  readonly signingKey: PrivateKey | undefined;
  /** --service-account-key-file: RSA or P-256 public keys. */
  readonly verificationKeys: readonly Uint8Array[];
  clientCas: readonly Certificate[];
  /** --requestheader-client-ca-file. Clients with a certificate from these CAs can set the user in X-Remote-* headers. */
  requestHeaderCas: readonly Certificate[];
  readonly frontProxy: FrontProxyRules;
  /** --authorization-mode, in order. */
  readonly authorizationModes: readonly string[];
  /** --enable-admission-plugins beyond the defaults. */
  readonly enabledAdmission: readonly string[];
  /** --disable-admission-plugins. */
  readonly disabledAdmission: readonly string[];
  /** --enable-bootstrap-token-auth. */
  readonly bootstrapTokens: boolean;
  /** --anonymous-auth. */
  readonly anonymous: boolean;
  readonly staticTokens: readonly StaticToken[];
  /** --kubelet-preferred-address-types. */
  readonly kubeletAddressTypes: readonly string[];
  /** --allow-privileged. */
  readonly allowPrivileged: boolean;
  /** --request-timeout (default 60 s). */
  readonly requestTimeoutMs: number;
  /** --min-request-timeout (default 1800 s): the minimum duration of a watch that doesn't set timeoutSeconds. */
  readonly minRequestTimeoutSeconds: number;
  /** --max-requests-inflight and --max-mutating-requests-inflight. */
  readonly maxInFlight: number;
  readonly maxMutatingInFlight: number;
  readonly hasPriorityAndFairness: boolean;
  /** --event-ttl. */
  readonly eventTtlSeconds: number;
  /** --default-not-ready-toleration-seconds, --default-unreachable-toleration-seconds. */
  readonly notReadyTolerationSeconds: number;
  readonly unreachableTolerationSeconds: number;
  /** The CA bundles as PEM, for the extension-apiserver-authentication ConfigMap in kube-system. An empty one is left out of it. */
  clientCaPem: string;
  requestHeaderCaPem: string;
  /** --service-account-jwks-uri replaces the server's own URL in the OpenID configuration. */
  readonly jwksUri?: string | undefined;
}

export const defaultConfig: ApiServerConfig = {
  hostname: 'control-plane-1',
  advertiseAddress: '127.0.0.1',
  release: releaseNamed(),
  verbosity: 0,
  securePort: 6443,
  serviceClusterIpRange: '10.96.0.0/12',
  serviceNodePortRange: [30000, 32767],
  issuers: ['https://kubernetes.default.svc.cluster.local'],
  audiences: ['https://kubernetes.default.svc.cluster.local'],
  signingKey: undefined,
  verificationKeys: [],
  clientCas: [],
  requestHeaderCas: [],
  frontProxy: { allowedNames: [], userHeaders: [], groupHeaders: [], extraPrefixes: [] },
  authorizationModes: ['Node', 'RBAC'],
  enabledAdmission: ['NodeRestriction'],
  disabledAdmission: [],
  bootstrapTokens: true,
  anonymous: true,
  staticTokens: [],
  kubeletAddressTypes: ['InternalIP', 'ExternalIP', 'Hostname'],
  allowPrivileged: true,
  requestTimeoutMs: 60_000,
  minRequestTimeoutSeconds: 1800,
  maxInFlight: 400,
  maxMutatingInFlight: 200,
  hasPriorityAndFairness: true,
  eventTtlSeconds: 3600,
  notReadyTolerationSeconds: 300,
  unreachableTolerationSeconds: 300,
  clientCaPem: '',
  requestHeaderCaPem: '',
};
