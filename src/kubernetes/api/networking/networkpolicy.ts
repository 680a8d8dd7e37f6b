// NetworkPolicy: the traffic allowed to and from pods (registry/networking/networkpolicy). A network plugin enforces it.
import { formatLabelSelector, path, type FieldPath, type LabelSelector } from '#apimachinery';
import { cidrWarnings } from '../address-rules.ts';
import { defineKind } from '../define-kind.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { NetworkPolicy, NetworkPolicyPeer } from '../types.ts';
import { networkPolicyValidation } from './networkpolicy-validation.ts';

const spec = path('spec');

function setDefaults(object: NetworkPolicy): void {
  const target = object.spec;
  if (!target) return;
  for (const { ports = [] } of [...(target.ingress ?? []), ...(target.egress ?? [])]) for (const port of ports) port.protocol ??= 'TCP';
  if (!target.policyTypes?.length) target.policyTypes = target.egress?.length ? ['Ingress', 'Egress'] : ['Ingress'];
}

function peerWarnings(peers: readonly NetworkPolicyPeer[], at: FieldPath): string[] {
  return peers.flatMap(({ ipBlock }, index) => {
    if (!ipBlock) return [];
    const field = at.index(index).child('ipBlock');
    return [
      ...cidrWarnings(field.child('cidr'), ipBlock.cidr),
      ...(ipBlock.except ?? []).flatMap((range, each) => cidrWarnings(field.child('except').index(each), range)),
    ];
  });
}

function warnings(object: NetworkPolicy): string[] {
  return [
    ...(object.spec?.ingress ?? []).flatMap(({ from = [] }, index) => peerWarnings(from, spec.child('ingress').index(index).child('from'))),
    ...(object.spec?.egress ?? []).flatMap(({ to = [] }, index) => peerWarnings(to, spec.child('egress').index(index).child('to'))),
  ];
}

export const networkPolicy = defineKind<NetworkPolicy>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'NetworkPolicy',
  plural: 'networkpolicies',
  shortNames: ['netpol'],
  schema: 'io.k8s.api.networking.v1.NetworkPolicy',
  storageVersionHash: 'YpfwF18m1G8=',
  cachedOnDemand: true,
  strategy: { tracksGeneration: true, setDefaults, ...networkPolicyValidation, warnings },
  columns: [
    nameColumn(),
    textColumn('Pod-Selector', 'The pods that the policy applies to.', (object) =>
      formatLabelSelector(object.spec?.podSelector as LabelSelector | undefined),
    ),
    ageColumn(),
  ],
});
