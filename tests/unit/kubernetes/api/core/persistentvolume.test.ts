import { describe, expect, it, test } from 'vitest';
import { beforeCreate, beforeUpdate, kindOf } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import { defaulted } from '../errors-of.ts';
import { cells, stepsOf } from '../kind-steps.ts';
import { write } from '../submit.ts';

// The expected values were recorded from this release.
const { change, create } = stepsOf('1.33');

const volume = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'] };

describe('a new object', () => {
  it.each<[string, object, string]>([
    ['PersistentVolume', { spec: { ...volume, local: { path: '/a' }, nodeAffinity: {} } }, 'spec.nodeAffinity.required: Required value'],
    [
      'PersistentVolume',
      { spec: { ...volume, nfs: { server: 'a', path: 'b' } } },
      'spec.nfs.path: Invalid value: "b": must be an absolute path',
    ],
    ['PersistentVolume', { spec: { ...volume, hostPath: { path: '/a/../b' } } }, "must not contain '..'"],
    ['PersistentVolume', { spec: { ...volume, csi: { driver: 'a' } } }, 'spec.csi.volumeHandle: Required value'],
  ])('is refused: %s %j', (kind, body, error) => {
    expect(write(kind, body).errors).toEqual([expect.stringContaining(error)]);
  });
});

describe('PersistentVolume', () => {
  const volume = {
    metadata: { name: 'pv' },
    spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/data' } },
  };

  test('a volume says everything that is wrong with it', () => {
    expect(create('v1', 'PersistentVolume', { metadata: { name: 'pv' }, spec: { accessModes: ['Sometimes'] } }).errors).toEqual([
      'spec.accessModes: Unsupported value: "Sometimes": supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"',
      'spec.capacity: Required value',
      'spec.capacity: Unsupported value: core.ResourceList(nil): supported values: "storage"',
      'spec: Required value: must specify a volume type',
    ]);
  });
  test('a volume is retained by default, and what it lies on never changes', () => {
    expect(create('v1', 'PersistentVolume', volume).object.spec).toMatchObject({
      persistentVolumeReclaimPolicy: 'Retain',
      volumeMode: 'Filesystem',
    });
    expect(
      change('v1', 'PersistentVolume', volume, (object) => (object.spec.hostPath.path = '/other')).map((error) => error.split('\n')[0]),
    ).toEqual(['spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation']);
  });
});

test('a volume says when its phase changed', () => {
  const kind = kindOf('v1', 'PersistentVolume')!;
  const context = (seconds: number) => ({
    release: releaseNamed(CURRENT),
    nowMs: seconds * 1000,
    newUid: () => 'u',
    randomSuffix: () => 'r',
  });
  const volume = (status?: object) =>
    defaulted('v1', 'PersistentVolume', {
      metadata: { name: 'v' },
      spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/d' } },
      ...(status ? { status } : {}),
    });
  const made = volume();
  expect(beforeCreate(kind, made, context(1))).toEqual([]);
  expect(made).toMatchObject({ status: { phase: 'Pending', lastPhaseTransitionTime: '1970-01-01T00:00:01Z' } });
  const status = kind.subresources.find(({ name }) => name === 'status')!;
  const same = volume({ phase: 'Pending' });
  beforeUpdate(kind, same, made, context(2), status);
  expect(same).toMatchObject({ status: { lastPhaseTransitionTime: '1970-01-01T00:00:01Z' } });
  const available = volume({ phase: 'Available', lastPhaseTransitionTime: '1970-01-01T00:00:01Z' });
  beforeUpdate(kind, available, made, context(3), status);
  expect(available).toMatchObject({ status: { lastPhaseTransitionTime: '1970-01-01T00:00:03Z' } });
});

test("the table shows a volume's claim and class", () => {
  const claimRef = { namespace: 'default', name: 'data' };
  const spec = { ...volume, claimRef, storageClassName: 'normal', persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Block' };
  expect(cells('v1', 'PersistentVolume', { metadata: { name: 'pv' }, spec, status: { phase: 'Released' } }).join('|')).toBe(
    'pv|1Gi|RWO|Retain|Released|default/data|normal|<unset>||<unknown>|Block',
  );
});
