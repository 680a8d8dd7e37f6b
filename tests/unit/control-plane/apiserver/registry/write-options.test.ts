import { expect, it } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import type { Exchange } from '../../../../../src/control-plane/apiserver/core.ts';
import { readWriteOptions } from '../../../../../src/control-plane/apiserver/registry/write-options.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';

function read(query: string, agent = 'kubectl/v1.35.0') {
  const exchange: Partial<Exchange> = {
    info: requestInfoOf('POST', `/?${query}`),
    headers: [['user-agent', agent]],
    release: releaseNamed(CURRENT),
  };
  return readWriteOptions(exchange as Exchange, 'CreateOptions');
}

it('has defaults, which the query overrides', () => {
  const manager = 'm'.repeat(128);
  expect(read('')).toEqual({ dryRun: false, fieldValidation: 'Warn', manager: 'kubectl' });
  expect(read('', '').manager).toBe('unknown');
  expect(read(`dryRun=All&fieldValidation=Strict&fieldManager=${manager}`)).toEqual({ dryRun: true, fieldValidation: 'Strict', manager });
});

it.each([
  ['dryRun=true', 'dryRun: Unsupported value'],
  ['fieldValidation=strict', 'fieldValidation: Unsupported value: "strict"'],
  ['fieldManager=a%0Ab', 'fieldManager: Invalid value'],
  [`fieldManager=${'m'.repeat(129)}`, 'fieldManager: Too long'],
])('refuses %s', (query, message) => expect(() => read(query)).toThrow(`CreateOptions.meta.k8s.io "" is invalid: ${message}`));
