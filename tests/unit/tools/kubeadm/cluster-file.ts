export const CLUSTER = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
scheduler:
  extraEnvs: [{ name: MOOD, value: calm }]
  extraVolumes: [{ name: kubeconfig, hostPath: /outer, mountPath: /inner, pathType: File, readOnly: true }]
etcd: { local: { serverCertSANs: [store.test, 10.0.0.99] } }`;
