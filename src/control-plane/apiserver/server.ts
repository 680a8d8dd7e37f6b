/**
 * Builds the API server as an HTTP handler. Its etcd client, clock, random source and keys are injected, so it also runs in tests.
 * `runChain` starts a request through the numbered stages in chain/.
 */
import { kindOf, type StrategyContext } from '#api';
import type { KubeObject } from '#apimachinery';
import type { load } from '#contracts';
import {
  createVerifyCache,
  FOR_OUTAGES,
  header,
  randomUid,
  type HeaderPairs,
  type HttpAnswer,
  type HttpHandler,
  type IncomingRequest,
  VISITORS_USER_AGENT,
} from '#host';
import { errorMessage } from '#stdlib';
import { randomSuffix } from '#apimachinery';
import { admissionFor } from './admission/index.ts';
import { createServedKinds } from './apiextensions/served-kinds.ts';
import { auditFacts } from './audit/facts.ts';
import { createClusterIps } from './allocation/cluster-ips.ts';
import { usableRanges } from './allocation/service-cidrs.ts';
import { createNodePorts } from './allocation/node-ports.ts';
import { createServiceAllocator } from './allocation/service-allocator.ts';
import { createTokenVerifier } from './authentication/service-account-token.ts';
import { createAuthorizer } from './authorization/authorizer.ts';
import { createRbac } from './authorization/rbac.ts';
import { startBootstrap, type Bootstrap } from './bootstrap/index.ts';
import { authenticate, directUser } from './chain/1-authentication.ts';
import { actingUser, authorize } from './chain/2-authorization.ts';
import type { User } from './authentication/user.ts';
import type { ApiServerOptions, Core, Exchange } from './core.ts';
import { bridgeConnectionOf, clientAttributes, isBridgeCommand, podOf } from './clients.ts';
import type { StoredWrite } from './costs/request-work.ts';
import { ServerCosts } from './costs/server-costs.ts';
import { execute } from './execute.ts';
import { FailureLog } from './failure-log.ts';
import { FlowControl } from './flowcontrol/flow-control.ts';
import { createPodLimit } from './pod-limit.ts';
import { createHealthChecks } from './health/checks.ts';
import { etcdCheck, sharedProbe } from './health/etcd-check.ts';
import { createServerMetrics } from './health/server-metrics.ts';
import { isRequestTimedOut, readLimitedBody } from './limits.ts';
import { createSpanSampler } from './load-report.ts';
import { mediaOfError } from './media-types.ts';
import type { Descriptions } from './openapi/schemas.ts';
import { renderError } from './render.ts';
import { requestInfoOf, type RequestInfo } from './request-info.ts';
import { reachFloor, revisionFloorOf, withRevision } from './revision-floor.ts';
import { createObjectStore } from './store/object-store.ts';
import { changeAttributes } from './stored-change.ts';
import { objectAttributes, stagedSync, type Trace, createTrace } from './trace.ts';
import { createWatchCaches } from './watch-cache/caches.ts';
import type { OpenApiDocuments } from './openapi/documents.ts';
import { loadEndpoints } from './subresources/index.ts';

/** The etcd key prefix that core and events.k8s.io Events share. Its keys expire after --event-ttl. */
const EVENTS_PREFIX = '/registry/events';

export interface ApiServer {
  readonly handler: HttpHandler;
  /** Fills the caches and runs the post-start hooks; settles when the server is ready. */
  start(): Promise<void>;
  /** Ends all watches, and removes the server from the `kubernetes` Service's endpoints. */
  stop(): Promise<void>;
  load(): load.ApiLoad;
  readonly core: Core;
}

function quoteWarning(text: string): string {
  return `299 - "${text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', ' ')}"`;
}

/** Loads the OpenAPI descriptions. If that fails, so does the request, because clients would cache a document without descriptions. */
async function descriptionsOf({ descriptions }: ApiServerOptions): Promise<Descriptions> {
  return descriptions ? (JSON.parse(await descriptions()) as Descriptions) : {};
}

function withCommonHeaders(answer: HttpAnswer, auditId: string, flowHeaders: HeaderPairs, warnings: Iterable<string>): HttpAnswer {
  const headers: HeaderPairs[number][] = [['audit-id', auditId]];
  const hasCacheControl = answer.headers.some(([name]) => name === 'cache-control');
  if (!hasCacheControl && answer.status !== 101) headers.push(['cache-control', 'no-cache, private']);
  headers.push(...flowHeaders, ...answer.headers);
  for (const warning of warnings) headers.push(['warning', quoteWarning(warning)]);
  return { ...answer, headers };
}

/** Describes a request with OpenTelemetry attribute names. */
function spanAttributes(request: IncomingRequest, info: RequestInfo): Record<string, string> {
  const { resource, subresource, namespace, name, verb } = info;
  return {
    'http.request.method': request.method,
    'url.path': info.path,
    'user_agent.original': header(request.headers, 'user-agent') ?? '',
    'k8s.verb': verb,
    'k8s.resource': subresource ? `${resource}/${subresource}` : resource,
    'k8s.namespace.name': namespace,
    'k8s.object.name': name,
    ...(info.query.has('dryRun') && { 'k8s.dry_run': 'All' }),
  };
}

function createCore(options: ApiServerOptions, priorityLevels: Core['priorityLevels']): Core {
  const { etcd, clock, random, crypto, config, metrics } = options;
  const serverMetrics = createServerMetrics(metrics);
  const costs = new ServerCosts(options.capacity);
  const logging: Core['logging'] = { verbosity: options.checkpoint?.keep('verbosity', () => logging.verbosity) ?? config.verbosity };
  const caches = createWatchCaches(
    etcd,
    clock,
    config.release,
    costs,
    (...line) => options.log(...line),
    options.checkpoint?.within(FOR_OUTAGES),
  );
  const store = createObjectStore(
    etcd,
    clock,
    (operation, ms, hasFailed) => serverMetrics.etcdRequest(operation, ms, hasFailed),
    (kind) => (kind.storagePrefix === EVENTS_PREFIX ? config.eventTtlSeconds : undefined),
    (kind, kv) => caches.decode(kind, kv),
  );
  const served = createServedKinds(caches, clock, crypto, config.release);
  const rules = createRbac(caches);
  const probe = sharedProbe(clock, () => store.currentRevision());
  const health = createHealthChecks({
    etcd: etcdCheck(clock, probe),
    etcdReadiness: etcdCheck(clock, probe),
    informersUnsynced: () => caches.unsynced,
    log: (message) => options.log('info', message),
    onReadiness: (isReady) => options.onReadiness?.(isReady),
  });
  const strategyContext = (): StrategyContext => ({
    release: config.release,
    nowMs: clock.wallMs(),
    newUid: () => randomUid(random),
    randomSuffix: (length) => randomSuffix(random, length),
  });
  const ips = createClusterIps(etcd, clock, random, () => usableRanges(caches, config.serviceClusterIpRange));
  const ports = createNodePorts(etcd, random, config.serviceNodePortRange);
  const startedMs = clock.wallMs();
  let documents: OpenApiDocuments | undefined;
  return {
    ...options,
    store,
    caches,
    costs,
    logging,
    failures: new FailureLog(clock, (...line) => options.log(...line)),
    served,
    rules,
    authorizer: createAuthorizer(config.authorizationModes, caches, rules, config.release),
    certificates: createVerifyCache(crypto),
    verifyToken: createTokenVerifier(crypto, config.verificationKeys),
    admission: admissionFor(config),
    services: createServiceAllocator(ips, ports),
    podLimit: createPodLimit(() => caches.of(kindOf('v1', 'Pod')!)),
    health,
    serverMetrics,
    priorityLevels,
    async openApi() {
      const { createOpenApiDocuments } = await options.load(loadEndpoints);
      return (documents ??= createOpenApiDocuments(crypto, clock, config.release, served, () => descriptionsOf(options), startedMs));
    },
    strategyContext,
    remoteResources: new Map(),
    loopbackUser: { name: 'system:apiserver', groups: ['system:masters'] },
    // Each request's copy sets these. Replacing a field in a copy is much faster than adding one.
    work: undefined,
    trace: undefined,
  };
}

/** The details of a request's span that are filled in as the request passes through the stages. */
interface SpanDetails {
  readonly auditId: string;
  isWatchExpired?: boolean;
  user?: User;
  flowHeaders?: HeaderPairs | undefined;
  written?: KubeObject;
  stored?: StoredWrite | undefined;
  trace?: Trace | undefined;
}

/** Runs authentication, flow control, authorization and the handler. `spanDetails` gets the user even if a later stage throws. */
async function runChain(
  core: Core,
  flowControl: FlowControl,
  request: IncomingRequest,
  info: RequestInfo,
  warnings: Set<string>,
  nowMs: number,
  spanDetails: SpanDetails,
): Promise<HttpAnswer> {
  const caller = stagedSync(spanDetails.trace, 'authentication', () => authenticate(core, request.headers, request.peer, nowMs));
  spanDetails.user = caller;
  if (podOf(caller)) spanDetails.trace ??= createTrace(info.query.has('dryRun'));
  const { trace } = spanDetails;
  const user = actingUser(core, request.headers, caller, trace);
  const admission = flowControl.admit(info, user, request.signal);
  spanDetails.flowHeaders = admission?.route.headers;
  if (admission?.waiting) await admission.waiting;
  if (admission?.refusal) {
    // Drop the trace: flow control refused the request before authorization, so there's no access decision to show.
    spanDetails.trace = undefined;
    return admission.refusal;
  }
  let exchange: Exchange | undefined;
  try {
    stagedSync(trace, 'authorization', () => authorize(core, info, user, trace));
    let revisionFloor = revisionFloorOf(request.headers, info) ?? 0;
    if (revisionFloor > 0 && core.caches.revision < revisionFloor)
      revisionFloor = await reachFloor(core, revisionFloor, directUser(core, request.headers, request.peer, nowMs));
    exchange = {
      revisionFloor,
      info,
      auditId: spanDetails.auditId,
      release: core.config.release,
      headers: request.headers,
      peer: request.peer,
      signal: request.signal,
      user,
      nowMs: admission?.waiting ? core.clock.wallMs() : nowMs,
      warnings,
      trace,
      work: undefined,
      wrote: (object) => (spanDetails.written = object),
      watchExpired: () => (spanDetails.isWatchExpired = true),
      load: core.load,
      readBody: () => readLimitedBody(request, core),
      chunks: () => request.chunks(),
    };
    return await execute(core, exchange, nowMs);
  } finally {
    spanDetails.stored = exchange?.work?.stored;
    const released = admission && flowControl.release(admission, exchange?.work?.paidMs ?? 0);
    if (released) await released;
  }
}

/** Creates an API server. It handles requests immediately, but isn't ready until `start` resolves. */
export function createApiServer(options: ApiServerOptions): ApiServer {
  const core: Core = createCore(options, () => flowControl.router.levels);
  const flowControl = new FlowControl(core);
  const samplesSpan = createSpanSampler();
  let bootstrap: Bootstrap | undefined;

  const handler: HttpHandler = async (request) => {
    const startedMs = core.clock.monotonicMs();
    const info = requestInfoOf(request.method, request.path);
    const auditId = header(request.headers, 'audit-id') ?? randomUid(core.random);
    const warnings = new Set<string>();
    const traceparent = header(request.headers, 'traceparent');
    const isVisitor = header(request.headers, 'user-agent') === VISITORS_USER_AGENT;
    const span = isVisitor
      ? undefined
      : core.span?.(`${info.verb} ${info.resource || info.path}`, spanAttributes(request, info), traceparent);
    const spanDetails: SpanDetails = { auditId };
    if (span && (traceparent || isBridgeCommand(request.headers)))
      spanDetails.trace = createTrace(info.query.has('dryRun'), (stage, attributes) => core.span!(stage, attributes, span.traceparent));
    else if (bridgeConnectionOf(request.headers)) spanDetails.trace = createTrace(info.query.has('dryRun'));
    const audited = core.audit?.(request);
    const receivedMs = core.clock.wallMs();
    let answer: HttpAnswer;
    try {
      answer = await runChain(core, flowControl, audited?.request ?? request, info, warnings, receivedMs, spanDetails);
    } catch (error) {
      answer = renderError(error, mediaOfError(request.headers, info.query));
      // Keep a Secret's content out of the trace, because the error for an invalid patch quotes the whole object.
      const mayQuoteSecret = info.resource === 'secrets' && info.verb === 'patch' && ![403, 404, 409].includes(answer.status);
      if (spanDetails.trace && !mayQuoteSecret) spanDetails.trace.decision.message = errorMessage(error).slice(0, 1_000);
      if (answer.status === 500) core.failures.internalError(request.method, request.path, error);
      if (isRequestTimedOut(error)) core.failures.timedOut(info);
    }
    const impersonated = span && header(request.headers, 'impersonate-user');
    const isRecorded = traceparent || samplesSpan(spanDetails.user, info, answer.status, core.clock.monotonicMs());
    if (isRecorded)
      span?.end({
        'http.response.status_code': answer.status,
        'enduser.id': spanDetails.user?.name ?? '',
        ...(impersonated && { 'k8s.impersonated_user': impersonated }),
        ...(spanDetails.written && objectAttributes(spanDetails.written)),
        ...(spanDetails.stored && changeAttributes(spanDetails.stored, traceparent !== undefined)),
        ...(spanDetails.trace && clientAttributes(request, spanDetails.user, spanDetails.trace, answer.status)),
        ...(spanDetails.isWatchExpired && { 'k8s.watch.expired': true }),
      });
    core.serverMetrics.request(info, answer.status, (core.clock.monotonicMs() - startedMs) / 1000);
    const whole = withCommonHeaders(withRevision(core, request.headers, info, answer), auditId, spanDetails.flowHeaders ?? [], warnings);
    return audited?.finish(whole, auditFacts(core.authorizer, request, { info, auditId, receivedMs, user: spanDetails.user })) ?? whole;
  };

  return {
    core,
    handler,
    load: () => flowControl.load(),
    async start() {
      bootstrap = startBootstrap(core);
      // Wait for both together, so that a failed hook ends the server even while its caches still wait for etcd.
      await Promise.all([bootstrap.ready, core.caches.startAll()]);
    },
    async stop() {
      core.health.shutDown();
      await bootstrap?.stop();
      core.caches.stop();
    },
  };
}
