/** The flags of kube-controller-manager as `--help` lists them. `ComponentManual` describes the format. */
import { leaderFlagHelp } from '#client';

export const controllerManagerFlags = `Generic flags:
controllers|strings|[*]|controllers to run; * is all that are on by default, foo runs foo, -foo does not
kube-api-burst|int32|30|burst of requests to the API server
kube-api-content-type|string|"application/vnd.kubernetes.protobuf"|content type of requests
kube-api-qps|float|20|requests a second to the API server
min-resync-period|duration|12h0m0s|least time between two resyncs
controller-start-interval|duration||time between starts of controllers
Service controller flags:
concurrent-service-syncs|int32|1|Services synced at once
Node lifecycle controller flags:
node-eviction-rate|float|0.1|nodes a second whose pods are evicted while the zone is healthy
node-monitor-grace-period|duration|50s|time without a heartbeat after which a node is unhealthy
node-startup-grace-period|duration|1m0s|the same for a node that starts
secondary-node-eviction-rate|float|0.01|nodes a second while the zone is unhealthy
large-cluster-size-threshold|int32|50|nodes from which a cluster counts as large
unhealthy-zone-threshold|float|0.55|part of unready nodes from which a zone is unhealthy
Node ipam controller flags:
allocate-node-cidrs|||give each node a CIDR for its pods
cluster-cidr|string||CIDR of the pods
node-cidr-mask-size|int32||mask of a node's CIDR; default 24 for IPv4
service-cluster-ip-range|string||CIDR of the Services
Certificate signing flags:
cluster-signing-cert-file|string||authority that signs requests
cluster-signing-duration|duration|8760h0m0s|longest life of signed certificates
cluster-signing-key-file|string||key of that authority
Workload controller flags:
concurrent-cron-job-syncs|int32|5|CronJobs synced at once
concurrent-deployment-syncs|int32|5|Deployments synced at once
concurrent-job-syncs|int32|5|Jobs synced at once
concurrent-replicaset-syncs|int32|5|ReplicaSets synced at once
concurrent-statefulset-syncs|int32|5|StatefulSets synced at once
concurrent-endpoint-syncs|int32|5|Endpoints synced at once
concurrent-namespace-syncs|int32|10|Namespaces synced at once
concurrent-resource-quota-syncs|int32|5|ResourceQuotas synced at once
concurrent-gc-syncs|int32|20|objects collected at once
terminated-pod-gc-threshold|int32|12500|terminated pods from which the oldest are deleted
Horizontalpodautoscaling controller flags:
horizontal-pod-autoscaler-cpu-initialization-period|duration|5m0s|time after a pod's start in which its CPU is not trusted
horizontal-pod-autoscaler-downscale-stabilization|duration|5m0s|time looked back before scaling down
horizontal-pod-autoscaler-initial-readiness-delay|duration|30s|time after a pod's start in which readiness counts as first
horizontal-pod-autoscaler-sync-period|duration|15s|time between two looks
horizontal-pod-autoscaler-tolerance|float|0.1|difference from the target that is let be
Persistentvolume-binder controller flags:
enable-dynamic-provisioning||true|provision volumes
pvclaimbinder-sync-period|duration|15s|time between two syncs of volumes and claims
Serviceaccount controller flags:
concurrent-serviceaccount-token-syncs|int32|5|tokens synced at once
root-ca-file|string||authority that goes into service account Secrets
service-account-private-key-file|string||key that signs service account tokens
use-service-account-credentials|||a service account of its own for each controller
Misc flags:
cluster-name|string|"kubernetes"|prefix of the cluster's instances
configure-cloud-routes||true|configure routes of a cloud
kubeconfig|string||kubeconfig with credentials and the API server's address
master|string||address of the API server; replaces the kubeconfig's
profiling||true|profiling at host:port/debug/pprof/
feature-gates|mapStringBool||key=value pairs that switch features on or off
${leaderFlagHelp('kube-controller-manager', 10257)}`;
