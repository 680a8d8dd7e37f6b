/** JSONPath templates: what a real kubectl printed, over the Deployment of `kubectl create deployment web --image=nginx --image=busybox`. */
import { expect, it } from 'vitest';
import { parseJsonPath } from '#apimachinery';
import cases from './jsonpaths.json';

const container = (name: string) => ({ image: name, name, resources: {} });
const DEPLOYMENT = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { creationTimestamp: null, labels: { app: 'web' }, name: 'web' },
  spec: {
    replicas: 1,
    selector: { matchLabels: { app: 'web' } },
    strategy: {},
    template: {
      metadata: { creationTimestamp: null, labels: { app: 'web' } },
      spec: { containers: [container('nginx'), container('busybox')] },
    },
  },
  status: {},
};

it.each(cases as [string, string | null, string?][])('%s', (template, printed, complaint) => {
  const print = (): string => parseJsonPath(template).execute(DEPLOYMENT, { allowMissingKeys: true });
  if (complaint === undefined) expect(print()).toBe(printed);
  else expect(print).toThrow(complaint);
});
