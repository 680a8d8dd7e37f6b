// Validates NetworkPolicies.
import {
  forbiddenField,
  invalid,
  isValidPortName,
  isValidPortNumber,
  notSupported,
  required,
  validateLabelSelector,
  type FieldError,
  type FieldPath,
  type LabelSelector,
  path,
} from '#apimachinery';
import { isStrictSubnet } from '#stdlib';
import { canonicalCidr, isLegacyCidr } from '../address-rules.ts';
import { goSyntax } from '../go/syntax.ts';
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '../types.ts';
import type { Validation } from '../kind.ts';

const spec = path('spec');

const types = ['Ingress', 'Egress'];
const protocols = ['TCP', 'UDP', 'SCTP'];

type IpBlock = NonNullable<NetworkPolicyPeer['ipBlock']>;

function validateIpBlock({ cidr, except = [] }: IpBlock, at: FieldPath): FieldError[] {
  if (!cidr) return [required(at.child('cidr'))];
  const errors = isLegacyCidr(cidr).map((message) => invalid(at.child('cidr'), cidr, message));
  if (errors.length) return errors;
  return except.flatMap((range, index) => {
    const field = at.child('except').index(index);
    const wrong = isLegacyCidr(range).map((message) => invalid(field, range, message));
    return wrong.length || isStrictSubnet(canonicalCidr(range)!, canonicalCidr(cidr)!)
      ? wrong
      : [invalid(field, range, 'must be a strict subset of `cidr`')];
  });
}

function validatePeer({ podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer, at: FieldPath): FieldError[] {
  const errors = [
    ...validateLabelSelector(podSelector as LabelSelector | undefined, at.child('podSelector')),
    ...validateLabelSelector(namespaceSelector as LabelSelector | undefined, at.child('namespaceSelector')),
    ...(ipBlock ? validateIpBlock(ipBlock, at.child('ipBlock')) : []),
  ];
  if (!ipBlock && !podSelector && !namespaceSelector) errors.push(required(at, 'must specify a peer'));
  if (ipBlock && (podSelector || namespaceSelector)) errors.push(forbiddenField(at, 'may not specify both ipBlock and another peer'));
  return errors;
}

function validatePort({ protocol, port, endPort }: NetworkPolicyPort, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  const numbered = (value: number, name: string): FieldError[] =>
    isValidPortNumber(value).map((message) => invalid(at.child(name), value, message));
  if (protocol !== undefined && !protocols.includes(protocol)) errors.push(notSupported(at.child('protocol'), protocol, protocols));
  if (typeof port === 'number') {
    errors.push(...numbered(port, 'port'));
    if (endPort === undefined) return errors;
    if (endPort < port) errors.push(invalid(at.child('endPort'), port, 'must be greater than or equal to `port`'));
    return [...errors, ...numbered(endPort, 'endPort')];
  }
  const missing = port === undefined ? 'not specified' : 'non-numeric';
  if (endPort !== undefined) errors.push(invalid(at.child('endPort'), endPort, `may not be specified when \`port\` is ${missing}`));
  if (port !== undefined) errors.push(...isValidPortName(port).map((message) => invalid(at.child('port'), port, message)));
  return errors;
}

function validate(object: NetworkPolicy): FieldError[] {
  const { podSelector, ingress = [], egress = [], policyTypes = [] } = object.spec ?? { podSelector: {} };
  const errors = validateLabelSelector(podSelector as LabelSelector | undefined, spec.child('podSelector'));
  const check = (
    name: string,
    index: number,
    peers: readonly NetworkPolicyPeer[],
    ports: readonly NetworkPolicyPort[],
    side: string,
  ): void => {
    const at = spec.child(name).index(index);
    errors.push(...ports.flatMap((port, each) => validatePort(port, at.child('ports').index(each))));
    errors.push(...peers.flatMap((peer, each) => validatePeer(peer, at.child(side).index(each))));
  };
  ingress.forEach(({ from = [], ports = [] }, index) => check('ingress', index, from, ports, 'from'));
  egress.forEach(({ to = [], ports = [] }, index) => check('egress', index, to, ports, 'to'));
  if (policyTypes.length > types.length) {
    const shown = goSyntax('[]s!networking.PolicyType', policyTypes);
    return [...errors, invalid(spec.child('policyTypes'), shown, 'may not specify more than two policyTypes')];
  }
  policyTypes.forEach((type, index) => {
    if (!types.includes(type)) errors.push(notSupported(spec.child('policyTypes').index(index), type, types));
  });
  return errors;
}

export const networkPolicyValidation: Validation<NetworkPolicy> = { validate, validateUpdate: validate };
