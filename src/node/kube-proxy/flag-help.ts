/** The flags of kube-proxy as `--help` lists them. `ComponentManual` describes the format. */

export const proxyFlags = `Flags:
bind-address|ip|0.0.0.0|overrides the node's primary IP address
cleanup|||remove the node's Service rules and exit
cluster-cidr|string||CIDR range for pods
config|string||path to the KubeProxyConfiguration file
config-sync-period|duration|15m0s|how often to refresh the configuration from the API server
conntrack-max-per-core|int32|32768|maximum number of NAT connections to track per CPU core
conntrack-min|int32|131072|minimum number of conntrack entries to allocate
conntrack-tcp-timeout-close-wait|duration|1h0m0s|NAT timeout for TCP connections in CLOSE_WAIT
conntrack-tcp-timeout-established|duration|24h0m0s|idle timeout for established TCP connections
detect-local-mode|LocalMode||how to detect local traffic: ClusterCIDR, NodeCIDR, BridgeInterface or InterfaceNamePrefix
feature-gates|mapStringBool||key=value pairs that enable or disable features
healthz-bind-address|ipport|0.0.0.0:10256|address of the health server
hostname-override|string||node name to use instead of the hostname
iptables-masquerade-bit|int32|14|fwmark bit that marks packets for SNAT
iptables-min-sync-period|duration|1s|minimum time between resyncs of the iptables rules
iptables-sync-period|duration|30s|how often to resync the iptables rules
ipvs-exclude-cidrs|strings||CIDR ranges to skip when cleaning up IPVS rules
ipvs-scheduler|string||IPVS scheduling algorithm
ipvs-strict-arp|||enable strict ARP
ipvs-sync-period|duration|30s|how often to resync the IPVS rules
kubeconfig|string||kubeconfig for the API server; ignored with --config
masquerade-all|||SNAT all traffic to cluster IPs
metrics-bind-address|ipport|127.0.0.1:10249|address of the metrics server
nodeport-addresses|strings||CIDR ranges of the node addresses that accept NodePort traffic
oom-score-adj|int32|-999|oom-score-adj of the process
profiling|||enable profiling at /debug/pprof
proxy-mode|ProxyMode||iptables (the default), ipvs or nftables
v|Level||log verbosity
write-config-to|string||write the default configuration to this file and exit`;
