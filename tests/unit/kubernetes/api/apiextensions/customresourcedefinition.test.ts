/** The expected errors are those of kube-apiserver 1.33. */
// @covers src/kubernetes/apimachinery/cel/cost.ts
// @covers src/kubernetes/apimachinery/cel/types.ts
import { describe, expect, it } from 'vitest';
import { beforeUpdate, kindOf, type StrategyContext } from '#api';
import { formatFieldError, path, type KubeObject } from '#apimachinery';
import { CURRENT, releaseNamed } from '#releases';
import { createRegexps } from '#stdlib/regexp';
import { validateSchema } from '../../../../../src/kubernetes/api/apiextensions/schema-rules.ts';
import { pruneBySchema } from '../../../../../src/kubernetes/api/apiextensions/structural-values.ts';
import { defaulted } from '../errors-of.ts';

const only = (part: string): unknown[] => [expect.stringContaining(part)];

describe("a definition's schema", () => {
  const errorsIn = (field: object): string[] =>
    validateSchema({ type: 'object', properties: { a: field } }, path('s'), createRegexps()).map(formatFieldError);
  const anyOf = [{ type: 'integer' }, { type: 'string' }];
  const withRule = (rule: string): object => ({
    type: 'object',
    properties: { namespace: { type: 'string' } },
    'x-kubernetes-validations': [{ rule }],
  });

  it.each([
    { 'x-kubernetes-int-or-string': true, anyOf },
    { 'x-kubernetes-int-or-string': true, allOf: [{ anyOf }, { pattern: '^(?i)a' }] },
    withRule('!isIP(self.__namespace__)'),
  ])('accepts %j', (field) => expect(errorsIn(field)).toEqual([]));

  it.each([
    [{ type: 'string', anyOf: [{ type: 'string' }] }, 'anyOf[0].type: Forbidden: must be empty to be structural'],
    [{ type: 'object', definitions: { a: {} } }, 'definitions is not supported'],
    [{ type: 'string', 'x-kubernetes-list-type': 'atomic' }, 'must be array if x-kubernetes-list-type is specified'],
    [{ type: 'array', items: 'web' }, 'items: Required value: must be specified'],
    [withRule('self.replicas < 9'), "1:5: undefined field 'replicas'"],
    [withRule('1 + 1'), 'cel expression must evaluate to a bool'],
  ])('refuses %j', (field, error) => expect(errorsIn(field)).toEqual(only(error)));

  it('can still be changed if an earlier version stored a rule that costs too much', () => {
    const costly = { type: 'array', items: { type: 'string' }, 'x-kubernetes-validations': [{ rule: "self.all(x, x.contains('a'))" }] };
    const kind = kindOf('apiextensions.k8s.io/v1', 'CustomResourceDefinition')!;
    const definition = (more: object): KubeObject => {
      const schema = { openAPIV3Schema: { type: 'object', properties: { a: costly, ...more } } };
      const versions = [{ name: 'v1', served: true, storage: true, schema }];
      const spec = { group: 'example.com', scope: 'Cluster', names: { kind: 'Sock', plural: 'socks' }, versions };
      return defaulted('apiextensions.k8s.io/v1', kind.kind, { spec });
    };
    const context = { release: releaseNamed(CURRENT), regexps: createRegexps() } as StrategyContext;
    const errorsWith = (b: object): string[] => beforeUpdate(kind, definition({ b }), definition({}), context).map(formatFieldError);
    expect(errorsWith({ type: 'string' })).toEqual([]);
    expect(errorsWith(costly)).toEqual(only('properties[b].x-kubernetes-validations[0].rule: Forbidden'));
  });

  it('prunes a null without a warning, unless the field is nullable', () => {
    const properties = { a: { type: 'string' }, b: { type: 'string', nullable: true } };
    expect(pruneBySchema({ a: null, b: null }, { properties })).toEqual({ value: { b: null }, unknownFields: [] });
  });
});
