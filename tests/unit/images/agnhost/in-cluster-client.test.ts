import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { listenHttp } from '#host';
import { parseFlags } from '#stdlib';
import { inClusterClient } from '../../../../src/images/agnhost/in-cluster-client.ts';
import { issue } from '../../node/cni/fixtures.ts';
import { oneMachine } from '../../os/host/machines.ts';

const SECRETS = '/var/run/secrets/kubernetes.io/serviceaccount';

const hashLine = (token: string): string => `authz_header=${createHash('sha256').update(`salt|Bearer ${token}`).digest('base64url')}`;

test("polls /healthz every 30 seconds with the current token, and logs the token's hash and any failure", async () => {
  const { simulation, machine, settle, start } = await oneMachine();
  const { process } = await start();
  const ca = issue(process, 'kubernetes');
  machine.files.makeDirectory(SECRETS, { recursive: true });
  machine.files.write(`${SECRETS}/ca.crt`, process.crypto.certificatesToPem(ca.chain));
  await settle(
    listenHttp(
      process.network,
      6443,
      { identity: issue(process, 'kube-apiserver', ca) },
      ({ path, headers }) => {
        const isAccepted = path === '/healthz' && new Map(headers).get('authorization') === 'Bearer valid';
        return Promise.resolve({ status: isAccepted ? 200 : 401, headers: [], body: '' });
      },
      (error) => expect.unreachable(String(error)),
    ),
  );
  let log = '';
  machine.spawn((client) => inClusterClient(client, parseFlags([], [])), {
    name: 'agnhost',
    env: { KUBERNETES_SERVICE_HOST: '10.0.0.1', KUBERNETES_SERVICE_PORT: '6443' },
    stderr: { write: (text) => Promise.resolve(void (log += String(text))), close: () => undefined },
  });
  for (const token of ['valid', 'expired']) {
    machine.files.write(`${SECRETS}/token`, token);
    await simulation.run(31_000);
  }
  expect(log.match(/(?<=\] ).*/g)).toEqual([
    'started',
    'calling /healthz',
    hashLine('valid'),
    'calling /healthz',
    hashLine('expired'),
    'status=failed',
    expect.stringMatching(/^error checking \/healthz: /),
  ]);
});
