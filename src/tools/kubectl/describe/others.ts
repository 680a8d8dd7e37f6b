/** kubectl describe for endpoints, endpoint slices, disruption budgets and priority classes. */
import { formatLabelSelector, type KubeObject, type LabelSelector } from '#apimachinery';
import type { Endpoints, EndpointSlice } from '#api';
import type { Description } from './description.ts';
import { commaList, identity, inlinePairs, namespacedHead } from './fields.ts';
import { header, indent, row, table, type Outline } from './outline.ts';

const portTable = (ports: EndpointSlice['ports']): Outline =>
  table(
    header(['Name', 'Port', 'Protocol']),
    ports?.map(({ name, port, protocol = 'TCP' }) => row(name || '<unset>', port ?? '<unset>', protocol)),
  );

export const describeEndpoints: Description<Endpoints> = ({ metadata, subsets }) => [
  namespacedHead(metadata),
  'Subsets:',
  subsets?.map(({ addresses, notReadyAddresses, ports }) => [
    indent({
      Addresses: commaList(addresses?.map(({ ip }) => ip)),
      NotReadyAddresses: commaList(notReadyAddresses?.map(({ ip }) => ip)),
      'Ports?': portTable(ports),
    }),
    '',
  ]),
];

const endpointOutline = ({ addresses, conditions, hostname, targetRef, nodeName, zone }: EndpointSlice['endpoints'][number]): Outline => [
  { '- Addresses': addresses.join(', ') || '<none>' },
  indent({
    Conditions: { Ready: conditions?.ready ?? '<unset>' },
    Hostname: hostname ?? '<unset>',
    'TargetRef?': targetRef && `${targetRef.kind ?? ''}/${targetRef.name ?? ''}`,
    NodeName: nodeName ?? '<unset>',
    Zone: zone ?? '<unset>',
  }),
];

export const describeEndpointSlice: Description<EndpointSlice> = ({ metadata, addressType, ports, endpoints }) => [
  { ...namespacedHead(metadata), AddressType: addressType },
  ports?.length ? { Ports: portTable(ports) } : 'Ports: <unset>',
  endpoints?.length ? { Endpoints: endpoints.map(endpointOutline) } : 'Endpoints: <none>',
];

interface PodDisruptionBudget extends KubeObject {
  spec?: { minAvailable?: number | string; maxUnavailable?: number | string; selector?: LabelSelector };
  status?: { disruptionsAllowed?: number; currentHealthy?: number; desiredHealthy?: number; expectedPods?: number };
}

export const describePodDisruptionBudget: Description<PodDisruptionBudget> = ({ metadata, spec, status }) => ({
  ...identity(metadata),
  'Min available?': spec?.minAvailable?.toString(),
  'Max unavailable?': spec?.maxUnavailable?.toString(),
  Selector: spec?.selector ? formatLabelSelector(spec.selector) : '<unset>',
  Status: indent({
    'Allowed disruptions': status?.disruptionsAllowed ?? 0,
    Current: status?.currentHealthy ?? 0,
    Desired: status?.desiredHealthy ?? 0,
    Total: status?.expectedPods ?? 0,
  }),
});

interface PriorityClass extends KubeObject {
  value: number;
  globalDefault?: boolean;
  preemptionPolicy?: string;
  description?: string;
}

export const describePriorityClass: Description<PriorityClass> = ({ metadata, value, globalDefault, preemptionPolicy, description }) => ({
  Name: metadata.name,
  Value: value,
  GlobalDefault: !!globalDefault,
  PreemptionPolicy: preemptionPolicy,
  Description: description,
  Annotations: inlinePairs(metadata.annotations),
});
