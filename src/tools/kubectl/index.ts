/** This module is kubectl with its Tab completion. */
export { cobraCompleter, kubectlCompleter } from './complete/completer.ts';
export { bashCompletionScript } from './complete/script.ts';
export { CHART_REPOSITORY_URL, examplePage } from './documentation/pages.ts';
export { kubectl, kubectlWithPlugins } from './kubectl.ts';
export { kustomize } from './kustomize-alias.ts';

// Helm shares the rest.
export { defineFlag, globalFlags } from './common-flags.ts';
export { apiVersionOfResource, pathOf, type ApiResource } from './discovery.ts';
export { isPrintableError } from './errors.ts';
export { checkSupport, type FlagSpec } from './flags.ts';
export { suggestions } from './help.ts';
export { withoutResourceVersion } from './manifests.ts';
export { PATCH_TYPES } from './patches.ts';
export { sortKeys, toJson } from './printers/json.ts';
export { TablePrinter } from './printers/table.ts';
export { openSession, type Session } from './session.ts';
export { waitFor } from './waiting.ts';
