/** The flags of kube-apiserver, with the types of its real `--help`. */
import type { FlagNames } from '#stdlib';

/** The flags that kube-apiserver doesn't share with other components. */
export const API_SERVER_FLAGS: FlagNames = Object.freeze({
  bool: `aggregator-reject-forwarding-redirect allow-privileged anonymous-auth audit-log-batch-throttle-enable audit-log-compress
    audit-log-truncate-enabled audit-webhook-batch-throttle-enable audit-webhook-truncate-enabled emulation-forward-compatible
    enable-aggregator-routing enable-bootstrap-token-auth enable-garbage-collector enable-logs-handler
    enable-priority-and-fairness encryption-provider-config-automatic-reload runtime-config-emulation-forward-compatible
    service-account-extend-token-expiration service-account-lookup shutdown-send-retry-after watch-cache`,
  int: `apiserver-count kubelet-port kubelet-read-only-port
    audit-log-batch-buffer-size audit-log-batch-max-size audit-log-batch-throttle-burst audit-log-maxage audit-log-maxbackup
    audit-log-maxsize audit-log-truncate-max-batch-size audit-log-truncate-max-event-size audit-webhook-batch-buffer-size
    audit-webhook-batch-max-size audit-webhook-batch-throttle-burst audit-webhook-truncate-max-batch-size
    audit-webhook-truncate-max-event-size default-not-ready-toleration-seconds default-unreachable-toleration-seconds
    default-watch-cache-size delete-collection-workers kubernetes-service-node-port lease-reuse-duration-seconds
    max-connection-bytes-per-sec max-mutating-requests-inflight max-requests-inflight min-request-timeout`,
  float: 'audit-log-batch-throttle-qps audit-webhook-batch-throttle-qps goaway-chance',
  duration: `audit-log-batch-max-wait audit-webhook-batch-max-wait audit-webhook-initial-backoff etcd-compaction-interval
    etcd-count-metric-poll-period etcd-db-metric-poll-interval etcd-healthcheck-timeout etcd-readycheck-timeout event-ttl
    kubelet-timeout livez-grace-period request-timeout service-account-max-token-expiration shutdown-delay-duration
    shutdown-watch-termination-grace-period storage-initialization-timeout`,
  ip: 'advertise-address',
  list: `admission-control api-audiences authorization-mode cors-allowed-origins disable-admission-plugins enable-admission-plugins
    etcd-servers etcd-servers-overrides kubelet-preferred-address-types oidc-signing-algs strict-transport-security-directives
    watch-cache-sizes`,
  array: 'service-account-issuer service-account-key-file',
  string: `admission-control-config-file audit-log-format audit-log-mode audit-log-path audit-log-version
    audit-policy-file audit-webhook-config-file audit-webhook-mode audit-webhook-version authentication-config
    authentication-token-webhook-config-file authentication-token-webhook-version authorization-config
    authorization-policy-file authorization-webhook-config-file authorization-webhook-version debug-socket-path
    egress-selector-config-file encryption-provider-config endpoint-reconciler-type etcd-cafile etcd-certfile etcd-keyfile
    etcd-prefix external-hostname kubelet-certificate-authority kubelet-client-certificate kubelet-client-key oidc-ca-file
    oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url oidc-required-claim oidc-username-claim
    oidc-username-prefix peer-advertise-ip peer-advertise-port peer-ca-file proxy-client-cert-file proxy-client-key-file
    runtime-config service-account-jwks-uri service-account-signing-endpoint service-account-signing-key-file
    service-cluster-ip-range service-node-port-range storage-backend storage-media-type token-auth-file tracing-config-file`,
});
