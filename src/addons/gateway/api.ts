/** Types for the Gateway API fields that the controller reads. They assume that the API server has applied the CRDs' defaults. */
import type { Condition, KubeObject, LabelSelector } from '#apimachinery';
import type { Resource } from '#client';

export const GROUP = 'gateway.networking.k8s.io';
/** The `controllerName` by which a GatewayClass selects this add-on. */
export const CONTROLLER_NAME = 'tabernetes.example/gateway-controller';

export interface StatusCondition extends Condition {
  observedGeneration?: number | undefined;
}

/** A reference to another object. Without a namespace, it means the referrer's own. */
export interface Reference {
  readonly group: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
  readonly port?: number;
}

export interface GatewayClass extends KubeObject {
  readonly spec: { readonly controllerName: string; readonly description?: string; readonly parametersRef?: Reference };
  readonly status?: { readonly conditions?: readonly StatusCondition[] };
}

export interface RouteKind {
  readonly group: string;
  readonly kind: string;
}

export interface Listener {
  readonly name: string;
  readonly hostname?: string;
  readonly port: number;
  readonly protocol: string;
  readonly tls?: { readonly mode?: string; readonly certificateRefs?: readonly Reference[] };
  readonly allowedRoutes?: {
    readonly kinds?: readonly RouteKind[];
    readonly namespaces?: { readonly from?: string; readonly selector?: LabelSelector };
  };
}

export interface GatewayStatus {
  readonly addresses?: readonly { readonly type: string; readonly value: string }[];
  readonly conditions?: readonly StatusCondition[];
  readonly listeners?: readonly {
    readonly name: string;
    readonly attachedRoutes: number;
    readonly supportedKinds: readonly RouteKind[];
    readonly conditions: readonly StatusCondition[];
  }[];
}

export interface Gateway extends KubeObject {
  readonly spec: {
    readonly gatewayClassName: string;
    readonly listeners: readonly Listener[];
    readonly addresses?: readonly { readonly type: string; readonly value?: string }[];
    readonly infrastructure?: {
      readonly labels?: Readonly<Record<string, string>>;
      readonly annotations?: Readonly<Record<string, string>>;
      readonly parametersRef?: Reference;
    };
  };
  readonly status?: GatewayStatus;
}

/** A header or query parameter. `type` is set only when it's part of a route match. */
export interface NamedValue {
  readonly type?: string;
  readonly name: string;
  readonly value: string;
}

export interface RouteMatch {
  readonly path?: { readonly type: string; readonly value: string };
  readonly method?: string;
  readonly headers?: readonly NamedValue[];
  readonly queryParams?: readonly NamedValue[];
}

export interface HeaderModifier {
  readonly set?: readonly NamedValue[];
  readonly add?: readonly NamedValue[];
  readonly remove?: readonly string[];
}

export interface Rewrite {
  readonly hostname?: string;
  readonly path?: { readonly replaceFullPath?: string; readonly replacePrefixMatch?: string };
}

export interface Redirect extends Rewrite {
  readonly scheme?: string;
  readonly port?: number;
  readonly statusCode: number;
}

export interface Filter {
  readonly type: string;
  readonly requestHeaderModifier?: HeaderModifier;
  readonly responseHeaderModifier?: HeaderModifier;
  readonly requestRedirect?: Redirect;
  readonly urlRewrite?: Rewrite;
  readonly requestMirror?: {
    readonly backendRef: Reference;
    readonly percent?: number;
    readonly fraction?: { readonly numerator: number; readonly denominator: number };
  };
  readonly extensionRef?: Reference;
}

export interface RouteRule {
  readonly matches?: readonly RouteMatch[];
  readonly filters?: readonly Filter[];
  readonly backendRefs?: readonly (Reference & { readonly weight?: number; readonly filters?: readonly Filter[] })[];
  readonly timeouts?: { readonly request?: string; readonly backendRequest?: string };
}

export interface ParentReference extends Reference {
  readonly sectionName?: string;
}

export interface ParentStatus {
  readonly parentRef: ParentReference;
  readonly controllerName: string;
  readonly conditions?: readonly StatusCondition[];
}

/** An HTTPRoute or a GRPCRoute. The controller never reads a GRPCRoute's rules. */
export interface Route extends KubeObject {
  readonly spec?: {
    readonly parentRefs?: readonly ParentReference[];
    readonly hostnames?: readonly string[];
    readonly rules?: readonly RouteRule[];
  };
  readonly status?: { readonly parents: readonly ParentStatus[] };
}

export interface ReferenceGrant extends KubeObject {
  readonly spec?: {
    readonly from: readonly (RouteKind & { readonly namespace: string })[];
    readonly to: readonly (RouteKind & { readonly name?: string })[];
  };
}

const namespaced = { group: GROUP, version: 'v1', scope: 'Namespaced' } as const;
export const GATEWAY_CLASSES: Resource<GatewayClass> = { ...namespaced, kind: 'GatewayClass', plural: 'gatewayclasses', scope: 'Cluster' };
export const GATEWAYS: Resource<Gateway> = { ...namespaced, kind: 'Gateway', plural: 'gateways' };
export const HTTP_ROUTES: Resource<Route> = { ...namespaced, kind: 'HTTPRoute', plural: 'httproutes' };
export const GRPC_ROUTES: Resource<Route> = { ...namespaced, kind: 'GRPCRoute', plural: 'grpcroutes' };
export const REFERENCE_GRANTS: Resource<ReferenceGrant> = {
  ...namespaced,
  version: 'v1beta1',
  kind: 'ReferenceGrant',
  plural: 'referencegrants',
};
