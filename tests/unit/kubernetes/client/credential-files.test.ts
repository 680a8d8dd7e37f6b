import { expect, test } from 'vitest';
import { readCaBundle, readKeyPair, readPrivateKey } from '#client';
import { selfSignedPem } from '../../control-plane/apiserver/lab/process.ts';
import { clientCluster } from './client-bench.ts';

test("says why a file is unusable, in the real components' words", async () => {
  const { process } = await clientCluster('credential files');
  const { certificate, key } = selfSignedPem('one');
  const texts = { '/crt': certificate, '/key': key, '/other': selfSignedPem('other').key, '/empty': '', '/text': 'hello' };
  for (const [path, text] of Object.entries(texts)) process.files.write(path, text);

  expect(readKeyPair(process, 'serving-cert', '/crt', '/key').chain).toEqual(readCaBundle(process, 'request-header', '/crt'));
  expect(() => readKeyPair(process, 'serving-cert', '/crt', '/none')).toThrow('open /none: no such file or directory');
  expect(() => readKeyPair(process, 'serving-cert', '/crt', '/other')).toThrow('tls: private key does not match public key');
  expect(() => readKeyPair(process, 'serving-cert', '/text', '/key')).toThrow('tls: failed to find any PEM data in certificate input');
  expect(() => readKeyPair(process, 'serving-cert', '/crt', '/empty')).toThrow('content for serving cert "serving-cert::/crt::/empty"');
  expect(() => readCaBundle(process, 'request-header', '/empty')).toThrow('missing content for CA bundle "request-header::/empty"');
  expect(() => readCaBundle(process, 'request-header', '/text')).toThrow('"request-header::/text": data does not contain any valid');
  expect(() => readPrivateKey(process, '/text')).toThrow('error reading private key file /text: data does not contain a valid');
});
