/** The checks of a machine's files that keep a kubelet from starting. */
import { expect, it } from 'vitest';
import { createCrypto, seededRandom, toPem } from '#host';
import { startProblem } from '../../../../src/node/kubelet/start-problems.ts';
import { filesWith } from '../containerd/files-with.ts';
import { createPodBench } from './pod-bench.ts';

const crypto = createCrypto(seededRandom('start-problems'));
const key = crypto.generateKey();
const certificate = crypto.issueCertificate(
  { subject: { commonName: 'node', organizations: [] }, notBeforeMs: 0, notAfterMs: 1_000 },
  key.publicKey,
  key,
);
const FILES = {
  '/pki/crt': crypto.certificatesToPem([certificate]),
  '/pki/key': crypto.keyToPem(key),
  '/pki/damaged': toPem('CERTIFICATE', Uint8Array.of(1, 2, 3)),
  '/etc/text': 'hello',
  '/proc/swaps': 'Filename Type Size Used Priority\n',
};
const serving = (certificatePath: string, keyPath: string) => ({ hasGivenCertificate: true, certificatePath, keyPath });

function problemOf(settings: object, isExpired?: boolean, more: Record<string, string> = {}): string | undefined {
  return startProblem(createPodBench({ settings }).context.settings, filesWith({ ...FILES, ...more }), crypto, isExpired);
}

it.each<object>([
  {},
  { clientCaPath: '/pki/crt', ...serving('/pki/crt', '/pki/key') },
  { kubeconfigPath: '/etc/text' },
  { kubeconfigPath: '/gone', bootstrapKubeconfigPath: '/etc/text' },
  { runtimeEndpoint: '/var/run/containerd/containerd.sock' },
])('starts with %j', (settings) => {
  expect(problemOf(settings)).toBeUndefined();
});

it.each<[object, string]>([
  [{ clientCaPath: '/gone' }, 'client CA file /gone: open /gone: no such file or directory'],
  [{ clientCaPath: '/etc/text' }, 'data does not contain any valid RSA or ECDSA certificates'],
  [{ clientCaPath: '/pki/damaged' }, 'client CA file /pki/damaged: error parsing certificates: '],
  [{ kubeconfigPath: '/gone' }, 'invalid kubeconfig: stat /gone: no such file or directory'],
  [{ kubeconfigPath: '/gone', bootstrapKubeconfigPath: '/b' }, 'unable to load bootstrap kubeconfig: stat /b: no such file or directory'],
  [{ authorizationMode: 'RBAC' }, 'unknown authorization mode RBAC'],
  [serving('/pki/crt', '/gone'), 'certificate manager: open /gone: no such file or directory'],
  [serving('/etc/text', '/pki/key'), 'tls: failed to find any PEM data in certificate input'],
  [serving('/pki/crt', '/etc/text'), 'failed to initialize file based certificate manager: '],
  [{ runtimeEndpoint: 'unix:///run/crio.sock' }, 'dial unix /run/crio.sock: connect: no such file or directory'],
])('refuses to start with %j', (settings, message) => {
  expect(problemOf(settings)).toContain(message);
});

it('needs the bootstrap kubeconfig once its certificate has expired', () => {
  expect(problemOf({ kubeconfigPath: '/etc/text', bootstrapKubeconfigPath: '/b' }, true)).toContain('unable to load bootstrap kubeconfig');
});

it.each([
  [true, expect.stringContaining('running with swap on is not supported')],
  [false, undefined],
])('with swap on, follows failSwapOn: %s', (failsWithSwap, problem) => {
  expect(problemOf({ failsWithSwap }, false, { '/proc/swaps': `${FILES['/proc/swaps']}/swapfile file 1020 0 -2\n` })).toEqual(problem);
});
