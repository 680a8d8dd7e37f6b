/**
 * Turns a URL, a script's partial spec or a lesson's settings into a complete cluster spec, and plans its machines. The page needs parts
 * of this before the lab has loaded. Start with cluster-spec.ts, then versions.ts.
 */
export { completeSpec, DEFAULT_SPEC, WORKER_SIZE, FIRST_CLUSTER, NO_CLUSTER, SUPPORTED, type ClusterSpec } from './cluster-spec.ts';
export { isMachineName, whyNameInvalid } from './machine-names.ts';
export {
  MAX_MACHINES,
  planAddition,
  planMachines,
  whyNotAdded,
  type AddedMachine,
  type MachineRole,
  type PlannedMachine,
} from './machine-plan.ts';
export { homeDirectory, isKillercoda, profileDefaults, workstationName } from './profiles.ts';
export { SPEC_PARAMETERS, type SpecParameter } from './url-parameters.ts';
export { assertValidSpec, REMOVED_FIELDS, whySpecInvalid, withSupportedValues } from './validation.ts';
export {
  matchesVersion,
  neededVersion,
  oldShareLinkVersion,
  pageSpec,
  urlSpec,
  withCourseVersion,
  withExplicitVersion,
  type UrlSpec,
} from './versions.ts';
export { shapeKey } from './shape-key.ts';
