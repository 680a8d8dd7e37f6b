/** The flags of the kubelet as `--help` lists them. `ComponentManual` describes the format. */

export const kubeletFlags = `Flags:
address|ip|0.0.0.0|address to listen at (see --config)
anonymous-auth||true|take requests without credentials (see --config)
authorization-mode|string|"AlwaysAllow"|AlwaysAllow or Webhook (see --config)
bootstrap-kubeconfig|string||kubeconfig to get a client certificate with where --kubeconfig has no file
cert-dir|string|"/var/lib/kubelet/pki"|directory of certificates
cgroup-driver|string|"cgroupfs"|cgroupfs or systemd (see --config)
client-ca-file|string||authorities whose client certificates are taken as users (see --config)
cluster-dns|strings||addresses of the cluster's DNS (see --config)
cluster-domain|string||domain of the cluster (see --config)
config|string||file with the KubeletConfiguration
config-dir|string||directory of files laid over --config
container-runtime-endpoint|string||socket of the container runtime (see --config)
eviction-hard|mapStringString|imagefs.available<15%,memory.available<100Mi,nodefs.available<10%|thresholds of evictions (see --config)
fail-swap-on||true|do not start while swap is on (see --config)
feature-gates|mapStringBool||key=value pairs that switch features on or off
healthz-port|int32|10248|port of the local health server (see --config)
hostname-override|string||name of the node instead of the host's
image-gc-high-threshold|int32|85|percent of disk use from which images are collected (see --config)
kubeconfig|string||kubeconfig for the API server; none: standalone
max-pods|int32|110|pods on this node (see --config)
node-ip|string||address of the node
node-labels|mapStringString||labels to register the node with
node-status-update-frequency|duration|10s|time between two looks at the node's status (see --config)
pod-manifest-path|string||directory of static pods (see --config)
port|int32|10250|port to serve at (see --config)
read-only-port|int32|10255|port without authentication (see --config)
register-node||true|register with the API server (see --config)
register-with-taints|[]v1.Taint||taints to register the node with (see --config)
root-dir|string|"/var/lib/kubelet"|directory of pods and plugins
rotate-certificates|||ask for a new client certificate before the old one ends (see --config)
tls-cert-file|string||certificate for HTTPS (see --config)
tls-private-key-file|string||key of --tls-cert-file (see --config)
v|Level||verbosity of the log`;
