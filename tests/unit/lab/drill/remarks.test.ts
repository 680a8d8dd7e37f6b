import { expect, test } from 'vitest';
import { podWarnings } from '../../../../src/lab/drill/remarks.ts';
import { pod } from './scenes.ts';

const selecting = (app: string) => ({ topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app } } });
const avoiding = (app: string) => ({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [selecting(app)] } } });

function warningsOf(spec: object, serviceSpec: object = {}): string[] {
  const own = pod('web-1', 'lost', { spec });
  const service = { metadata: { name: 'web', namespace: 'default' }, spec: { selector: { app: 'web' }, ...serviceSpec } };
  return podWarnings(own, [service], [], [own, pod('queue-1', 'other')]).map(({ what }) => what);
}

test('a rule that selects no pod gets a warning, and one that selects its own or other pods gets none', () => {
  expect(warningsOf(avoiding('web-old'))).toEqual(['idleSpreadRule']);
  expect(warningsOf({ topologySpreadConstraints: [selecting('web-old')] })).toEqual(['idleSpreadRule']);
  expect([warningsOf(avoiding('web')), warningsOf(avoiding('queue'))]).toEqual([[], []]);
});

test('a Service that lists unready pods gets a warning, unless it is headless', () => {
  expect(warningsOf({}, { publishNotReadyAddresses: true })).toEqual(['unreadyTraffic']);
  expect(warningsOf({}, { publishNotReadyAddresses: true, clusterIP: 'None' })).toEqual([]);
});
