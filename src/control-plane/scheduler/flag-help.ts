/** The flags of kube-scheduler as `--help` lists them. `ComponentManual` describes the format. */
import { leaderFlagHelp } from '#client';

export const schedulerFlags = `Misc flags:
config|string||file with the KubeSchedulerConfiguration
master|string||address of the API server; replaces the kubeconfig's
write-config-to|string||write the configuration to this file and end
Deprecated flags:
contention-profiling||true|profile blocking; ignored with --config
kube-api-burst|int32|100|burst of requests to the API server; ignored with --config
kube-api-content-type|string|"application/vnd.kubernetes.protobuf"|content type of requests; ignored with --config
kube-api-qps|float|50|requests a second to the API server; ignored with --config
kubeconfig|string||kubeconfig; ignored with --config
pod-max-in-unschedulable-pods-duration|duration|5m0s|time a pod stays among the unschedulable ones
profiling||true|profiling at host:port/debug/pprof/; ignored with --config
${leaderFlagHelp('kube-scheduler', 10259)}`;
