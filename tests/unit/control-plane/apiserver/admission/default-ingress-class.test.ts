import { expect, it } from 'vitest';
import { defaultIngressClass } from '../../../../../src/control-plane/apiserver/admission/default-ingress-class.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const ingressClass = (name: string, year = 2020, isDefault = 'true', more = {}) =>
  make('IngressClass', {
    name,
    creationTimestamp: `${year}-01-01T00:00:00Z`,
    annotations: { 'ingressclass.kubernetes.io/is-default-class': isDefault, ...more },
  });
const object = make('Ingress', 'web', { spec: {} });

it.each([
  ['the default class', [ingressClass('a', 2020, 'false'), ingressClass('b')], 'b'],
  ['the newest of several defaults', [ingressClass('a'), ingressClass('b', 2022), ingressClass('c', 2021)], 'b'],
  ['the first by name of equally old defaults', [ingressClass('b'), ingressClass('a')], 'a'],
  ['no class without a default', [ingressClass('a', 2020, 'false')], undefined],
])('gives a new Ingress %s', async (_, classes, ingressClassName) => {
  const outcome = await runPlugin(defaultIngressClass, { object }, classes, { uncached: ['IngressClass'] });
  expect([outcome.object, outcome.warnings]).toEqual([{ ...object, spec: { ingressClassName } }, []]);
});

it.each([
  ['an Ingress with a class', { object: make('Ingress', 'web', { spec: { ingressClassName: 'own' } }) }],
  [
    'an Ingress with the class annotation',
    { object: make('Ingress', { name: 'web', annotations: { 'kubernetes.io/ingress.class': 'own' } }) },
  ],
  ['an update', { object, old: object }],
  ['another resource', { object: pod() }],
])("doesn't change %s", async (_, write) => {
  expect((await runPlugin(defaultIngressClass, write, [ingressClass('a')])).object).toEqual(write.object);
});
