import { expect, it } from 'vitest';
import { defaultStorageClass } from '../../../../../src/control-plane/apiserver/admission/default-storage-class.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const storageClass = (name: string, year = 2020, isDefault = 'true') =>
  make('StorageClass', {
    name,
    creationTimestamp: `${year}-01-01T00:00:00Z`,
    annotations: { 'storageclass.kubernetes.io/is-default-class': isDefault },
  });
const claim = (spec?: object, annotations = {}) => make('PersistentVolumeClaim', { name: 'data', annotations }, { spec });

it.each([
  [
    'the newest default class',
    [storageClass('a'), storageClass('b', 2022), storageClass('c', 2021), storageClass('d', 2023, 'false')],
    'b',
  ],
  ['the first by name of equally old defaults', [storageClass('b'), storageClass('a')], 'a'],
  ['no class without a default', [], undefined],
])('gives a new claim %s', async (_, classes, storageClassName) => {
  expect((await runPlugin(defaultStorageClass, { object: claim({}) }, classes)).object).toEqual(claim({ storageClassName }));
});

it.each([
  ['a claim that asks for no class', { object: claim({ storageClassName: '' }) }],
  ['a claim with the class annotation', { object: claim({}, { 'volume.beta.kubernetes.io/storage-class': 'own' }) }],
  ['a claim without a spec', { object: claim() }],
  ['an update', { object: claim({}), old: claim({}) }],
  ['another resource', { object: pod() }],
])("doesn't change %s", async (_, write) => {
  expect((await runPlugin(defaultStorageClass, write, [storageClass('a')])).object).toEqual(write.object);
});
