/**
 * Runs the templates in recorded.json, which holds what a real `kubectl -o go-template` printed for each. The data is the Service of
 * `kubectl create service clusterip web --tcp=80:8080 --tcp=443`.
 */
import { BUILTINS, executeTemplate, parseTemplate, TemplateError } from '#stdlib/template';
import recorded from './recorded.json';

export const RECORDED = recorded as Record<keyof typeof recorded, [source: string, output: string, error?: string][]>;

const SERVICE = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { creationTimestamp: null, labels: { app: 'web' }, name: 'web' },
  spec: {
    ports: [
      { name: '80-8080', port: 80, protocol: 'TCP', targetPort: 8080 },
      { name: '443', port: 443, protocol: 'TCP', targetPort: 443 },
    ],
    selector: { app: 'web' },
    type: 'ClusterIP',
  },
  status: { loadBalancer: {} },
};

const runWithBuiltins = (source: string, data: unknown): string =>
  executeTemplate(parseTemplate('output', source, BUILTINS), data, { functions: BUILTINS, missingKey: 'invalid' });

/** Returns a template's output, followed by its error message if it fails. */
export function outcome(source: string, run = runWithBuiltins): string[] {
  try {
    return [run(source, SERVICE)];
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return [error instanceof TemplateError ? error.printed : '', error.message];
  }
}
