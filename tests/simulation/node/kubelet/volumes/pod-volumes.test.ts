/** What containers find in their volumes: content, modes and owners of ConfigMaps, Secrets, the downward API, projections and emptyDirs. */
import { beforeAll, describe, expect, it } from 'vitest';
import { runToEnd, type OneShot, type Outcome } from '../one-shot-pods.ts';
import { resumedCluster, type Student } from '../../../student.ts';

const MOUNT = { name: 'v', mountPath: '/v' };
const items = [{ key: 'data-1', path: 'path/to/data' }];
const NON_ROOT = { securityContext: { runAsUser: 1000 } };
const GROUP = { securityContext: { runAsUser: 1000, fsGroup: 1001 } };

/** A pod that shows a file of its volume: mode, then content. */
const shows = (name: string, source: object, file: string, prints: RegExp, spec: object = {}): OneShot => ({
  name,
  container: { command: ['sh', '-c', `ls -l /v/..data/${file}; cat /v/${file}`], volumeMounts: [MOUNT] },
  spec: { volumes: [{ name: 'v', ...source }], ...spec },
  prints,
});
const PLAIN = /^-rw-r--r-- .*\nvalue-1$/s;
const CLOSED = /^-r-------- .*\nvalue-1$/s;

type Source = (source: object) => object;
/** The behaviours that ConfigMaps and Secrets share, in a volume of their own or projected. */
const contentRows = (prefix: string, names: readonly [string, string, string, string], wrap: Source): OneShot[] => [
  shows(`${prefix}${names[0]}`, wrap({}), 'data-1', PLAIN),
  shows(`${prefix}${names[1]}`, wrap({ mode: 0o400 }), 'data-1', CLOSED),
  shows(`${prefix}${names[2]}`, wrap({ items }), 'path/to/data', PLAIN),
  shows(`${prefix}${names[3]}`, wrap({ items: [{ ...items[0], mode: 0o400 }] }), 'path/to/data', CLOSED),
];

const configMap: Source = ({ mode, ...more }: { mode?: number }) => ({
  configMap: { name: 'words', ...(mode ? { defaultMode: mode } : {}), ...more },
});
const secret: Source = ({ mode, ...more }: { mode?: number }) => ({
  secret: { secretName: 'words', ...(mode ? { defaultMode: mode } : {}), ...more },
});
const projected =
  (kind: string): Source =>
  ({ mode, ...more }: { mode?: number }) => ({
    projected: { ...(mode ? { defaultMode: mode } : {}), sources: [{ [kind]: { name: 'words', ...more } }] },
  });

const RESOURCES = { requests: { cpu: '250m', memory: '32Mi' }, limits: { cpu: '1250m', memory: '64Mi' } };
/** A pod that shows what the downward API says of it. */
const downward = (
  name: string,
  item: object,
  prints: RegExp,
  more: { isProjected?: boolean; mode?: number; resources?: object } = {},
): OneShot => {
  const source = { items: [{ path: 'field', ...item }] };
  const mode = more.mode ? { defaultMode: more.mode } : {};
  return {
    name,
    container: {
      command: ['sh', '-c', 'ls -l /v/..data/field; cat /v/field'],
      volumeMounts: [MOUNT],
      resources: more.resources ?? RESOURCES,
    },
    spec: {
      volumes: [
        {
          name: 'v',
          ...(more.isProjected ? { projected: { ...mode, sources: [{ downwardAPI: source }] } } : { downwardAPI: { ...mode, ...source } }),
        },
      ],
    },
    prints,
  };
};
const resource = (name: string, divisor = '1'): object => ({ resourceFieldRef: { containerName: 'main', resource: name, divisor } });
const podName = { fieldRef: { fieldPath: 'metadata.name' } };
const downwardRows = (prefix: string, isProjected: boolean, defaults: readonly [string, string]): OneShot[] => [
  downward(`${prefix}CPU limits`, resource('limits.cpu'), /\n2$/, { isProjected }),
  downward(`${prefix}CPU request`, resource('requests.cpu', '1m'), /\n250$/, { isProjected }),
  downward(`${prefix}memory limits`, resource('limits.memory', '1Mi'), /\n64$/, { isProjected }),
  downward(`${prefix}memory request`, resource('requests.memory', '1Mi'), /\n32$/, { isProjected }),
  downward(`${prefix}CPU limit, ${defaults[0]}`, resource('limits.cpu'), /\n4$/, { isProjected, resources: {} }),
  downward(`${prefix}memory limit, ${defaults[1]}`, resource('limits.memory', '1Mi'), /\n8092$/, { isProjected, resources: {} }),
  downward(`${prefix}pod name`, podName, /^-rw-r--r-- .*\none-\d+$/s, { isProjected }),
  downward(`${prefix}volume mode 0400`, podName, /^-r-------- .*\none-\d+$/s, { isProjected, mode: 0o400 }),
];

/** A pod that makes a file in its emptyDir, as root or as somebody else, and shows both. */
const emptyDir = (name: string, medium: string, mode: string, letters: string, user?: number): OneShot => ({
  name,
  container: {
    command: ['sh', '-c', `umask 0; echo hi > /v/f; chmod ${mode} /v/f; ls -ld /v; ls -l /v/f; cat /v/f; grep ' /v ' /proc/mounts`],
    volumeMounts: [MOUNT],
  },
  spec: { volumes: [{ name: 'v', emptyDir: medium ? { medium } : {} }], ...(user ? { securityContext: { runAsUser: user } } : {}) },
  prints: new RegExp(`^drwxrwxrw[xt] .*\\n-${letters} .*\\nhi\\n${medium ? 'tmpfs' : '/dev/vda1'} `, 's'),
});
const MODES = [
  ['0644', 'rw-r--r--'],
  ['0666', 'rw-rw-rw-'],
  ['0777', 'rwxrwxrwx'],
] as const;

const SHOTS: readonly OneShot[] = [
  ...contentRows(
    'ConfigMap Volume, ',
    ['without mapping', 'without mapping, volume mode set', 'with mapping', 'with mapping, volume mode set'],
    configMap,
  ),
  shows('ConfigMap Volume, without mapping, non-root user', configMap({}), 'data-1', PLAIN, NON_ROOT),
  shows('ConfigMap Volume, with mapping, non-root user', configMap({ items }), 'path/to/data', PLAIN, NON_ROOT),
  ...contentRows('Secrets Volume, ', ['default', 'volume mode 0400', 'mapping', 'mapping, volume mode 0400'], secret),
  shows(
    'Secrets Volume, volume mode 0440, fsGroup 1001 and uid 1000',
    secret({ mode: 0o440 }),
    'data-1',
    /^-r--r----- .*\nvalue-1$/s,
    GROUP,
  ),
  ...contentRows(
    'Projected Volume, ConfigMap, ',
    ['volume mode default', 'volume mode 0400', 'mapped', 'mapped, volume mode 0400'],
    projected('configMap'),
  ),
  shows('Projected Volume, ConfigMap, non-root user', projected('configMap')({}), 'data-1', PLAIN, NON_ROOT),
  shows('Projected Volume, ConfigMap, mapped, non-root user', projected('configMap')({ items }), 'path/to/data', PLAIN, NON_ROOT),
  ...contentRows(
    'Projected Volume, Secrets, ',
    ['volume mode default', 'volume mode 0400', 'mapped', 'mapped, volume mode 0400'],
    projected('secret'),
  ),
  shows(
    'Project Volume, Secrets, non-root, custom fsGroup',
    projected('secret')({ mode: 0o440 }),
    'data-1',
    /^-r--r----- .*\nvalue-1$/s,
    GROUP,
  ),
  ...downwardRows('DownwardAPI volume, ', false, ['default node allocatable', 'default node allocatable']),
  downward('DownwardAPI volume, file mode 0400', { ...podName, mode: 0o400 }, /^-r-------- .*\none-\d+$/s),
  ...downwardRows('Projected Volume, DownwardAPI, ', true, ['node allocatable', 'node allocatable']),
  ...MODES.flatMap(([mode, letters]) => [
    emptyDir(`EmptyDir, medium default, volume mode ${mode}`, '', mode, letters),
    emptyDir(`EmptyDir, medium default, volume mode ${mode}, by another user`, '', mode, letters, 1001),
    emptyDir(`EmptyDir, medium memory, volume mode ${mode}`, 'Memory', mode, letters),
    emptyDir(`EmptyDir, medium memory, volume mode ${mode}, non-root user`, 'Memory', mode, letters, 1001),
  ]),
  {
    name: 'EmptyDir, Shared volumes between containers',
    container: { command: ['sh', '-c', 'until cat /v/f; do sleep 1; done 2>/dev/null'], volumeMounts: [MOUNT] },
    spec: {
      volumes: [{ name: 'v', emptyDir: {} }],
      initContainers: [{ name: 'writer', image: 'busybox:1.36', command: ['sh', '-c', 'echo shared > /v/f'], volumeMounts: [MOUNT] }],
    },
    prints: 'shared\n',
  },
  {
    name: 'Projected Volume, multiple projections',
    container: { command: ['sh', '-c', 'cat /v/a/data-1 /v/b/data-1 /v/name'], volumeMounts: [MOUNT] },
    spec: {
      volumes: [
        {
          name: 'v',
          projected: {
            sources: [
              { configMap: { name: 'words', items: [{ key: 'data-1', path: 'a/data-1' }] } },
              { secret: { name: 'words', items: [{ key: 'data-1', path: 'b/data-1' }] } },
              { downwardAPI: { items: [{ path: 'name', ...podName }] } },
            ],
          },
        },
      ],
    },
    prints: /^value-1value-1one-\d+$/,
  },
  {
    name: 'ConfigMap Volume, text data, binary data',
    container: { command: ['sh', '-c', 'cat /v/data-1; ls -l /v/..data/bytes'], volumeMounts: [MOUNT] },
    spec: { volumes: [{ name: 'v', ...configMap({}) }] },
    prints: /^value-1-rw-r--r-- +1 root +root +4 /,
  },
  ...[configMap({}), secret({}), projected('configMap')({}), projected('secret')({})].map((source, at): OneShot => ({
    name: [
      'ConfigMap Volume, multiple volume maps',
      'Secrets Volume, mapping multiple volume paths',
      'Projected Volume, ConfigMap, multiple volume paths',
      'Projected Volume, Secrets, mapped, multiple paths',
    ][at]!,
    container: { command: ['cat', '/v/data-1', '/w/data-1'], volumeMounts: [MOUNT, { name: 'w', mountPath: '/w' }] },
    spec: {
      volumes: [
        { name: 'v', ...source },
        { name: 'w', ...source },
      ],
    },
    prints: 'value-1value-1',
  })),
];

const OBJECTS = [
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'words' },
    data: { 'data-1': 'value-1' },
    binaryData: { bytes: btoa('\u00de\u00ca\u00fe\u00ba') },
  },
  { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'words' }, stringData: { 'data-1': 'value-1' } },
];

describe('a container finds in its volume what its pod says', () => {
  let outcomes: Map<string, Outcome>;
  let student: Student;

  beforeAll(async () => {
    student = await resumedCluster('pod volumes', { controlPlanes: 1, workers: 1 });
    outcomes = await runToEnd(student, SHOTS, OBJECTS);
  });

  it.each(SHOTS.map(({ name, prints }) => [name, prints!] as const))('%s', (name, prints) => {
    const { log } = outcomes.get(name)!;
    if (typeof prints === 'string') expect(log).toBe(prints);
    else expect(log).toMatch(prints);
  });

  it.each(SHOTS.filter(({ name }) => name.startsWith('EmptyDir, medium')))('$name: the file is of whoever made it', ({ name, spec }) => {
    const { uid } = outcomes.get(name)!.pod.metadata;
    const { securityContext } = spec as { securityContext?: { runAsUser: number } };
    const path = `/var/lib/kubelet/pods/${uid}/volumes/kubernetes.io~empty-dir/v/f`;
    expect(student.simulation.machine('worker-1')!.files.stat(path)).toMatchObject({ uid: securityContext?.runAsUser ?? 0 });
  });
});
