/** kubeadm's CoreDNS add-on: RBAC, the Corefile, a Deployment with two replicas, and the kube-dns Service at the tenth service IP. */
import type { Release } from '#releases';
import { CONTROL_PLANE_ROLE } from '#releases';
import { clusterRoleBinding, configMap, serviceAccount, type ApiObject } from '../api-objects.ts';
import { addressInSubnet, imageOf, type ClusterConfiguration } from '../configuration.ts';

const SYSTEM = 'kube-system';
const labels = { 'k8s-app': 'kube-dns' };

function corefile(dnsDomain: string): string {
  return `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes ${dnsDomain} in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success ${dnsDomain}
       disable denial ${dnsDomain}
    }
    loop
    reload
    loadbalance
}
`;
}

/** Returns the parts of the container that depend on kubeadm's release. An upgrade merges them into the Deployment. */
export function coreDnsOfRelease(cluster: ClusterConfiguration, release: Release) {
  const isNamed = release.has('kubeadmNamedProbePorts');
  const liveness = { containerPort: 8080, name: 'liveness-probe', protocol: 'TCP' };
  const readiness = { containerPort: 8181, name: 'readiness-probe', protocol: 'TCP' };
  const httpGet = (path: string, { name, containerPort }: typeof liveness) => ({
    path,
    port: isNamed ? name : containerPort,
    scheme: 'HTTP',
  });
  return {
    name: 'coredns',
    image: imageOf(cluster, 'coredns', release),
    livenessProbe: { httpGet: httpGet('/health', liveness) },
    readinessProbe: { httpGet: httpGet('/ready', readiness) },
    ports: isNamed ? [liveness, readiness] : [],
  };
}

function deployment(cluster: ClusterConfiguration, release: Release): ApiObject {
  const { image, livenessProbe, readinessProbe, ports } = coreDnsOfRelease(cluster, release);
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'coredns', namespace: SYSTEM, labels: { ...labels } },
    spec: {
      replicas: 2,
      selector: { matchLabels: { ...labels } },
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      template: {
        metadata: { labels: { ...labels } },
        spec: {
          affinity: {
            podAntiAffinity: {
              preferredDuringSchedulingIgnoredDuringExecution: [
                {
                  podAffinityTerm: {
                    labelSelector: { matchExpressions: [{ key: 'k8s-app', operator: 'In', values: ['kube-dns'] }] },
                    topologyKey: 'kubernetes.io/hostname',
                  },
                  weight: 100,
                },
              ],
            },
          },
          containers: [
            {
              args: ['-conf', '/etc/coredns/Corefile'],
              image,
              imagePullPolicy: 'IfNotPresent',
              livenessProbe: {
                failureThreshold: 5,
                ...livenessProbe,
                initialDelaySeconds: 60,
                successThreshold: 1,
                timeoutSeconds: 5,
              },
              name: 'coredns',
              ports: [
                { containerPort: 53, name: 'dns', protocol: 'UDP' },
                { containerPort: 53, name: 'dns-tcp', protocol: 'TCP' },
                { containerPort: 9153, name: 'metrics', protocol: 'TCP' },
                ...ports,
              ],
              readinessProbe,
              resources: { limits: { memory: '170Mi' }, requests: cluster.requests?.['coredns'] ?? { cpu: '100m', memory: '70Mi' } },
              securityContext: {
                allowPrivilegeEscalation: false,
                capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] },
                readOnlyRootFilesystem: true,
              },
              volumeMounts: [{ mountPath: '/etc/coredns', name: 'config-volume', readOnly: true }],
            },
          ],
          dnsPolicy: 'Default',
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          priorityClassName: 'system-cluster-critical',
          serviceAccountName: 'coredns',
          tolerations: [
            { key: 'CriticalAddonsOnly', operator: 'Exists' },
            { effect: 'NoSchedule', key: CONTROL_PLANE_ROLE },
          ],
          volumes: [{ configMap: { items: [{ key: 'Corefile', path: 'Corefile' }], name: 'coredns' }, name: 'config-volume' }],
        },
      },
    },
  };
}

export function coreDnsObjects(cluster: ClusterConfiguration, release: Release): ApiObject[] {
  return [
    configMap('coredns', SYSTEM, { Corefile: corefile(cluster.dnsDomain) }),
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: 'system:coredns' },
      rules: [
        { apiGroups: [''], resources: ['endpoints', 'services', 'pods', 'namespaces'], verbs: ['list', 'watch'] },
        { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs: ['list', 'watch'] },
      ],
    },
    clusterRoleBinding('system:coredns', 'system:coredns', [serviceAccount('coredns')]),
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'coredns', namespace: SYSTEM } },
    deployment(cluster, release),
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: {
        name: 'kube-dns',
        namespace: SYSTEM,
        annotations: { 'prometheus.io/port': '9153', 'prometheus.io/scrape': 'true' },
        labels: { ...labels, 'kubernetes.io/cluster-service': 'true', 'kubernetes.io/name': 'CoreDNS' },
      },
      spec: {
        clusterIP: addressInSubnet(cluster.serviceSubnet, 10),
        ports: [
          { name: 'dns', port: 53, protocol: 'UDP', targetPort: 53 },
          { name: 'dns-tcp', port: 53, protocol: 'TCP', targetPort: 53 },
          { name: 'metrics', port: 9153, protocol: 'TCP', targetPort: 9153 },
        ],
        selector: { ...labels },
      },
    },
  ];
}
