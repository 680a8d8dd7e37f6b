import { expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { rejection, requeues } from './fixtures.ts';
import { info, pod } from '../world.ts';

const withPort = (port: object) => pod({ containers: [{ name: 'c', ports: [{ containerPort: 80, hostPort: 80, ...port }] }] });

it.each([
  [{}, {}, true],
  [{}, { hostIP: '10.0.0.1' }, true],
  [{ hostIP: '10.0.0.1' }, {}, true],
  [{ hostIP: '10.0.0.1' }, { hostIP: '10.0.0.1' }, true],
  [{ hostIP: '10.0.0.1' }, { hostIP: '10.0.0.2' }, false],
  [{}, { hostPort: 81 }, false],
  [{}, { protocol: 'UDP' }, false],
  [{ hostPort: 0 }, { hostPort: 0 }, false],
])('the host port %j conflicts with %j: %s', (wanted, taken, isConflict) => {
  const message = "0/1 nodes are available: 1 node(s) didn't have free ports for the requested pod ports.";
  expect(rejection(withPort(wanted), info(nodeOf('a'), withPort(taken)))).toBe(isConflict ? message : undefined);
  expect(requeues('NodePorts', withPort(wanted), 'AssignedPod/Delete', withPort(taken))).toBe(isConflict);
});
