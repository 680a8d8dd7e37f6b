/**
 * Plans a LoadBalancer Service for each Gateway. One pod serves all Gateways, so each port of each Gateway gets its own target port. The
 * controller also assigns the IP addresses, as MetalLB would. Assigned ports and addresses are recorded only in the Services. Pure.
 */
import type { Service } from '#api';
import { objectKey } from '#apimachinery';
import { hashText } from '#host';
import { GATEWAY_RANGE } from './address-range.ts';
import { CONTROLLER_NAME, GROUP, type Gateway } from './api.ts';
import type { GatewayPlan } from './plan.ts';
import type { Problem } from './references.ts';

/** The label of the controller's pods in the manifest. */
const POD_LABELS = { 'app.kubernetes.io/name': 'gateway-controller' };
const ADDRESSES = Array.from({ length: 254 }, (_, at) => GATEWAY_RANGE.replace('0/24', `${at + 1}`));
const FIRST_TARGET_PORT = 20_000;
const NAME_STEM_MAX = 50;
const LABEL_VALUE_MAX = 63;

export interface ServicePlan {
  readonly gateway: Gateway;
  readonly name: string;
  readonly ports: readonly { readonly name: string; readonly port: number; readonly targetPort: number }[];
  readonly addresses: readonly string[];
  /** Why the Gateway doesn't get its addresses. */
  readonly problem: Problem | undefined;
}

/** Whether the controller created this Service. */
export const isOwnService = ({ metadata }: Service): boolean => metadata.labels?.['app.kubernetes.io/managed-by'] === 'gateway-controller';

/** The external IP addresses that a Service has now. */
export const addressesIn = (service: Service | undefined): string[] =>
  service?.status?.loadBalancer?.ingress?.flatMap(({ ip }) => ip ?? []) ?? [];

function serviceName(gateway: Gateway): string {
  const stem = `gw-${objectKey(gateway).replace(/[./]/g, '-')}`.slice(0, NAME_STEM_MAX);
  return `${stem}-${(hashText(objectKey(gateway)) >>> 0).toString(36)}`;
}

/**
 * Returns a function that claims a value exclusively. Values in `held` stay with their owners, so a new Gateway never displaces another.
 */
function pool<T>(held: readonly (readonly [claimant: string, value: T])[]): (claimant: string, value: T) => boolean {
  const owners = new Map<T, string>();
  const claim = (claimant: string, value: T): boolean => {
    if (!owners.has(value)) owners.set(value, claimant);
    return owners.get(value) === claimant;
  };
  for (const [claimant, value] of held) claim(claimant, value);
  return claim;
}

function assignAddresses({ spec }: Gateway, held: readonly string[], claim: (address: string) => boolean): string[] | Problem {
  const wanted = spec.addresses?.length ? spec.addresses.map(({ value }) => value) : [undefined];
  const assigned: string[] = [];
  const isUsable = (address: string): boolean => ADDRESSES.includes(address) && claim(address);
  for (const value of wanted) {
    if (value && !isUsable(value)) return { reason: 'AddressNotUsable', message: `${value} isn't a free IP address in ${GATEWAY_RANGE}.` };
    const address = value || [...held, ...ADDRESSES].find((each) => !assigned.includes(each) && !wanted.includes(each) && isUsable(each));
    if (!address) return { reason: 'AddressNotAssigned', message: `Every IP address in ${GATEWAY_RANGE} is in use.` };
    assigned.push(address);
  }
  return assigned;
}

/** Plans the Services by the key of their Gateway. A Gateway without an accepted listener doesn't get one. */
export function planServices(gateways: Iterable<GatewayPlan>, existing: readonly Service[]): Map<string, ServicePlan> {
  const exposed = [...gateways].flatMap(({ gateway, refusal, listeners }) => {
    const ports = [...new Set(listeners.filter((each) => !each.refusal).map(({ spec }) => spec.port))];
    const name = serviceName(gateway);
    return refusal || ports.length === 0 ? [] : [{ gateway, name, ports, old: existing.find(({ metadata }) => metadata.name === name) }];
  });
  const claimAddress = pool(exposed.flatMap(({ name, old }) => addressesIn(old).map((address) => [name, address] as const)));
  const claimPort = pool(
    existing.flatMap(({ metadata, spec }) =>
      (spec?.ports ?? []).map(({ port, targetPort }) => [`${metadata.name}:${port}`, targetPort] as const),
    ),
  );
  const plans = new Map<string, ServicePlan>();
  // Gateways that ask for an address choose first.
  exposed.sort((a, b) => Number(!a.gateway.spec.addresses?.length) - Number(!b.gateway.spec.addresses?.length));
  for (const { gateway, name, ports, old } of exposed) {
    const targetOf = (port: number): number => {
      const held = Number(old?.spec?.ports?.find((each) => each.port === port)?.targetPort);
      let target = held >= FIRST_TARGET_PORT ? held : FIRST_TARGET_PORT;
      while (!claimPort(`${name}:${port}`, target)) target++;
      return target;
    };
    const assigned = assignAddresses(gateway, addressesIn(old), (address) => claimAddress(name, address));
    plans.set(objectKey(gateway), {
      gateway,
      name,
      ports: ports.map((port) => ({ name: `port-${port}`, port, targetPort: targetOf(port) })),
      ...('reason' in assigned ? { addresses: [], problem: assigned } : { addresses: assigned, problem: undefined }),
    });
  }
  return plans;
}

/** The Service as it should be. It keeps what the API server has assigned to the `old` one, such as node ports. */
export function serviceOf({ gateway, name, ports }: ServicePlan, namespace: string, old: Service | undefined): Service {
  const { labels, annotations } = gateway.spec.infrastructure ?? {};
  const ownLabels = {
    'app.kubernetes.io/managed-by': 'gateway-controller',
    ...(gateway.metadata.name.length <= LABEL_VALUE_MAX && { [`${GROUP}/gateway-name`]: gateway.metadata.name }),
  };
  return {
    ...old,
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { ...old?.metadata, name, namespace, labels: { ...labels, ...ownLabels }, annotations: { ...annotations } },
    spec: {
      ...old?.spec,
      type: 'LoadBalancer',
      // The class tells a cloud's controller to leave the Service alone.
      loadBalancerClass: CONTROLLER_NAME,
      selector: POD_LABELS,
      ports: ports.map((port) => ({ ...old?.spec?.ports?.find((each) => each.port === port.port), ...port, protocol: 'TCP' })),
    },
  };
}
