/** The noisy client's flags. */
import { declareFlags, parseFlags } from '#stdlib';
import { expect, test } from 'vitest';
import { FLAGS, readSettings, type Settings } from '../../../../src/addons/noisy-client/settings.ts';

const read = (line: string): Settings => readSettings(parseFlags(line.split(' '), declareFlags(FLAGS)), 'own');

test.each([
  ['--qps=0.5', '/api/v1/configmaps'],
  ['--resource=deployments --namespace=shop', '/apis/apps/v1/namespaces/shop/deployments'],
  ['--verb=update', '/api/v1/namespaces/own/configmaps'],
])('%s sends its requests to %s', (line, path) => expect(read(line).path).toBe(path));

test.each([
  ['pods', 'unexpected argument'],
  ['--verb=delete', 'list or update'],
  ['--resource=constructor', 'unknown --resource'],
  ['--verb=update --resource=pods', 'only with --resource=configmaps'],
  ['--verb=update --objects=0', '--objects must be between 1'],
  ['--resource=nodes --namespace=shop', 'nodes have no namespace'],
  ['--namespace=', 'must not be empty'],
  ['--qps=0', '--qps must be between'],
  ['--concurrency=2001', '--concurrency must be between'],
  ['--size=5', '--size needs --objects'],
  ['--objects=17 --size=1000000', '--objects times --size'],
  ['--verb=update --qps=100 --size=20000', '--qps times --size'],
  ['--timeout=0s', 'must be positive'],
])('%s is refused', (line, message) => expect(() => read(line)).toThrow(message));
