/** The flags of kube-proxy as `--help` lists them. `ComponentManual` describes the format. */

export const proxyFlags = `Flags:
bind-address|ip|0.0.0.0|replaces the node's idea of its primary address
cleanup|||remove the node's Service rules instead of running
cluster-cidr|string||CIDR of the pods
config|string||file with the KubeProxyConfiguration
config-sync-period|duration|15m0s|time between two reads of the API's objects
conntrack-max-per-core|int32|32768|NAT connections per core
conntrack-min|int32|131072|least NAT connections
conntrack-tcp-timeout-close-wait|duration|1h0m0s|NAT timeout of connections in CLOSE_WAIT
conntrack-tcp-timeout-established|duration|24h0m0s|NAT timeout of idle connections
detect-local-mode|LocalMode||how local traffic is told: ClusterCIDR, NodeCIDR, BridgeInterface, InterfaceNamePrefix
feature-gates|mapStringBool||key=value pairs that switch features on or off
healthz-bind-address|ipport|0.0.0.0:10256|address of the health server
hostname-override|string||name of the node
iptables-masquerade-bit|int32|14|bit of the mark for SNAT
iptables-min-sync-period|duration|1s|least time between two resyncs of iptables
iptables-sync-period|duration|30s|time between two checks of iptables
ipvs-exclude-cidrs|strings||CIDRs that ipvs leaves alone
ipvs-scheduler|string||ipvs scheduler
ipvs-strict-arp|||strict ARP
ipvs-sync-period|duration|30s|time between two checks of ipvs
kubeconfig|string||kubeconfig; replaced by --config
masquerade-all|||SNAT all traffic to cluster IPs
metrics-bind-address|ipport|127.0.0.1:10249|address of the metrics server
nodeport-addresses|strings||CIDRs of addresses for NodePorts
oom-score-adj|int32|-999|oom-score-adj of the process
profiling|||profiling at /debug/pprof
proxy-mode|ProxyMode||iptables, ipvs or nftables on Linux; empty is iptables
v|Level||verbosity of the log
write-config-to|string||write the defaults to this file and end`;
