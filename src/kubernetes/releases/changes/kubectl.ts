/** Changes to kubectl, by release. */
import type { Changes } from '../table.ts';

export const KUBECTL_CHANGES = {
  /**
   * `kubectl version` reports the cluster's patch version. In earlier releases, it reports the real kubectl build that the lab's output was
   * compared with.
   */
  kubectlMatchesCluster: '1.34',
  /** kubectl writes neither `creationTimestamp: null` nor `preferences: {}`. */
  kubectlOmitsZeroFields: '1.34',
  apiResourcesAsObject: '1.34',
  attachWarnsOfLogs: '1.34',
  autoscaleTargets: '1.34',
  debugLabelsNodePod: '1.34',
  deleteNamesNamespace: '1.34',
  describePortNames: '1.34',
  describeTrafficDistribution: '1.34',
  drainChecksOwnerGroup: '1.34',
  /** A manifest that starts with a brace may be YAML. */
  flowYamlManifests: '1.34',
  kuberc: '1.34',
  kyaml: '1.34',
  skewIsOrdinaryWarning: '1.34',
  subcommandPluginsAlwaysOn: '1.34',
  topShowsSwap: '1.34',
  watchIgnoresNotFound: '1.34',
  asUserExtra: '1.35',
  describeEventFieldPath: '1.35',
  describeOmitsTokens: '1.35',
  describeTitleCase: '1.35',
  kubercCommand: '1.35',
  kubercPluginPolicy: '1.35',
  kubercVariable: '1.35',
  kyamlByDefault: '1.35',
  scalePrintsServerError: '1.35',
  setContextShorthand: '1.35',
  waitIsStable: '1.35',
  /** The hint after an attach names the namespace, and appears whatever the pod's restart policy. */
  attachHintNamesNamespace: '1.36',
  debugDefaultsToGeneral: '1.36',
  defaultContainerMustExist: '1.36',
  describeAppProtocol: '1.36',
  describeCountsPodResources: '1.36',
  describeEventsOfOneObject: '1.36',
  describeJoinsCapitals: '1.36',
  describeOmitsProxyVersion: '1.36',
  describeResourceSlices: '1.36',
  describeTimeZone: '1.36',
  detachKeys: '1.36',
  diffShowsSecrets: '1.36',
  drainShortensRefusal: '1.36',
  /** `apply --dry-run=client` merges the manifest into the live object, and says if nothing would change. */
  dryRunMerges: '1.36',
  explainShorthand: '1.36',
  kubercLeavesAlpha: '1.36',
  labelSaysModified: '1.36',
  logsRetriesFollow: '1.36',
  moreSuggestions: '1.36',
  runPrintsEarlierLog: '1.36',
  scalePrintsNewReplicas: '1.36',
  undoWarnsOfApply: '1.36',
  waitTakesSeveralConditions: '1.36',
  wrongContainerListsNames: '1.36',
  describeProbeThresholds: '1.37',
  describeStatefulSetPolicies: '1.37',
  dumpIsPrivate: '1.37',
  execTakesOneName: '1.37',
  explainMaxDepth: '1.37',
  getRefusesUnusedLabelColumns: '1.37',
  missingTypeNamesGroup: '1.37',
  pluginsGetKubectlPath: '1.37',
  proxyUrlFlag: '1.37',
  proxyWarnsOfRelaxedFilter: '1.37',
  /** If `kubectl run` can't attach, it doesn't repeat the log that it has already printed. */
  runResumesLog: '1.37',
  /** `kubectl run` has new error messages, deprecates `-f`, and prints the pod before its Service. */
  runWithoutGenerators: '1.37',
} as const satisfies Changes;
