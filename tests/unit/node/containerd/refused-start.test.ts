import { expect, it } from 'vitest';
import { startRefusal } from '../../../../src/node/containerd/refused-start.ts';
import { taskRequest } from './app.ts';
import { filesWith } from './files-with.ts';

const CONFIG_MAP = '/pods/kubernetes.io~configmap/v';
const machine = filesWith({ '/host/file': '', [`${CONFIG_MAP}/key`]: '' });
const image = filesWith({ '/etc/file': '' });
const mount = (hostPath: string, containerPath: string, more: object = {}) => ({ hostPath, containerPath, readOnly: false, ...more });

it.each([
  ['a file over a directory', [mount('/host/file', '/etc')], true],
  ['a ConfigMap over a file', [mount(CONFIG_MAP, '/etc/file')], true],
  ['a file over a file', [mount('/host/file', '/etc/file')], false],
  ['a ConfigMap over a directory', [mount(CONFIG_MAP, '/etc')], false],
  ['a host directory over a file', [mount('/host', '/etc/file')], false],
  ['a target that another mount hides', [mount('/host', '/etc'), mount(CONFIG_MAP, '/etc/file')], false],
  ['an image volume', [mount('/host/file', '/etc', { image: {} })], false],
])('decides on mounting %s', (_title, mounts, isRefused) => {
  expect(startRefusal(machine, image, taskRequest({ mounts }))).toEqual(
    isRefused ? expect.stringMatching(/^error mounting .*: not a directory$/) : undefined,
  );
});

it('refuses a variable with a NUL byte', () => {
  expect(startRefusal(machine, image, taskRequest({ env: { A: 'a', B: 'b\0' } }))).toBe(
    'invalid environment variable "B": contains nul byte (\\x00)',
  );
});
