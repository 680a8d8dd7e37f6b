import { expect, test } from 'vitest';
import { decodePicture, encodePicture } from '../../../../src/ui/model/map-picture.ts';
import { podStatusLabel, workloadNameOf } from '../../../../src/ui/model/objects.ts';

const pod = {
  metadata: {
    name: 'db-0',
    annotations: { a: 'hunter2' },
    labels: { a: 'hunter2' },
    ownerReferences: [{ kind: 'StatefulSet', name: 'db' }],
  },
  spec: { containers: [{ name: 'db', args: ['hunter2'], env: [{ name: 'PASSWORD', value: 'hunter2' }] }] },
  status: {
    containerStatuses: [{ name: 'db', ready: false, restartCount: 1, state: { terminated: { exitCode: 3, message: 'hunter2' } } }],
  },
};
const text = encodePicture({ wallMs: 1, topology: 'stacked', machines: [], faults: [], pods: [pod], nodes: [], leases: [] });

test('a picture keeps how a pod looks, and nothing that could hold a secret', () => {
  expect(decodePicture(text)!.pods.map((each) => [workloadNameOf(each), podStatusLabel(each)])).toEqual([['db', 'ExitCode:3']]);
  expect(text).not.toContain('hunter2');
});

test.each([
  ['is missing', undefined],
  ['is not a string', {}],
  ['is cut off', text.slice(0, -9)],
  ['has changed', text.replace('"pods"', '"pots"')],
  ['has another format', text.replace(/^1/, '2')],
])('a picture that %s is ignored', (_, stored) => expect(decodePicture(stored)).toBeUndefined());
