/**
 * The lab's client-go, which every component and tool uses to call the API server. It has the REST client, informers, work queues, event
 * recording and leader election. Start with rest-client.ts, then read informer.ts and controller.ts.
 */
export * from './kubeconfig.ts';
export * from './resource.ts';
export * from './request-error.ts';
export { resourcePath } from './resource-path.ts';
export * from './rest-client.ts';
export { statusErrorOf } from './server-response.ts';
export * from './watch-stream.ts';
export * from './back-off.ts';
export * from './store.ts';
export * from './reflector.ts';
export * from './informer.ts';
export * from './work-queue.ts';
export {
  eventRecorder,
  referenceOf,
  seriesEventRecorder,
  type EventRecorder,
  type EventSubject,
  type EventType,
  type SeriesEventRecorder,
} from './event-recorder.ts';
export * from './controller.ts';
export {
  componentFlagSpecs,
  hasFlag,
  COMPONENT_FLAGS,
  LEADER_FLAGS,
  parseComponentFlags,
  SERVING_FLAGS,
  unusedFlagsWarning,
  withoutProgramName,
} from './component-flags.ts';
export * from './component-gates.ts';
export * from './component-server.ts';
export * from './credential-files.ts';
export * from './known-pod.ts';
export * from './klog.ts';
export * from './refused-credentials.ts';
export * from './component.ts';
export { leaderElect } from './leader-election.ts';
export * from './discovery.ts';
export * from './signals.ts';
export * from './csi.ts';
export * from './volume-matching.ts';
export * from './component-help.ts';
export * from './leader-flag-help.ts';
export { frontProxyRules, isFrontProxy, proxiedUser, type FrontProxyRules } from './front-proxy.ts';
export { withRelativePaths } from './relative-paths.ts';
export { signToken, webKeyOf } from './web-token.ts';
export { rateLimitOf, throttling, type RateLimit } from './rate-limit.ts';
export { statuszPage } from './statusz.ts';
