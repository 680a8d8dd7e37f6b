/** These are the changes to kubectl. */
import type { Changes } from '../table.ts';

export const KUBECTL_CHANGES = {
  /** The workstation's kubectl has the cluster's patch version, and not that of the recorded sessions. */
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
} as const satisfies Changes;
