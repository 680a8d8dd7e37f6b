/**
 * kubectl is the Kubernetes command-line client. It reads and changes a cluster's objects through the API server.
 * Start with kubectl.ts, which runs a command from commands/. session.ts sends the requests, and targets.ts resolves arguments to objects.
 */
export { cobraCompleter, kubectlCompleter } from './complete/completer.ts';
export { bashCompletionScript } from './complete/script.ts';
export { CHART_REPOSITORY_URL, examplePage, isBuiltInChartUrl } from './documentation/pages.ts';
export { kubectl, kubectlWithPlugins } from './kubectl.ts';
export { kustomize } from './kustomize-alias.ts';

// Helm reuses these parts of kubectl.
export { defineFlag, globalFlags } from './common-flags.ts';
export { apiVersionOfResource, pathOf, type ApiResource } from './discovery.ts';
export { isPrintableError } from './errors.ts';
export { checkSupport, deprecationNotices, type FlagSpec } from './flags.ts';
export { withoutResourceVersion } from './manifests.ts';
export { PATCH_TYPES } from './patches.ts';
export { sortKeys, toJson } from './printers/json.ts';
export { TablePrinter } from './printers/table.ts';
export { openSession, type Session } from './session.ts';
export { waitFor } from './waiting.ts';
