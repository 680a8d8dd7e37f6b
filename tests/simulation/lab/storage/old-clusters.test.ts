/** A saved cluster opens whole however much later that is. */
import { X509Certificate } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { management } from '#contracts';
import { labFile } from '#lab/file';
import { simulatedLab } from '#lab/simulated';
import { DAY_MS, savedCluster, TEN_YEARS_MS } from '../../../fixtures/old-clusters/index.ts';
import { movedOn, openLater } from '../../open-later.ts';
import { atTheKeyboard, bootedCluster } from '../../student.ts';

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
const PEM_BLOCK = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
/** Base64 of a text that begins with `-----BEGIN CERTIFICATE`. */
const ENCODED_PEM = /LS0tLS1CRUdJTiBDRVJUSUZJQ0FU[A-Za-z0-9+/=]+/g;

/** Read by Node, not by the code under test. */
function certificatesIn(text: string): X509Certificate[] {
  const decoded = text.replace(ENCODED_PEM, atob).replaceAll('\\n', '\n');
  return (decoded.match(PEM_BLOCK) ?? []).map((pem) => new X509Certificate(pem));
}

/** Every certificate on any disk but those of ssh, which ignores their dates, by machine, path and position. */
async function certificatesOnDisks(file: Blob): Promise<Map<string, X509Certificate>> {
  const [{ plan }, ...disks] = (await labFile.read(file)) as [{ plan: { name: string }[] }, ...management.DiskImage[]];
  const files = disks.flatMap(({ records }, at) =>
    records.filter(({ set, key }) => set === 'files' && !key.includes('ssh/')).map(({ key, value }) => [`${plan[at]!.name}:${key}`, value]),
  );
  return new Map(files.flatMap(([place, text]) => certificatesIn(text!).map((certificate, at) => [`${place}#${at}`, certificate])));
}

const identityOf = (certificate: X509Certificate): unknown[] => [
  certificate.subject,
  certificate.issuer,
  certificate.subjectAltName,
  certificate.keyUsage,
  certificate.ca,
  certificate.publicKey.export({ type: 'spki', format: 'pem' }),
];

it('a cluster that 0.4.0 saved opens, and can build images', async () => {
  const student = atTheKeyboard(await simulatedLab('format 3', { controlPlanes: 1, workers: 0 }));
  const { lab, settle, sh } = student;
  await settle(lab.ready);
  await openLater(student, new Blob([new Uint8Array(savedCluster('0.4.0'))]), DAY_MS);
  await sh(`printf 'FROM alpine\\nCOPY note /\\nCMD sleep 999' | docker build --push -t ada/note -f - .`);
  await sh('kubectl run note --image=ada/note && kubectl wait --for=condition=Ready pods --all');
  expect(await sh('kubectl exec note -- cat /note; kubectl exec curl -- echo runs')).toBe('kept\nruns\n');
  lab.close();
});

describe('a cluster that 0.1.0 saved', () => {
  it.each([
    ['400 days', 400 * DAY_MS],
    ['25 years', 2.5 * TEN_YEARS_MS],
  ])('is whole after %s', async (_, laterMs) => {
    const student = atTheKeyboard(await simulatedLab('old', { controlPlanes: 1, workers: 0 }));
    const { lab, settle, sh } = student;
    const errors: string[] = [];
    const file = new Blob([new Uint8Array(savedCluster())]);
    await settle(lab.ready);
    lab.on('error', ({ message }) => errors.push(message));
    await openLater(student, file, laterMs);
    expect(await sh('cat note.txt')).toBe('homework\n');
    await sh('cp note.txt /usr/local/bin/ && ssh worker-1 test -d /usr/local/bin');
    expect(await sh('ssh worker-1 "/usr/bin/yq -n .a=1; ls /usr/bin/man"')).toBe('a: 1\n/usr/bin/man\n');
    expect(await sh('kubectl exec client -- wget -qO- web')).toContain('Welcome to nginx');
    const ask = `curl -sS --cacert ${ACCOUNT}/ca.crt -H "Authorization: Bearer $(cat ${ACCOUNT}/token)" https://kubernetes/api`;
    expect(await sh(`kubectl exec deployment/web -- sh -c '${ask}'`)).toContain('APIVersions');
    expect(await sh('kubectl create ingress web --class=nginx --rule=web.example/*=web:80')).toContain('created');
    expect(await sh('. ./etcdctl.env && etcdctl endpoint health 2>&1')).toContain('is healthy');
    await student.powerOn('worker-2');
    await settle(lab.machines.add({ role: 'worker' }));
    await sh('kubectl wait --for=condition=Ready nodes --all && sleep 65', 120_000);
    expect(await sh('kubectl top nodes --no-headers | grep -vc unknown')).toBe('4\n');
    expect(await sh('kubectl get jobs')).toMatch(/tick-\d+ +Complete +1\/1 +\S+ +\d+s/);

    const isCurrent = ({ validFrom, validTo }: X509Certificate): boolean =>
      Date.parse(validFrom) < lab.time.now && Date.parse(validTo) > lab.time.now + 300 * DAY_MS;
    const [before, after] = [await certificatesOnDisks(file), await certificatesOnDisks(await lab.save())];
    expect(before.size).toBeGreaterThan(35);
    expect([...after].filter(([, certificate]) => !isCurrent(certificate)).map(([place]) => place)).toEqual([]);
    for (const [place, certificate] of before) expect(identityOf(after.get(place)!), place).toEqual(identityOf(certificate));
    const inObjects = certificatesIn(await sh('kubectl get configmaps,secrets -A -o json'));
    expect(inObjects.length).toBe(8);
    expect(inObjects.filter((certificate) => !isCurrent(certificate)).map(({ subject }) => subject)).toEqual([]);
    const copies = [...after.values(), ...inObjects].filter(({ subject }) => subject === 'CN=kubernetes');
    expect(new Set(copies.map(({ fingerprint }) => fingerprint)).size).toBe(1);
    expect(errors).toEqual([]);
  });
});

it('a cluster that was set up again with kubeadm gets its own CA and its users renewed, and the learner keeps what they made or broke', async () => {
  const student = await bootedCluster('own-ca', { controlPlanes: 1, workers: 1 });
  const { lab, sh } = student;
  await sh('ssh worker-1 kubeadm reset -f && ssh control-plane kubeadm reset -f');
  await sh('ssh control-plane kubeadm init --control-plane-endpoint 10.0.0.10 --pod-network-cidr 10.244.0.0/16', 300_000);
  await sh('ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config');
  await sh('ssh worker-1 "$(ssh control-plane kubeadm token create --print-join-command)"', 120_000);
  await sh('ssh control-plane kubeadm kubeconfig user --client-name jane > jane.conf');
  await sh(`for part in certificate key; do awk "/client-$part-data/ {print \\$2}" jane.conf | base64 -d > jane.$part; done`);
  for (const [user, isEmbedded] of [
    ['jane', true],
    ['jane-by-file', false],
  ])
    await sh(
      `kubectl config set-credentials ${user} --client-certificate jane.certificate --client-key jane.key --embed-certs=${isEmbedded}`,
    );
  await sh('kubectl config set-context jane --cluster kubernetes --user jane && kubectl config use-context jane');
  const reissue = 'openssl req -new -key front-proxy-client.key -subj /CN=front-proxy-client | openssl x509 -req -days 0';
  await sh(
    `ssh control-plane 'cd /etc/kubernetes/pki; ${reissue} -CA front-proxy-ca.crt -CAkey front-proxy-ca.key -out front-proxy-client.crt'`,
  );
  await sh(`ssh control-plane 'sed -i 3d /etc/kubernetes/pki/etcd/healthcheck-client.crt'`);
  const own = `cat jane.conf; ssh control-plane 'cd /etc/kubernetes/pki; cat front-proxy-client.crt etcd/healthcheck-client.crt'`;
  const before = await sh(own);
  await lab.time.setRate(0);
  await lab.load(await movedOn(await lab.save(), TEN_YEARS_MS));
  await student.simulation.run(60_000);
  const renewed = await sh('kubectl --user kubernetes-admin get lease -n kube-node-lease worker-1 -o jsonpath={.spec.renewTime}');
  expect(lab.time.now - Date.parse(renewed)).toBeLessThan(20_000);
  expect(await sh(own)).toBe(before);
  for (const user of ['jane', 'jane-by-file']) expect(await sh(`kubectl --user ${user} auth whoami`)).toMatch(/Username +jane\n/);
  expect((await lab.fetch('/api/v1/nodes')).status).toBe(200);
});
