/** The scheduler and the controller manager share this part of their `--help`. */

const SERVING = `Secure serving flags:
bind-address|ip|0.0.0.0|IP address to listen on
cert-dir|string||directory for TLS certificates, used if no certificate file is given
http2-max-streams-per-connection|int||maximum number of streams in an HTTP/2 connection
secure-port|int|SECURE_PORT|port for HTTPS with authentication and authorization
tls-cert-file|string||certificate file for HTTPS
tls-cipher-suites|strings||comma-separated list of cipher suites
tls-min-version|string||minimum TLS version
tls-private-key-file|string||private key for --tls-cert-file
Authentication flags:
authentication-kubeconfig|string||kubeconfig with permission to create TokenReviews
authentication-skip-lookup|||don't look up authentication settings in the cluster
authentication-token-webhook-cache-ttl|duration|10s|how long to cache responses from the token webhook
authentication-tolerate-lookup-failure|||keep running if the authentication settings can't be looked up
client-ca-file|string||CA bundle for authenticating client certificates
requestheader-allowed-names|strings||common names of the client certificates that may pass a user in request headers
requestheader-client-ca-file|string||CA bundle for verifying the client certificates that pass a user in request headers
Authorization flags:
authorization-always-allow-paths|strings|[/healthz,/readyz,/livez]|HTTP paths that skip authorization
authorization-kubeconfig|string||kubeconfig with permission to create SubjectAccessReviews
authorization-webhook-cache-authorized-ttl|duration|10s|how long to cache "authorized" responses from the webhook
authorization-webhook-cache-unauthorized-ttl|duration|10s|how long to cache "unauthorized" responses from the webhook`;

const ELECTION = `Leader election flags:
leader-elect||true|win a leader election before starting, so that several replicas can run
leader-elect-lease-duration|duration|15s|how long candidates wait before taking over a lease that isn't renewed
leader-elect-renew-deadline|duration|10s|how long the leader tries to renew its lease before it stops leading
leader-elect-resource-lock|string|"leases"|type of the lock object
leader-elect-resource-name|string|"COMPONENT"|name of the lock object
leader-elect-resource-namespace|string|"kube-system"|namespace of the lock object
leader-elect-retry-period|duration|2s|time between attempts to acquire or renew the lease`;

const LOGGING = `Logs flags:
log-flush-frequency|duration|5s|maximum time between log flushes
logging-format|string|"text"|log format: text or json
v|Level||log verbosity
vmodule|pattern=N,...||log verbosity for individual source files`;

/** Returns the help for the serving, leader election and logging flags. */
export const leaderFlagHelp = (component: string, port: number): string =>
  [SERVING.replace('SECURE_PORT', String(port)), ELECTION.replace('COMPONENT', component), LOGGING].join('\n');
