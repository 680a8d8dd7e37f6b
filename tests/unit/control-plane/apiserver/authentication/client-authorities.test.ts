import { expect, it } from 'vitest';
import { createCrypto, seededRandom, type Process } from '#host';
import { createAuthority } from '#kubeadm';
import { followClientAuthorities } from '../../../../../src/control-plane/apiserver/authentication/client-authorities.ts';
import { make, labWithObjects, kindNamed } from '../lab/objects.ts';

const crypto = createCrypto(seededRandom('authorities'));
const [first, second] = ['first', 'second'].map((name) => createAuthority(crypto, 1e12, name).certificate);
const [firstPem, secondPem] = [first!, second!].map((certificate) => crypto.certificatesToPem([certificate]));

async function followFile() {
  const lab = await labWithObjects([make('Namespace', 'kube-system')], { config: { clientCas: [first!], clientCaPem: firstPem! } });
  const watchers = new Map<string, () => void>();
  let text = firstPem!;
  const files = {
    readText: () => text,
    readBytes: () => new TextEncoder().encode(text),
    watch: (path: string, onChange: () => void) => watchers.set(path, onChange),
  };
  const trusted = followClientAuthorities({ files, crypto, clock: lab.clock } as unknown as Process, lab.core, {
    clientCas: '/ca.crt',
    requestHeaderCas: undefined,
  });
  return {
    lab,
    watched: [...watchers.keys()],
    trusted: () => trusted().map(({ subject }) => subject.commonName),
    published: () => lab.read(make('ConfigMap', { name: 'extension-apiserver-authentication', namespace: 'kube-system' })),
    write: (content: string): Promise<void> => {
      text = content;
      watchers.get('/ca.crt')!();
      return lab.clock.advance(100);
    },
  };
}

it('trusts and publishes a changed bundle', async () => {
  const { watched, trusted, published, write } = await followFile();
  await write(firstPem!);
  expect([watched, trusted(), await published()]).toEqual([['/ca.crt'], ['first'], undefined]);
  await write(secondPem!);
  expect([trusted(), await published()]).toMatchObject([['second'], { data: { 'client-ca-file': secondPem } }]);
});

it('keeps the old bundle if the file has no certificate', async () => {
  const { lab, trusted, write } = await followFile();
  await write('');
  expect([trusted(), lab.logs]).toEqual([
    ['first'],
    ['error client-ca-bundle::/ca.crt failed with : data does not contain any valid RSA or ECDSA certificates'],
  ]);
});

it('publishes again 10 s after a failure', async () => {
  const { lab, published, write } = await followFile();
  await lab.core.caches.of(kindNamed('ConfigMap')).start();
  const txn = lab.etcd.txn.bind(lab.etcd);
  lab.etcd.txn = () => Promise.reject(new Error('disk full'));
  await write(secondPem!);
  expect(lab.logs).toEqual([expect.stringMatching(/^error kube-system\/extension-apiserver-authentication failed with : /)]);
  lab.etcd.txn = txn;
  await lab.clock.advance(10_000);
  expect(await published()).toMatchObject({ data: { 'client-ca-file': secondPem } });
});
