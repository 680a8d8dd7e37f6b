/** The API server loads these endpoints on first use, because the cluster's own components don't call them. */
export { flowGauges, serveFlowDump } from './flowcontrol/reports.ts';
export { createOpenApiDocuments } from './openapi/documents.ts';
export { serveProxy } from './proxy/serve.ts';
export { serveEviction } from './subresources/eviction.ts';
export { serveExec, serveLog } from './subresources/kubelet-streams.ts';
export { serveVerbosity, slowRequestText } from './slow-requests.ts';
