import { expect, test } from 'vitest';
import { hasHostPortConflict, type Pod } from '#api';

const listening = (port: object) => ({ name: 'c', ports: [{ containerPort: 80, hostPort: 80, ...port }] });
const app = (port: object = {}) => ({ spec: { containers: [listening(port)] } }) as Pod;
const init = (restartPolicy?: string) => ({ spec: { initContainers: [{ ...listening({}), restartPolicy }] } }) as Pod;

test.each([
  ['the same port', true, app(), app({ protocol: 'TCP' })],
  ['different ports', false, app(), app({ hostPort: 81 })],
  ['different protocols', false, app(), app({ protocol: 'UDP' })],
  ['no host ports', false, app({ hostPort: undefined }), app({ hostPort: undefined })],
  ['one address and every address', true, app({ hostIP: '10.0.0.1' }), app()],
  ['the same address', true, app({ hostIP: '10.0.0.1' }), app({ hostIP: '10.0.0.1' })],
  ['different addresses', false, app({ hostIP: '10.0.0.1' }), app({ hostIP: '10.0.0.2' })],
  ['the same port in a sidecar', true, app(), init('Always')],
  ['the same port in a regular init container', false, app(), init()],
])('two pods with %s conflict: %s', (_what, expected, a, b) => {
  expect([hasHostPortConflict(a, [b]), hasHostPortConflict(b, [a])]).toEqual([expected, expected]);
});
