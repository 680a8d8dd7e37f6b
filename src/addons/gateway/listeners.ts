/** Checks a Gateway's listeners: protocols, conflicts, route kinds and certificates. Pure. */
import { selectorFromLabelSelector } from '#apimachinery';
import type { Identity } from '#host';
import { errorMessage } from '#stdlib';
import { GROUP, type Gateway, type Listener, type RouteKind } from './api.ts';
import { covers } from './hostnames.ts';
import { kindName, missingGrant, targetKey, unknownFields, type ClusterView, type Problem } from './references.ts';
import type { Candidate } from './rules.ts';

const HTTP_ROUTE: RouteKind = { group: GROUP, kind: 'HTTPRoute' };

export interface ListenerPlan {
  readonly spec: Listener;
  /** Empty if the listener accepts every host. */
  readonly hostname: string;
  readonly supportedKinds: readonly RouteKind[];
  readonly identities: readonly Identity[];
  /** Why the listener isn't accepted. */
  readonly refusal: Problem | undefined;
  readonly conflict: Problem | undefined;
  readonly overlap: Problem | undefined;
  readonly unresolved: readonly Problem[];
  /** Whether the proxy serves the listener's routes. */
  readonly isValid: boolean;
  allowsNamespace(name: string): boolean;
  /** The keys of the attached routes. */
  readonly routes: Set<string>;
  /** The matches of the attached routes, in order of precedence. */
  readonly candidates: Candidate[];
}

const isSupported = ({ protocol }: Listener): boolean => protocol === 'HTTP' || protocol === 'HTTPS';

function unsupported(listener: Listener): Problem | undefined {
  if (!isSupported(listener))
    return { reason: 'UnsupportedProtocol', message: `This controller supports HTTP and HTTPS, but not ${listener.protocol}.` };
  const [field] = unknownFields(listener.tls ?? {}, ['mode', 'certificateRefs']);
  return field ? { reason: 'UnsupportedValue', message: `This controller doesn't support tls.${field}.` } : undefined;
}

function conflictOf(listener: Listener, neighbors: readonly Listener[]): Problem | undefined {
  const { port, protocol, hostname } = listener;
  const rival = neighbors.find((other) => other.protocol !== protocol);
  if (rival) return { reason: 'ProtocolConflict', message: `The listener ${rival.name} uses port ${port} for ${rival.protocol}.` };
  const twin = neighbors.find((other) => other.hostname === hostname);
  return twin && { reason: 'HostnameConflict', message: `The listener ${twin.name} has the same port and hostname.` };
}

function overlapOf({ protocol, hostname = '' }: Listener, neighbors: readonly Listener[]): Problem | undefined {
  const other = neighbors.find(({ hostname: name = '' }) => covers(name, hostname) || covers(hostname, name));
  if (protocol !== 'HTTPS' || other?.protocol !== 'HTTPS') return undefined;
  return { reason: 'OverlappingHostnames', message: `The hostname overlaps with that of the listener ${other.name}.` };
}

function certificatesOf(view: ClusterView, gateway: Gateway, { protocol, tls }: Listener): (Identity | Problem)[] {
  const invalid = (message: string): Problem => ({ reason: 'InvalidCertificateRef', message });
  if (protocol !== 'HTTPS') return [];
  if (!tls?.certificateRefs?.length) return [invalid('An HTTPS listener needs tls.certificateRefs.')];
  return tls.certificateRefs.map((reference) => {
    const denied = missingGrant(view, 'Gateway', gateway, reference);
    if (denied) return denied;
    if (kindName(reference) !== 'Secret') return invalid(`A certificate must be in a Secret, not in a ${kindName(reference)}.`);
    const found = view.certificate(targetKey(gateway, reference));
    return typeof found === 'string' ? invalid(found) : found;
  });
}

function namespaceRule(view: ClusterView, gateway: Gateway, { allowedRoutes }: Listener): ListenerPlan['allowsNamespace'] | Problem {
  const { from, selector } = allowedRoutes?.namespaces ?? {};
  if (from !== 'Selector') return (name) => from === 'All' || name === gateway.metadata.namespace;
  try {
    if (!selector) throw new Error('it is missing');
    const compiled = selectorFromLabelSelector(selector);
    return (name) => compiled.matches(view.namespaceLabels(name));
  } catch (error) {
    return { reason: 'UnsupportedValue', message: `allowedRoutes.namespaces.selector is invalid: ${errorMessage(error)}.` };
  }
}

/** Plans a listener without its routes. `gatewayRefusal` is the reason why the whole Gateway isn't accepted. */
export function planListener(view: ClusterView, gateway: Gateway, spec: Listener, gatewayRefusal: Problem | undefined): ListenerPlan {
  const neighbors = gateway.spec.listeners.filter(
    (other) => other !== spec && other.port === spec.port && [other, spec].every(isSupported),
  );
  const conflict = conflictOf(spec, neighbors);
  const namespaces = namespaceRule(view, gateway, spec);
  const isRule = typeof namespaces === 'function';
  const refusal = unsupported(spec) ?? conflict ?? (isRule ? undefined : namespaces);
  const kinds = spec.allowedRoutes?.kinds?.length ? spec.allowedRoutes.kinds : isSupported(spec) ? [HTTP_ROUTE] : [];
  const otherKinds = kinds.filter((kind) => !isSupported(spec) || kindName(kind) !== kindName(HTTP_ROUTE));
  const supportedKinds = otherKinds.length < kinds.length ? [HTTP_ROUTE] : [];
  const certificates = certificatesOf(view, gateway, spec);
  const badCertificates = certificates.filter((each) => 'reason' in each);
  return {
    spec,
    hostname: spec.hostname ?? '',
    supportedKinds,
    identities: certificates.filter((each) => 'chain' in each),
    refusal,
    conflict,
    overlap: overlapOf(spec, neighbors),
    unresolved: [
      ...badCertificates,
      ...otherKinds.map((kind) => ({ reason: 'InvalidRouteKinds', message: `The listener doesn't support ${kindName(kind)}.` })),
    ],
    isValid: !gatewayRefusal && !refusal && badCertificates.length === 0 && supportedKinds.length > 0,
    allowsNamespace: isRule ? namespaces : () => false,
    routes: new Set(),
    candidates: [],
  };
}
