/** The flags of kube-scheduler as `--help` lists them. `ComponentManual` describes the format. */
import { leaderFlagHelp } from '#client';

export const schedulerFlags = `Misc flags:
config|string||path to the KubeSchedulerConfiguration file
master|string||address of the API server; overrides the one in the kubeconfig
write-config-to|string||write the configuration to this file and exit
Deprecated flags:
contention-profiling||true|enable block profiling; ignored with --config
kube-api-burst|int32|100|maximum burst of requests to the API server; ignored with --config
kube-api-content-type|string|"application/vnd.kubernetes.protobuf"|content type of requests; ignored with --config
kube-api-qps|float|50|maximum requests per second to the API server; ignored with --config
kubeconfig|string||kubeconfig for the API server; ignored with --config
pod-max-in-unschedulable-pods-duration|duration|5m0s|maximum time before an unschedulable pod is retried
profiling||true|enable profiling at host:port/debug/pprof/; ignored with --config
${leaderFlagHelp('kube-scheduler', 10259)}`;
