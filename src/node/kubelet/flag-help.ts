/** The flags of the kubelet as `--help` lists them. `ComponentManual` describes the format. */

export const kubeletFlags = `Flags:
address|ip|0.0.0.0|IP address to listen on (see --config)
anonymous-auth||true|accept requests without credentials (see --config)
authorization-mode|string|"AlwaysAllow"|AlwaysAllow or Webhook (see --config)
bootstrap-kubeconfig|string||kubeconfig for requesting a client certificate if the --kubeconfig file doesn't exist
cert-dir|string|"/var/lib/kubelet/pki"|directory for TLS certificates
cgroup-driver|string|"cgroupfs"|cgroupfs or systemd (see --config)
client-ca-file|string||CA bundle for authenticating client certificates (see --config)
cluster-dns|strings||IP addresses of the cluster's DNS servers (see --config)
cluster-domain|string||DNS domain of the cluster (see --config)
config|string||path to the KubeletConfiguration file
config-dir|string||directory of drop-in files that override --config
container-runtime-endpoint|string||socket of the container runtime (see --config)
eviction-hard|mapStringString|imagefs.available<15%,memory.available<100Mi,nodefs.available<10%|hard eviction thresholds (see --config)
fail-swap-on||true|refuse to start if swap is enabled (see --config)
feature-gates|mapStringBool||key=value pairs that enable or disable features
healthz-port|int32|10248|port of the local health server (see --config)
hostname-override|string||node name to use instead of the hostname
image-gc-high-threshold|int32|85|disk usage in percent above which unused images are deleted (see --config)
kubeconfig|string||kubeconfig for the API server; without it, the kubelet runs standalone
max-pods|int32|110|maximum number of pods on this node (see --config)
node-ip|string||IP address of the node
node-labels|mapStringString||labels to register the node with
node-status-update-frequency|duration|10s|how often to check the node's status and report changes (see --config)
pod-manifest-path|string||directory of static pod manifests (see --config)
port|int32|10250|port to listen on (see --config)
read-only-port|int32|10255|read-only port without authentication (see --config)
register-node||true|register with the API server (see --config)
register-with-taints|[]v1.Taint||taints to register the node with (see --config)
root-dir|string|"/var/lib/kubelet"|directory for pod and plugin files
rotate-certificates|||request a new client certificate before the current one expires (see --config)
tls-cert-file|string||certificate file for HTTPS (see --config)
tls-private-key-file|string||private key for --tls-cert-file (see --config)
v|Level||log verbosity`;
