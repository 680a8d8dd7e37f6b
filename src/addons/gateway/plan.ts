/** Works out what the proxy serves: the Gateways of the controller's classes, and the routes attached to their listeners. Pure. */
import { objectKey, type KubeObject } from '#apimachinery';
import { CONTROLLER_NAME, GROUP, type Gateway, type GatewayClass, type ParentReference, type Route } from './api.ts';
import { intersection } from './hostnames.ts';
import { planListener, type ListenerPlan } from './listeners.ts';
import { byPrecedence } from './matching.ts';
import { targetKey, unknownFields, type ClusterView, type Problem } from './references.ts';
import { planRules, type RulesPlan } from './rules.ts';

const GATEWAY_FIELDS = ['gatewayClassName', 'listeners', 'addresses', 'infrastructure'];
const NO_PARAMETERS: Problem = { reason: 'InvalidParameters', message: "This controller doesn't take parameters. Remove parametersRef." };

export interface GatewayPlan {
  readonly gateway: Gateway;
  /** Why the Gateway as a whole isn't accepted. Problems with single listeners are recorded on the listeners. */
  readonly refusal: Problem | undefined;
  readonly listeners: readonly ListenerPlan[];
}

export interface RoutePlan extends RulesPlan {
  readonly route: Route;
  readonly kind: 'HTTPRoute' | 'GRPCRoute';
  /** The route's parent Gateways, limited to those that belong to this controller. */
  readonly parents: readonly { readonly parentRef: ParentReference; readonly refusal: Problem | undefined }[];
}

export interface Plan {
  readonly classes: readonly { readonly gatewayClass: GatewayClass; readonly refusal: Problem | undefined }[];
  /** The keys are `namespace/name`, with the oldest Gateway first. */
  readonly gateways: ReadonlyMap<string, GatewayPlan>;
  readonly routes: readonly RoutePlan[];
}

/** Sorts by creation time, and then by namespace and name, which is how the Gateway API breaks ties. */
function oldestFirst<T extends KubeObject>(objects: readonly T[]): T[] {
  const age = (object: T): string => `${object.metadata.creationTimestamp} ${objectKey(object)}`;
  return [...objects].sort((a, b) => (age(a) < age(b) ? -1 : 1));
}

function gatewayRefusal({ spec }: Gateway, gatewayClass: GatewayClass): Problem | undefined {
  if (gatewayClass.spec.parametersRef) return { ...NO_PARAMETERS, message: `The GatewayClass ${spec.gatewayClassName} isn't accepted.` };
  if (spec.infrastructure?.parametersRef) return NO_PARAMETERS;
  const address = spec.addresses?.find(({ type }) => type !== 'IPAddress');
  if (address)
    return { reason: 'UnsupportedAddress', message: `This controller supports the address type IPAddress, but not ${address.type}.` };
  const [field] = unknownFields(spec, GATEWAY_FIELDS);
  return field ? { reason: 'Invalid', message: `This controller doesn't support spec.${field}.` } : undefined;
}

/** The listeners that a route attaches to, or the reason why there are none. */
function listenersFor(route: Route, kind: string, { sectionName, port }: ParentReference, parent: GatewayPlan): ListenerPlan[] | Problem {
  const { namespace = '' } = route.metadata;
  const named = parent.listeners.filter(({ spec }) => (sectionName ?? spec.name) === spec.name && (port ?? spec.port) === spec.port);
  if (named.length === 0) {
    const wanted = [sectionName && `named ${sectionName}`, port && `on port ${port}`].filter(Boolean).join(' ');
    return { reason: 'NoMatchingParent', message: `The Gateway doesn't have a listener ${wanted}.` };
  }
  const ofKind = named.filter(({ supportedKinds }) => supportedKinds.some((each) => each.kind === kind));
  if (ofKind.length === 0) return { reason: 'NotAllowedByListeners', message: `No listener supports ${kind}s.` };
  const allowing = ofKind.filter((listener) => listener.allowsNamespace(namespace));
  if (allowing.length === 0)
    return { reason: 'NotAllowedByListeners', message: `No listener's allowedRoutes include the namespace ${namespace}.` };
  const matching = allowing.filter(({ hostname }) => intersection(hostname, route.spec?.hostnames ?? []).length > 0);
  return matching.length > 0
    ? matching
    : { reason: 'NoMatchingListenerHostname', message: "No listener's hostname matches the route's hostnames." };
}

function attach(listener: ListenerPlan, route: Route, { rules }: RulesPlan): void {
  if (listener.routes.has(objectKey(route))) return;
  listener.routes.add(objectKey(route));
  for (const hostname of intersection(listener.hostname, route.spec?.hostnames ?? []))
    for (const rule of rules) for (const matcher of rule.matchers) listener.candidates.push({ hostname, matcher, rule });
}

function planRoute(view: ClusterView, gateways: Plan['gateways'], route: Route, kind: RoutePlan['kind']): RoutePlan {
  const rules: RulesPlan = kind === 'HTTPRoute' ? planRules(view, route) : { rules: [], dropped: [], unresolved: [] };
  const isAllDropped = rules.rules.length === 0 && rules.dropped.length > 0;
  const parents = (route.spec?.parentRefs ?? []).flatMap((parentRef) => {
    const parent = parentRef.group === GROUP && parentRef.kind === 'Gateway' && gateways.get(targetKey(route, parentRef));
    if (!parent) return [];
    const listeners = listenersFor(route, kind, parentRef, parent);
    if ('reason' in listeners) return [{ parentRef, refusal: listeners }];
    for (const listener of listeners) attach(listener, route, rules);
    return [{ parentRef, refusal: isAllDropped ? { reason: 'UnsupportedValue', message: rules.dropped.join(' ') } : undefined }];
  });
  return { ...rules, route, kind, parents };
}

export function planCluster(view: ClusterView): Plan {
  const ours = view.classes.filter(({ spec }) => spec.controllerName === CONTROLLER_NAME);
  const gateways = new Map<string, GatewayPlan>();
  for (const gateway of oldestFirst(view.gateways)) {
    const gatewayClass = ours.find(({ metadata }) => metadata.name === gateway.spec.gatewayClassName);
    if (!gatewayClass) continue;
    const refusal = gatewayRefusal(gateway, gatewayClass);
    const listeners = gateway.spec.listeners.map((listener) => planListener(view, gateway, listener, refusal));
    gateways.set(objectKey(gateway), { gateway, refusal, listeners });
  }
  const routes = [
    ...oldestFirst(view.httpRoutes).map((route) => planRoute(view, gateways, route, 'HTTPRoute')),
    ...view.grpcRoutes.map((route) => planRoute(view, gateways, route, 'GRPCRoute')),
  ];
  // The sort is stable, so the older route and the earlier rule win a tie.
  for (const { listeners } of gateways.values()) for (const { candidates } of listeners) candidates.sort(byPrecedence);
  return {
    classes: ours.map((gatewayClass) => ({ gatewayClass, refusal: gatewayClass.spec.parametersRef && NO_PARAMETERS })),
    gateways,
    routes,
  };
}
