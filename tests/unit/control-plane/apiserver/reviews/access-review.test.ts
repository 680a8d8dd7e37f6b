import { expect, it } from 'vitest';
import type { StatusError } from '#apimachinery';
import { releaseNamed, CURRENT } from '#releases';
import { checkAccessReview } from '../../../../../src/control-plane/apiserver/reviews/access-review.ts';

function errorsOf(prefix: string, spec: object, metadata = {}): string[] {
  try {
    checkAccessReview(releaseNamed(CURRENT), `${prefix}SubjectAccessReview`, metadata, spec);
    return [];
  } catch (error) {
    return (error as StatusError).status.details!.causes!.map(({ field, message }) => `${field}: ${message?.split(': ').at(-1)}`);
  }
}
const valid = { user: 'jane', resourceAttributes: {} };

it.each([
  ['', valid, {}, []],
  ['', { groups: ['a'], nonResourceAttributes: {} }, {}, []],
  ['', { resourceAttributes: {} }, {}, ['spec.user: at least one of user or group must be specified']],
  [
    '',
    { ...valid, nonResourceAttributes: {} },
    {},
    ['spec.nonResourceAttributes: cannot be specified in combination with resourceAttributes'],
  ],
  ['', valid, { name: 'a' }, ['metadata: must be empty']],
  ['Self', {}, {}, ['spec.resourceAttributes: exactly one of nonResourceAttributes or resourceAttributes must be specified']],
  ['Local', { user: 'jane', resourceAttributes: { namespace: 'a' } }, { namespace: 'a' }, []],
  [
    'Local',
    valid,
    { namespace: 'a', name: 'a' },
    ['metadata: must be empty except for namespace', 'spec.resourceAttributes.namespace: must match metadata.namespace'],
  ],
  [
    'Local',
    { user: 'jane', nonResourceAttributes: {} },
    { namespace: 'a' },
    ['spec.nonResourceAttributes: disallowed on this kind of request'],
  ],
])('validates a %sSubjectAccessReview with %j and the metadata %j', (prefix, spec, metadata, errors) => {
  expect(errorsOf(prefix, spec, metadata)).toEqual(errors);
});

it.each([
  ['labelSelector', { rawSelector: 'a=b' }, []],
  ['labelSelector', {}, ['requirements']],
  ['labelSelector', { rawSelector: 'a=b', requirements: [{ key: 'a', operator: 'Newer' }] }, ['rawSelector']],
  ['labelSelector', { requirements: [{ key: 'a b', operator: 'Exists' }] }, ['requirements[0].key']],
  ['fieldSelector', { requirements: [{ key: 'a b', operator: 'In' }] }, ['requirements[0].values']],
])('validates the %s %j', (name, selector, fields) => {
  expect(errorsOf('Self', { resourceAttributes: { [name]: selector } }).map((text) => text.split(':')[0])).toEqual(
    fields.map((field) => `spec.resourceAttributes.${name}.${field}`),
  );
});
