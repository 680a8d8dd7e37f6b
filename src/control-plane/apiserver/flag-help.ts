/** kube-apiserver's help. Each flag is a line of name|type|default|description, and a line that ends in a colon starts a group. */

const DEFAULT_PLUGINS =
  'NamespaceLifecycle, LimitRanger, ServiceAccount, TaintNodesByCondition, PodSecurity, Priority, DefaultTolerationSeconds, DefaultStorageClass, StorageObjectInUseProtection, PersistentVolumeClaimResize, RuntimeClass, CertificateApproval, CertificateSigning, ClusterTrustBundleAttest, CertificateSubjectRestriction, DefaultIngressClass, PodTopologyLabels, MutatingAdmissionPolicy, MutatingAdmissionWebhook, ValidatingAdmissionPolicy, ValidatingAdmissionWebhook, ResourceQuota';
const ALL_PLUGINS =
  'AlwaysAdmit, AlwaysDeny, AlwaysPullImages, CertificateApproval, CertificateSigning, CertificateSubjectRestriction, ClusterTrustBundleAttest, DefaultIngressClass, DefaultStorageClass, DefaultTolerationSeconds, DenyServiceExternalIPs, EventRateLimit, ExtendedResourceToleration, ImagePolicyWebhook, LimitPodHardAntiAffinityTopology, LimitRanger, MutatingAdmissionPolicy, MutatingAdmissionWebhook, NamespaceAutoProvision, NamespaceExists, NamespaceLifecycle, NodeRestriction, OwnerReferencesPermissionEnforcement, PersistentVolumeClaimResize, PodNodeSelector, PodSecurity, PodTolerationRestriction, PodTopologyLabels, Priority, ResourceQuota, RuntimeClass, ServiceAccount, StorageObjectInUseProtection, TaintNodesByCondition, ValidatingAdmissionPolicy, ValidatingAdmissionWebhook';

export const apiServerFlags = `Generic flags:
advertise-address|ip||IP address at which the rest of the cluster reaches this API server
cors-allowed-origins|strings||origins allowed for CORS, as regular expressions
external-hostname|string||hostname to use in external URLs for this server
feature-gates|mapStringBool||key=value pairs that enable or disable features
goaway-chance|float||probability of sending GOAWAY to a client, to balance connections across API servers
max-mutating-requests-inflight|int|200|maximum number of mutating requests in flight
max-requests-inflight|int|400|maximum number of read-only requests in flight
min-request-timeout|int|1800|minimum number of seconds to keep a watch open
request-timeout|duration|1m0s|timeout for requests, except long-running ones
shutdown-delay-duration|duration||how long to keep serving after shutdown begins
shutdown-send-retry-after|||respond with 429 and Retry-After during shutdown
shutdown-watch-termination-grace-period|duration||how long to wait for watches to end during shutdown
strict-transport-security-directives|strings||HSTS directives
Etcd flags:
delete-collection-workers|int|1|number of workers for each DeleteCollection request
enable-garbage-collector||true|enable the garbage collector; must match the flag of kube-controller-manager
encryption-provider-config|string||file that configures encryption at rest
encryption-provider-config-automatic-reload|||reload --encryption-provider-config when the file changes
etcd-cafile|string||CA bundle for verifying etcd's certificates
etcd-certfile|string||client certificate for etcd
etcd-compaction-interval|duration|5m0s|how often to compact etcd; 0 disables compaction
etcd-count-metric-poll-period|duration|1m0s|how often to count the objects of each type in etcd
etcd-db-metric-poll-interval|duration|30s|how often to poll etcd for its database size
etcd-healthcheck-timeout|duration|2s|timeout for etcd health checks
etcd-keyfile|string||private key for --etcd-certfile
etcd-prefix|string|"/registry"|prefix for all keys in etcd
etcd-readycheck-timeout|duration|2s|timeout for etcd readiness checks
etcd-servers|strings||comma-separated list of etcd servers, as scheme://ip:port
etcd-servers-overrides|strings||etcd servers for individual resources, as group/resource#servers
lease-reuse-duration-seconds|int|60|number of seconds to reuse an etcd lease
storage-backend|string||storage backend: etcd3
storage-media-type|string|"application/vnd.kubernetes.protobuf"|media type of stored objects
watch-cache||true|enable the watch cache
watch-cache-sizes|strings||watch cache settings for individual resources, as resource#size
Secure serving flags:
bind-address|ip|0.0.0.0|IP address to listen on
cert-dir|string|"/var/run/kubernetes"|directory for TLS certificates, used if no certificate file is given
http2-max-streams-per-connection|int||maximum number of streams in an HTTP/2 connection
permit-address-sharing|||listen with SO_REUSEADDR
permit-port-sharing|||listen with SO_REUSEPORT
secure-port|int|6443|port for HTTPS with authentication and authorization
tls-cert-file|string||certificate file for HTTPS
tls-cipher-suites|strings||comma-separated list of cipher suites
tls-min-version|string||minimum TLS version: VersionTLS10, VersionTLS11, VersionTLS12 or VersionTLS13
tls-private-key-file|string||private key for --tls-cert-file
tls-sni-cert-key|namedCertKey||additional certificate and key files, optionally with the domain names to use them for
Auditing flags:
audit-log-batch-buffer-size|int|10000|number of events to buffer before writing them in batches
audit-log-batch-max-size|int|1|maximum number of events in a batch
audit-log-compress|||compress rotated logs with gzip
audit-log-format|string|"json"|audit log format: legacy or json
audit-log-maxage|int||maximum number of days to keep old audit logs
audit-log-maxbackup|int||maximum number of old audit logs to keep
audit-log-maxsize|int||size in megabytes at which the audit log is rotated
audit-log-mode|string|"blocking"|how to write audit events: batch, blocking or blocking-strict
audit-log-path|string||file to write the audit log to; - means standard output
audit-policy-file|string||path to the audit policy file
audit-webhook-batch-max-size|int|400|maximum number of events in a batch for the webhook
audit-webhook-config-file|string||kubeconfig for the audit webhook
audit-webhook-initial-backoff|duration|10s|how long to wait before the first retry of a failed request
audit-webhook-mode|string|"batch"|how to send audit events: batch, blocking or blocking-strict
Features flags:
contention-profiling|||enable block profiling
debug-socket-path|string||socket for profiling without authentication
enable-priority-and-fairness||true|divide the sum of the two inflight limits among priority levels
profiling||true|enable profiling at host:port/debug/pprof/
Authentication flags:
anonymous-auth||true|accept requests without credentials as system:anonymous
api-audiences|strings||audiences that service account tokens must have for this API
authentication-config|string||file that configures JWT authenticators
authentication-token-webhook-cache-ttl|duration|2m0s|how long to cache responses from the token webhook
authentication-token-webhook-config-file|string||kubeconfig for the token webhook
client-ca-file|string||CA bundle for authenticating client certificates
enable-bootstrap-token-auth|||accept the tokens in Secrets of type bootstrap.kubernetes.io/token in kube-system, for TLS bootstrapping
oidc-ca-file|string||CA bundle for verifying the OpenID server's certificate
oidc-client-id|string||OpenID Connect client ID
oidc-groups-claim|string||claim that contains the user's groups
oidc-groups-prefix|string||prefix to add to group names
oidc-issuer-url|string||URL of the OpenID issuer
oidc-required-claim|mapStringString||claims that a token must have
oidc-signing-algs|strings|[RS256]|allowed signing algorithms
oidc-username-claim|string|"sub"|claim that contains the user name
oidc-username-prefix|string||prefix to add to user names
requestheader-allowed-names|strings||common names of the client certificates that may pass a user in request headers
requestheader-client-ca-file|string||CA bundle for verifying the client certificates that pass a user in request headers
requestheader-extra-headers-prefix|strings||prefixes of the request headers that contain extra user information
requestheader-group-headers|strings||request headers that contain the user's groups
requestheader-uid-headers|strings||request headers that contain the user's UID
requestheader-username-headers|strings||request headers that contain the user name
service-account-extend-token-expiration||true|extend the lifetime of projected tokens, for old clients that don't reload them
service-account-issuer|strings||issuer of service account tokens
service-account-jwks-uri|string||URI of the JSON Web Key Set to publish in the discovery document
service-account-key-file|strings||keys for verifying service account tokens
service-account-lookup||true|check that a token's service account still exists
service-account-max-token-expiration|duration||maximum lifetime of a service account token
token-auth-file|string||file of static tokens
Authorization flags:
authorization-config|string||file that configures the chain of authorizers
authorization-mode|strings||ordered list of authorizers: AlwaysAllow,AlwaysDeny,ABAC,Webhook,RBAC,Node; default AlwaysAllow
authorization-policy-file|string||path to the ABAC policy file
authorization-webhook-cache-authorized-ttl|duration|5m0s|how long to cache "authorized" responses from the webhook
authorization-webhook-cache-unauthorized-ttl|duration|30s|how long to cache "unauthorized" responses from the webhook
authorization-webhook-config-file|string||kubeconfig for the authorization webhook
Api enablement flags:
runtime-config|mapStringString||key=value pairs that enable or disable API versions: v1=true, api/beta=true, api/all=false
Egress selector flags:
egress-selector-config-file|string||file that configures outgoing connections to nodes and etcd
Admission flags:
admission-control-config-file|string||file that configures admission plugins
disable-admission-plugins|strings||turn off some of the default plugins (${DEFAULT_PLUGINS}). Choose from: ${ALL_PLUGINS}.
enable-admission-plugins|strings||turn on more than the default plugins (${DEFAULT_PLUGINS}). Choose from: ${ALL_PLUGINS}.
Metrics flags:
allow-metric-labels|stringToString|[]|allowed values for each metric label
disabled-metrics|strings||metrics to disable
show-hidden-metrics-for-version|string||previous version whose hidden metrics should be shown
Logs flags:
log-flush-frequency|duration|5s|maximum time between log flushes
log-text-info-buffer-size|quantity||buffer size for info messages
log-text-split-stream|||write errors to stderr and info messages to stdout
logging-format|string|"text"|log format: text or json
v|Level||log verbosity
vmodule|pattern=N,...||log verbosity for individual source files
Traces flags:
tracing-config-file|string||file that configures tracing
Misc flags:
aggregator-reject-forwarding-redirect||true|don't forward redirects from aggregated API servers
allow-privileged|||allow privileged containers
enable-aggregator-routing|||route the aggregator's requests to endpoint IPs instead of the cluster IP
endpoint-reconciler-type|string|"lease"|reconciler for the endpoints of the kubernetes Service: master-count, lease or none
event-ttl|duration|1h0m0s|how long to keep Events
kubelet-certificate-authority|string||CA bundle for verifying the kubelets' certificates
kubelet-client-certificate|string||client certificate for connecting to kubelets
kubelet-client-key|string||private key for --kubelet-client-certificate
kubelet-preferred-address-types|strings|[Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP]|node address types for connecting to kubelets, in order of preference
kubelet-timeout|duration|5s|timeout for requests to kubelets
kubernetes-service-node-port|int||make the kubernetes Service a NodePort with this port
max-connection-bytes-per-sec|int||maximum bytes per second for each user connection
peer-advertise-ip|string||IP address at which other API servers reach this one
peer-advertise-port|string||port at which other API servers reach this one
peer-ca-file|string||CA bundle for verifying the certificates of other API servers
proxy-client-cert-file|string||client certificate of the aggregator
proxy-client-key-file|string||private key for --proxy-client-cert-file
service-account-signing-key-file|string||private key for signing service account tokens
service-cluster-ip-range|string||CIDR range for cluster IPs; must not overlap with the ranges for nodes and pods
service-node-port-range|portRange|30000-32767|port range for NodePort Services`;
