import { expect, it } from 'vitest';
import { keyPairOf } from '#host';
import { defaultConfig } from '../../../../src/control-plane/apiserver/config.ts';
import { followServingCertificate, selfSignedFiles } from '../../../../src/control-plane/apiserver/serving-certificate.ts';
import { selfSignedPem, startProcess } from './lab/process.ts';

const [first, second] = [selfSignedPem('first'), selfSignedPem('second')];

it('keeps the last usable pair, and reports a problem once at the next handshake', async () => {
  const { simulation, process } = await startProcess([], { '/crt': first.certificate, '/key': first.key });
  const problems: string[] = [];
  const current = followServingCertificate(
    process,
    { certificate: '/crt', key: '/key' },
    keyPairOf(process.crypto, first.certificate, first.key),
    (problem) => problems.push(problem),
  );
  async function nameAfter(path: string, text: string): Promise<string | undefined> {
    process.files.write(path, text);
    await simulation.run(1);
    return current().chain[0]?.subject.commonName;
  }
  expect([
    await nameAfter('/crt', ''),
    await nameAfter('/crt', second.certificate),
    await nameAfter('/other', ''),
    await nameAfter('/key', second.key),
  ]).toEqual(['first', 'first', 'first', 'second']);
  expect(problems).toEqual([
    'key failed with : tls: failed to find any PEM data in certificate input',
    'key failed with : tls: private key does not match public key',
  ]);
});

it('creates a self-signed certificate for a year, unless one of its files exists', async () => {
  const { process } = await startProcess([], { '/apiserver.key': '' });
  const logs: string[] = [];
  const create = (directory: string) => selfSignedFiles(process, directory, defaultConfig, (line) => logs.push(line));
  const paths = create('/new/certs');
  create('/new/certs');
  create('');
  const [leaf, ca] = keyPairOf(process.crypto, process.files.readText(paths.certificate), process.files.readText(paths.key)).chain;
  const hoursFromNow = (ms = 0): number => Math.round((ms - process.clock.wallMs()) / 3_600_000);
  expect([hoursFromNow(leaf?.notBeforeMs), hoursFromNow(leaf?.notAfterMs), leaf?.ipAddresses[1], ca?.isCa]).toEqual([
    -1,
    8_759,
    '10.96.0.1',
    true,
  ]);
  expect(logs).toEqual(['Generated self-signed cert (/new/certs/apiserver.crt, /new/certs/apiserver.key)']);
});
