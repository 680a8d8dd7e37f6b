/** The flags of kube-proxy, with the types of its real `--help`. */
import type { FlagNames } from '#stdlib';

/** The flags that kube-proxy doesn't share with other components. */
export const PROXY_FLAGS: FlagNames = Object.freeze({
  bool: `bind-address-hard-fail cleanup conntrack-tcp-be-liberal init-only iptables-localhost-nodeports ipvs-strict-arp
    masquerade-all profiling`,
  int32: 'conntrack-max-per-core conntrack-min iptables-masquerade-bit kube-api-burst oom-score-adj',
  float: 'kube-api-qps',
  duration: `config-sync-period conntrack-tcp-timeout-close-wait conntrack-tcp-timeout-established conntrack-udp-timeout
    conntrack-udp-timeout-stream iptables-min-sync-period iptables-sync-period ipvs-min-sync-period ipvs-sync-period
    ipvs-tcp-timeout ipvs-tcpfin-timeout ipvs-udp-timeout`,
  ip: 'bind-address',
  list: 'ipvs-exclude-cidrs nodeport-addresses',
  string: `boot-id-file cluster-cidr config detect-local-mode healthz-bind-address hostname-override ipvs-scheduler
    kube-api-content-type kubeconfig machine-id-file master metrics-bind-address pod-bridge-interface
    pod-interface-name-prefix proxy-mode show-hidden-metrics-for-version write-config-to`,
});
