/** Compiles an HTTPRoute's rules and resolves their backends. Pure. */
import type { Service, ServicePort } from '#api';
import { parseDuration, PatternError } from '#stdlib';
import type { Filter, Reference, Route, RouteRule } from './api.ts';
import { compileMatch, type Matcher } from './matching.ts';
import { kindName, missingGrant, targetKey, unknownFields, type ClusterView, type Problem } from './references.ts';

const RULE_FIELDS = ['name', 'matches', 'filters', 'backendRefs', 'timeouts'];
const FILTER_TYPES = ['RequestHeaderModifier', 'ResponseHeaderModifier', 'RequestRedirect', 'URLRewrite', 'RequestMirror', 'ExtensionRef'];
/** The backend protocols that aren't supported. The proxy speaks only plain HTTP/1.1 to backends. */
const OTHER_PROTOCOLS = /^(kubernetes\.io\/.*|https|grpc)$/i;

export interface Target {
  readonly service: Service;
  readonly port: ServicePort;
}

/** A filter with its reference resolved. */
export interface PlannedFilter extends Filter {
  readonly mirrorTarget?: Target | undefined;
}

export interface Backend {
  /** Undefined if the reference is invalid. That backend's share of the requests then gets a 500. */
  readonly target: Target | undefined;
  readonly weight: number;
  readonly filters: readonly PlannedFilter[];
}

export interface Rule {
  /** Identifies the route and the rule in the log. */
  readonly name: string;
  readonly matchers: readonly Matcher[];
  readonly filters: readonly PlannedFilter[];
  readonly backends: readonly Backend[];
  readonly timeoutMs: number | undefined;
}

/** A combination of hostname and matcher that selects a rule. */
export interface Candidate {
  readonly hostname: string;
  readonly matcher: Matcher;
  readonly rule: Rule;
}

export interface RulesPlan {
  readonly rules: Rule[];
  /** One message for each rule that the proxy can't serve. */
  readonly dropped: string[];
  readonly unresolved: Problem[];
}

function resolveBackend(view: ClusterView, route: Route, reference: Reference): Target | Problem {
  if (kindName(reference) !== 'Service')
    return { reason: 'InvalidKind', message: `A backend must be a Service, not a ${kindName(reference)}.` };
  const denied = missingGrant(view, 'HTTPRoute', route, reference);
  if (denied) return denied;
  const key = targetKey(route, reference);
  const service = view.service(key);
  const problem = (reason: string, text: string): Problem => ({ reason, message: `The Service ${key} ${text}.` });
  if (!service) return problem('BackendNotFound', "doesn't exist");
  if (service.spec?.type === 'ExternalName') return problem('InvalidKind', "is an ExternalName, which this controller doesn't follow");
  const port = service.spec?.ports?.find((each) => each.port === reference.port && (each.protocol ?? 'TCP') === 'TCP');
  if (!port) return problem('BackendNotFound', `doesn't have the TCP port ${reference.port}`);
  if (OTHER_PROTOCOLS.test(port.appProtocol ?? ''))
    return problem('UnsupportedProtocol', `has the appProtocol ${port.appProtocol}, but this controller only speaks HTTP to backends`);
  return { service, port };
}

/**
 * Returns the shorter of the `request` and `backendRequest` timeouts. They're equivalent here, because a rule with timeouts is never
 * retried. Zero turns a timeout off.
 */
function timeoutOf({ timeouts = {} }: RouteRule): number | undefined {
  const given = [timeouts.request, timeouts.backendRequest].flatMap((text) => (text ? [parseDuration(text) || Infinity] : []));
  return given.length > 0 ? Math.min(...given) : undefined;
}

/** Compiles a rule's matches, or returns the reason why the proxy can't serve the rule. */
function matchersOf(rule: RouteRule): Matcher[] | string {
  const [field] = unknownFields(rule, RULE_FIELDS);
  if (field) return `this controller doesn't support ${field}`;
  const filters = [rule, ...(rule.backendRefs ?? [])].flatMap((each) => each.filters ?? []);
  const unknown = filters.find(({ type }) => !FILTER_TYPES.includes(type));
  if (unknown) return `this controller doesn't support the filter ${unknown.type}`;
  try {
    return (rule.matches?.length ? rule.matches : [{}]).map(compileMatch);
  } catch (error) {
    if (error instanceof PatternError) return error.message;
    throw error;
  }
}

/** Plans the rules of an HTTPRoute. They're the same for all of its parents. */
export function planRules(view: ClusterView, route: Route): RulesPlan {
  const plan: RulesPlan = { rules: [], dropped: [], unresolved: [] };
  const targetOf = (reference: Reference): Target | undefined => {
    const found = resolveBackend(view, route, reference);
    if ('service' in found) return found;
    plan.unresolved.push(found);
    return undefined;
  };
  const planFilter = (filter: Filter): PlannedFilter => {
    const { extensionRef, requestMirror } = filter;
    if (extensionRef) plan.unresolved.push({ reason: 'InvalidKind', message: `This controller has no ${kindName(extensionRef)} filter.` });
    return { ...filter, mirrorTarget: requestMirror && targetOf(requestMirror.backendRef) };
  };
  for (const [at, rule] of (route.spec?.rules ?? []).entries()) {
    const filters = (rule.filters ?? []).map(planFilter);
    const backends = (rule.backendRefs ?? []).map((reference) => ({
      target: targetOf(reference),
      weight: reference.weight ?? 1,
      filters: (reference.filters ?? []).map(planFilter),
    }));
    const matchers = matchersOf(rule);
    const name = `spec.rules[${at}] of the HTTPRoute ${route.metadata.namespace}/${route.metadata.name}`;
    if (typeof matchers === 'string') plan.dropped.push(`Dropped Rule spec.rules[${at}]: ${matchers}.`);
    else plan.rules.push({ name, matchers, filters, backends, timeoutMs: timeoutOf(rule) });
  }
  return plan;
}
