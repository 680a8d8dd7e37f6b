/** Machines lose power while three control plane nodes are upgraded and a client writes. `SEED=2` chooses other moments. */
import { expect, test } from 'vitest';
import { randomFrom } from '../../../../../src/lessons/engine/exam/draw.ts';
import { isSampled } from '../../../../sample.ts';
import { resumedCluster } from '../../../student.ts';
import { IMAGES_OF_1_34, IMAGES_OF_1_35, install, newest, on, SYSTEM_IMAGES, UPGRADE_LIMIT_MS, upgradeNode } from './upgrade-steps.ts';

const NODES = ['control-plane-1', 'control-plane-2', 'control-plane-3'];
/** How long the upgrade is sure to go on after the test has seen a component's backup. */
const REMAINING_MS: Record<string, number> = { etcd: 2_000, 'kube-apiserver': 900, 'kube-controller-manager': 400 };
const COMPONENTS = Object.keys(REMAINING_MS);
const seed = Number(process.env['SEED'] ?? 1);
/** The first upgrade is the one that changes etcd's minor version. */
const MINORS = isSampled ? (['1.34'] as const) : (['1.34', '1.35'] as const);
const WRITER =
  'n=0; until test -e stop; do n=$((n+1)); kubectl create configmap w$n --request-timeout=3s -o name 2>/dev/null; sleep 1; done';

test(`no acknowledged write is lost up to ${MINORS.at(-1)}, seed ${seed}`, async () => {
  const student = await resumedCluster(`upgrade ${seed}`, { kubernetesVersion: '1.33', controlPlanes: 3, workers: 0 });
  const { lab, sh, settle, simulation } = student;
  const random = randomFrom(seed);
  const writing = lab.run(WRITER, { session: 'writer' });
  for (const minor of MINORS)
    for (const [at, node] of NODES.entries()) {
      await sh(on(node, `${install(minor, 'kubeadm')} && rm -rf /etc/kubernetes/tmp`));
      const aborter = new AbortController();
      const line = on(node, `kubeadm upgrade ${at === 0 ? `apply -y ${newest(minor)}` : 'node'}`);
      const interrupted = lab.run(line, { session: 'upgrade', signal: aborter.signal });
      // The cut follows the replacement of a manifest. On the last node, it hits all members while etcd changes its cluster version.
      const isLast = at === NODES.length - 1;
      const component = isLast ? 'etcd' : COMPONENTS[Math.floor(random() * COMPONENTS.length)]!;
      await sh(on(node, `until ls /etc/kubernetes/tmp/*/${component}.yaml 2>/dev/null; do sleep 0.5; done`), UPGRADE_LIMIT_MS);
      await simulation.run(Math.floor(random() * REMAINING_MS[component]!));
      const victims = NODES.filter((each) => each === node || isLast || random() < 0.3);
      await student.powerOff(...victims);
      aborter.abort();
      expect((await settle(interrupted)).exitCode, `${minor}, ${component} on ${node}`).not.toBe(0);
      await student.powerOn(...victims);
      await simulation.run(20_000);
      await sh(on(node, upgradeNode(minor, at === 0)), UPGRADE_LIMIT_MS);
    }
  await sh('touch stop; sleep 40');
  const acknowledged = (await settle(writing)).stdout.match(/w\d+/g) ?? [];
  expect(acknowledged.length).toBeGreaterThan(50 * MINORS.length);
  for (const last of [11, 12, 13]) {
    const keys = await sh(
      `. ./etcdctl.env; ETCDCTL_ENDPOINTS=https://10.0.0.${last}:2379 etcdctl get --consistency=s --prefix --keys-only /registry/configmaps/default/`,
    );
    expect(acknowledged.filter((name) => !keys.includes(`/${name}\n`))).toEqual([]);
  }
  expect(await sh(SYSTEM_IMAGES)).toBe(isSampled ? IMAGES_OF_1_34 : IMAGES_OF_1_35);
  lab.close();
});

test("kubeadm refuses a node that is down, but to etcd's check a quorum is enough", async () => {
  const student = await resumedCluster('upgrade without a member', { kubernetesVersion: '1.33', controlPlanes: 3, workers: 0 });
  const first = (line: string): Promise<string> => student.sh(on(NODES[0]!, line), UPGRADE_LIMIT_MS);
  await student.powerOff(NODES[2]!);
  await first(`${install('1.34', 'kubeadm')}; sleep 80`);
  const apply = 'kubeadm upgrade apply -y v1.34.3';
  await expect(first(apply)).rejects.toThrow('NotReady control-planes in the cluster: [control-plane-3]');
  expect(await first('cat /etc/kubernetes/manifests/etcd.yaml')).toContain('etcd:3.5.21-0');
  expect(await first(`${apply} --ignore-preflight-errors=ControlPlaneNodesReady --v=1 2>&1`)).toMatch(
    /cluster has quorum: true; .*member https:\/\/10.0.0.13:2379 is not available[^]*SUCCESS/,
  );
  student.lab.close();
});
