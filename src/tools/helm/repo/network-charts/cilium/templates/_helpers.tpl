{{- define "cilium.env" -}}
{{- $host := .Values.k8sServiceHost -}}
{{- $port := .Values.k8sServicePort -}}
{{- if eq (toString $host) "auto" -}}
{{- $info := lookup "v1" "ConfigMap" "kube-public" "cluster-info" | dig "data" "kubeconfig" "" | required "k8sServiceHost=auto needs the ConfigMap kube-public/cluster-info" -}}
{{- $address := (first ($info | fromYaml).clusters).cluster.server | trimPrefix "https://" | splitList ":" -}}
{{- $host = first $address -}}
{{- $port = last $address -}}
{{- end -}}
- {name: K8S_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
- {name: CILIUM_K8S_NAMESPACE, value: {{ .Release.Namespace | quote }}}
{{- if $host }}
- {name: KUBERNETES_SERVICE_HOST, value: {{ $host | quote }}}
- {name: KUBERNETES_SERVICE_PORT, value: {{ $port | quote }}}
{{- end }}
{{- end -}}

{{- define "cilium.account" -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .name }}
  namespace: {{ .namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ .name }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .name }}}
subjects:
  - {kind: ServiceAccount, name: {{ .name }}, namespace: {{ .namespace }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ .name }}
{{- end -}}

{{- define "cilium.settings" -}}
{{- $pool := .Values.ipam.operator -}}
ipam: {{ .Values.ipam.mode | quote }}
cluster-pool-ipv4-cidr: {{ $pool.clusterPoolIPv4PodCIDRList | join " " | quote }}
cluster-pool-ipv4-mask-size: {{ $pool.clusterPoolIPv4MaskSize | quote }}
routing-mode: {{ .Values.routingMode | quote }}
tunnel-protocol: {{ .Values.tunnelProtocol | quote }}
{{- with .Values.tunnelPort }}
tunnel-port: {{ . | quote }}
{{- end }}
{{- with .Values.tunnel }}
tunnel: {{ . | quote }}
{{- end }}
kube-proxy-replacement: {{ .Values.kubeProxyReplacement | quote }}
enable-policy: {{ .Values.policyEnforcementMode | quote }}
write-cni-conf-when-ready: /host/etc/cni/net.d/05-cilium.conflist
cni-exclusive: {{ .Values.cni.exclusive | quote }}
cni-uninstall: {{ .Values.cni.uninstall | quote }}
values-without-effect: {{ include "valuesWithoutEffect" . | quote }}
{{- end -}}
