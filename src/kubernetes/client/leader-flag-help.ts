/** The scheduler and the controller manager share this part of their `--help`. */

const SERVING = `Secure serving flags:
bind-address|ip|0.0.0.0|address to listen at
cert-dir|string||directory of certificates where no file is given
http2-max-streams-per-connection|int||streams of one HTTP/2 connection, at most
secure-port|int|SECURE_PORT|port for HTTPS with authentication and authorization
tls-cert-file|string||certificate for HTTPS
tls-cipher-suites|strings||cipher suites, separated by commas
tls-min-version|string||least version of TLS
tls-private-key-file|string||key of --tls-cert-file
Authentication flags:
authentication-kubeconfig|string||kubeconfig that may create tokenreviews
authentication-skip-lookup|||do not look up authentication settings in the cluster
authentication-token-webhook-cache-ttl|duration|10s|time that answers of the token webhook are kept
authentication-tolerate-lookup-failure|||go on where that lookup fails
client-ca-file|string||authorities whose client certificates are taken as users
requestheader-allowed-names|strings||names of client certificates that may pass on users in headers
requestheader-client-ca-file|string||authority of those certificates
Authorization flags:
authorization-always-allow-paths|strings|[/healthz,/readyz,/livez]|paths that need no authorization
authorization-kubeconfig|string||kubeconfig that may create subjectaccessreviews
authorization-webhook-cache-authorized-ttl|duration|10s|time that a yes is kept
authorization-webhook-cache-unauthorized-ttl|duration|10s|time that a no is kept`;

const ELECTION = `Leader election flags:
leader-elect||true|lead before working, for components that run more than once
leader-elect-lease-duration|duration|15s|time others wait before they take over a lease that is not renewed
leader-elect-renew-deadline|duration|10s|time the leader tries to renew before it gives up
leader-elect-resource-lock|string|"leases"|type of the lock
leader-elect-resource-name|string|"COMPONENT"|name of the lock
leader-elect-resource-namespace|string|"kube-system"|namespace of the lock
leader-elect-retry-period|duration|2s|time between two attempts`;

const LOGGING = `Logs flags:
log-flush-frequency|duration|5s|seconds between flushes of the log
logging-format|string|"text"|format of log lines: text, json
v|Level||verbosity of the log
vmodule|pattern=N,...||verbosity of single files`;

/** Returns the help for the serving, leader election and logging flags. */
export const leaderFlagHelp = (component: string, port: number): string =>
  [SERVING.replace('SECURE_PORT', String(port)), ELECTION.replace('COMPONENT', component), LOGGING].join('\n');
