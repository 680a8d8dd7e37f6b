/** Turns a plan into the status of each GatewayClass, Gateway and route, with the API's condition types and reasons. Pure. */
import { deepEqual, findCondition, setCondition, type KubeObject } from '#apimachinery';
import { CONTROLLER_NAME, type GatewayClass, type GatewayStatus, type ParentStatus, type StatusCondition } from './api.ts';
import type { ListenerPlan } from './listeners.ts';
import type { GatewayPlan, Plan, RoutePlan } from './plan.ts';
import type { Problem } from './references.ts';

/** The readiness and addresses of a Gateway's Service. */
export interface Exposure {
  readonly addresses: readonly string[];
  /** Why traffic doesn't reach the proxy yet. */
  readonly problem: Problem | undefined;
}

/** A condition that's true unless there's a problem. */
const unless = (type: string, problem: Problem | undefined, message: string): StatusCondition =>
  problem ? { type, status: 'False', ...problem } : { type, status: 'True', reason: type, message };

/** A condition that's only present while there's a problem. */
const onlyIf = (type: string, problem: Problem | undefined): StatusCondition[] => (problem ? [{ type, status: 'True', ...problem }] : []);

const resolvedRefs = (problems: readonly Problem[]): StatusCondition =>
  unless(
    'ResolvedRefs',
    problems[0] && { reason: problems[0].reason, message: [...new Set(problems.map(({ message }) => message))].join(' ') },
    'All references are resolved.',
  );

/** Adds `observedGeneration` and `lastTransitionTime`. Keeps other controllers' conditions, which have a prefix in their type. */
function stamped(
  owner: KubeObject,
  old: readonly StatusCondition[] | undefined,
  fresh: readonly StatusCondition[],
  now: string,
): StatusCondition[] {
  const kept = (old ?? []).filter(({ type }) => type.includes('/') || findCondition(fresh, type));
  return fresh.reduce((all, condition) => setCondition(all, { ...condition, observedGeneration: owner.metadata.generation }, now), kept);
}

export const classStatus = ({ gatewayClass, refusal }: Plan['classes'][number], now: string): NonNullable<GatewayClass['status']> => ({
  conditions: stamped(
    gatewayClass,
    gatewayClass.status?.conditions,
    [unless('Accepted', refusal, 'The controller handles this class.')],
    now,
  ),
});

function listenerConditions(listener: ListenerPlan, gatewayRefusal: Problem | undefined, exposure: Exposure): StatusCondition[] {
  const { refusal, conflict, unresolved, isValid } = listener;
  const cause = isValid ? exposure.problem : (refusal ?? gatewayRefusal ?? unresolved[0]);
  return [
    unless('Accepted', refusal, 'The listener is accepted.'),
    unless('Programmed', cause && { reason: isValid ? 'Pending' : 'Invalid', message: cause.message }, 'The proxy is listening.'),
    resolvedRefs(unresolved),
    conflict
      ? { type: 'Conflicted', status: 'True', ...conflict }
      : { type: 'Conflicted', status: 'False', reason: 'NoConflicts', message: "The listener doesn't conflict with another one." },
    ...onlyIf('OverlappingTLSConfig', listener.overlap),
  ];
}

export function gatewayStatus({ gateway, refusal, listeners }: GatewayPlan, exposure: Exposure, now: string): GatewayStatus {
  const invalid = listeners.filter(({ isValid }) => !isValid).map(({ spec }) => spec.name);
  const notValid = { reason: 'ListenersNotValid', message: `These listeners aren't valid: ${invalid.join(', ')}.` };
  const rejection = refusal ?? (listeners.every((each) => each.refusal) ? notValid : undefined);
  const accepted = { ...unless('Accepted', rejection, 'The Gateway is accepted.'), ...(!rejection && invalid.length > 0 && notValid) };
  const problem = invalid.length === listeners.length ? { reason: 'Invalid', message: (refusal ?? notValid).message } : exposure.problem;
  return {
    ...(exposure.addresses.length > 0 && { addresses: exposure.addresses.map((value) => ({ type: 'IPAddress', value })) }),
    conditions: stamped(
      gateway,
      gateway.status?.conditions,
      [accepted, unless('Programmed', problem, 'The proxy is serving the Gateway.')],
      now,
    ),
    listeners: listeners.map((listener) => {
      const { name } = listener.spec;
      const old = gateway.status?.listeners?.find((each) => each.name === name)?.conditions;
      const conditions = stamped(gateway, old, listenerConditions(listener, refusal, exposure), now);
      return { name, attachedRoutes: listener.routes.size, supportedKinds: listener.supportedKinds, conditions };
    }),
  };
}

/** The route's `status.parents`. Entries of other controllers stay where they are. */
export function routeParents({ route, kind, parents, dropped, unresolved }: RoutePlan, now: string): ParentStatus[] {
  const old = route.status?.parents ?? [];
  const isSame = (a: ParentStatus, b: ParentStatus): boolean =>
    a.controllerName === b.controllerName && deepEqual(a.parentRef, b.parentRef);
  const ours = parents.map(({ parentRef, refusal }): ParentStatus => {
    const entry = { parentRef, controllerName: CONTROLLER_NAME };
    const conditions = [
      unless('Accepted', refusal, 'The route is attached to the Gateway.'),
      ...(kind === 'HTTPRoute' ? [resolvedRefs(unresolved)] : []),
      ...onlyIf(
        'PartiallyInvalid',
        !refusal && dropped.length > 0 ? { reason: 'UnsupportedValue', message: dropped.join(' ') } : undefined,
      ),
    ];
    return { ...entry, conditions: stamped(route, old.find((each) => isSame(each, entry))?.conditions, conditions, now) };
  });
  return [
    ...old.flatMap((entry) => (entry.controllerName === CONTROLLER_NAME ? (ours.find((each) => isSame(each, entry)) ?? []) : entry)),
    ...ours.filter((entry) => !old.some((each) => isSame(each, entry))),
  ];
}
