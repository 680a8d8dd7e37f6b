/** The files of configMap, secret, downwardAPI and projected volumes. */
import { expect, it } from 'vitest';
import { notFound } from '#apimachinery';
import { volumeContent } from '../../../../../src/node/kubelet/volumes/volume-files.ts';
import type { Loose } from '../api-server.ts';
import { podNamed } from '../node-bench.ts';

const reader = (resource: string, object: object) => async (_: string, name: string) => {
  if (name === 'unreachable') throw new Error('connection refused');
  if (name === 'missing') throw notFound({ group: '', resource }, name);
  return object;
};
const api = {
  configMap: reader('configmap', { data: { a: 'one' }, binaryData: { b: btoa('two') } }),
  secret: reader('secret', { data: { key: btoa('secret') } }),
  token: async (_: unknown, options: object) => Object.values(options).join(),
} as Loose;

/** Returns the files as `path mode content`, followed by the owner if there is one. */
async function filesOf(volume: object, spec: object = {}): Promise<string[] | undefined> {
  const content = await volumeContent(podNamed('web', spec), { name: 'v', ...volume }, api, { allocatable: {} } as Loose);
  const textOf = (data: string | Uint8Array): string => (typeof data === 'string' ? data : new TextDecoder().decode(data));
  return (
    content && [...content].map(([path, file]) => [path, file.mode.toString(8), textOf(file.content), file.uid ?? []].flat().join(' '))
  );
}
const nameItem = { path: 'name', fieldRef: { fieldPath: 'metadata.name' } };
const token = (fields: object = {}) => ({ projected: { sources: [{ serviceAccountToken: { path: 'token', ...fields } }] } });

it.each([
  [{ configMap: { name: 'c' } }, ['a 644 one', 'b 644 two']],
  [
    {
      configMap: {
        name: 'c',
        defaultMode: 0o600,
        items: [
          { key: 'a', path: 'x' },
          { key: 'b', path: 'y', mode: 0o400 },
        ],
      },
    },
    ['x 600 one', 'y 400 two'],
  ],
  [{ configMap: { name: 'c', optional: true, items: [{ key: 'other', path: 'x' }] } }, []],
  [{ configMap: { name: 'missing', optional: true } }, []],
  [{ secret: { secretName: 's' } }, ['key 644 secret']],
  [{ secret: { secretName: 's', defaultMode: 0o400, items: [{ key: 'key', path: 'db/password' }] } }, ['db/password 400 secret']],
  [{ secret: { secretName: 'missing', optional: true } }, []],
  [
    {
      downwardAPI: { defaultMode: 0o440, items: [nameItem, { path: 'where', mode: 0o400, fieldRef: { fieldPath: 'metadata.namespace' } }] },
    },
    ['name 440 web', 'where 400 default'],
  ],
  [
    {
      projected: {
        sources: [
          { configMap: { name: 'c', items: [{ key: 'b', path: 'x' }] } },
          { secret: { name: 's', items: [{ key: 'key', path: 'y' }] } },
        ],
      },
    },
    ['x 644 two', 'y 644 secret'],
  ],
  [{ downwardAPI: { items: [nameItem] } }, ['name 644 web']],
  [
    {
      projected: {
        defaultMode: 0o440,
        sources: [{ configMap: { name: 'c' } }, { secret: { name: 's' } }, { downwardAPI: { items: [nameItem] } }],
      },
    },
    ['a 440 one', 'b 440 two', 'key 440 secret', 'name 440 web'],
  ],
  [token(), ['token 644 3600']],
  [token({ audience: 'vault', expirationSeconds: 600 }), ['token 644 vault,600']],
  [{ emptyDir: {} }, undefined],
])('%j has the files %j', async (volume, expected) => {
  expect(await filesOf(volume)).toEqual(expected);
});

it.each([
  [{ runAsUser: 1000 }, 'token 600 3600 1000'],
  [{ fsGroup: 9 }, 'token 600 3600'],
])('a token is private with %j', async (securityContext, expected) => {
  expect(await filesOf(token(), { securityContext })).toEqual([expected]);
});

it("a resourceFieldRef reads the named container's resources", async () => {
  const items = [{ path: 'cpu', resourceFieldRef: { containerName: 'init', resource: 'limits.cpu', divisor: '1m' } }];
  const initContainers = [{ name: 'init', resources: { limits: { cpu: '250m' } } }];
  expect(await filesOf({ downwardAPI: { items } }, { initContainers })).toEqual(['cpu 644 250']);
});

it.each([
  [{ configMap: { name: 'missing' } }, /^configmap "missing" not found$/],
  [{ secret: { secretName: 'unreachable', optional: true } }, /^connection refused$/],
  [{ configMap: { name: 'c', items: [{ key: 'other' }] } }, /^configmap references non-existent config key: other$/],
  [{ secret: { secretName: 's', items: [{ key: 'other' }] } }, /^references non-existent secret key: other$/],
])('%j fails with %s', async (volume, message) => {
  await expect(filesOf(volume)).rejects.toThrow(message);
});

it('a ConfigMap needs an API server', async () => {
  await expect(volumeContent(podNamed('web'), { name: 'v', configMap: {} }, undefined, {} as Loose)).rejects.toThrow('no API server');
});
