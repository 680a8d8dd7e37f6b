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
  attachHintNamesNamespace: '1.36',
  debugDefaultsToGeneral: '1.36',
  describeAppProtocol: '1.36',
  describeCountsPodResources: '1.36',
  describeEventsOfOneObject: '1.36',
  describeJoinsCapitals: '1.36',
  describeOmitsProxyVersion: '1.36',
  describeTimeZone: '1.36',
  diffShowsSecrets: '1.36',
  drainShortensRefusal: '1.36',
  dryRunSaysUnchanged: '1.36',
  explainShorthand: '1.36',
  kubercLeavesAlpha: '1.36',
  labelSaysModified: '1.36',
  undoWarnsOfApply: '1.36',
  waitTakesSeveralConditions: '1.36',
  wrongContainerListsNames: '1.36',
} as const satisfies Changes;
