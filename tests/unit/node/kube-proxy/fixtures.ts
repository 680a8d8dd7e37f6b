import type { EndpointSlice, Service } from '#api';

export const serviceOf = (spec: Record<string, unknown>, name = 'web') =>
  ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: 'default' },
    spec: { type: 'ClusterIP', clusterIP: '10.96.0.7', ports: [{ name: 'http', port: 80, protocol: 'TCP' }], ...spec },
  }) as unknown as Service;
export const endpoint = (address: string, nodeName: string, conditions: object = { ready: true, serving: true, terminating: false }) => ({
  addresses: [address],
  nodeName,
  conditions,
});
export const sliceOf = (endpoints: object[], service = 'web') =>
  ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { name: `${service}-1`, namespace: 'default', labels: { 'kubernetes.io/service-name': service } },
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
    endpoints,
  }) as unknown as EndpointSlice;
