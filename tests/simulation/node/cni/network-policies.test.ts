/** NetworkPolicies as courses practise them: who reaches whom, typed at the workstation of one shared cluster. */
// @covers src/tools/provisioning/node-network-access.ts
// @covers src/tools/provisioning/object-migrations.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, hereDocument, type Student } from '../../student.ts';
import { step } from '../../step.ts';
import { undoAfterTest } from '../../undo.ts';

const SILENCE = 28;

describe('pods under network policies', () => {
  let student: Student;

  /** Exit code of curl from a pod: 0 reached, 28 timed out. */
  const reach = async (from: string, url: string): Promise<number | undefined> =>
    (await student.attempt(`kubectl exec ${from} -- curl -s -o /dev/null -m 2 ${url}`, 20_000))?.exitCode;
  const policy = async (name: string, spec: object): Promise<void> => {
    const object = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name }, spec };
    await student.sh(hereDocument('policy.json', JSON.stringify(object)));
    await student.sh('kubectl apply -f policy.json');
    await student.simulation.run(1_000);
  };

  beforeAll(async () => {
    student = await resumedCluster('network policies', { controlPlanes: 1, workers: 2 });
    await student.sh('kubectl run db --image=nginx -l app=db --expose --port=80 && kubectl create namespace far');
    for (const name of ['friend', 'stranger'])
      await student.sh(`kubectl run ${name} --image=nicolaka/netshoot -l app=${name} -- sleep 36000`);
    await student.sh('kubectl -n far run guest --image=nicolaka/netshoot -- sleep 36000');
    await student.sh(
      'kubectl wait --for=condition=Ready pod/db pod/friend pod/stranger && kubectl -n far wait --for=condition=Ready pod/guest',
    );
  });

  it('all reach each other without one', async () => {
    expect([await reach('friend', 'http://db'), await reach('guest -n far', 'http://db.default')]).toEqual([0, 0]);
  });

  it('are closed, opened to some, and opened to all again', async () => {
    await step('nobody reaches a pod that is closed, but for its node, and then those who are let in', async () => {
      await policy('closed', { podSelector: { matchLabels: { app: 'db' } } });
      expect([await reach('friend', 'http://db'), await reach('guest -n far', 'http://db.default')]).toEqual([SILENCE, SILENCE]);
      expect(
        await student.sh(
          'ssh $(kubectl get pod db -o jsonpath={.spec.nodeName}) curl -s $(kubectl get pod db -o jsonpath={.status.podIP})',
        ),
      ).toContain('nginx');
      const from = [{ podSelector: { matchLabels: { app: 'friend' } } }];
      await policy('friends', { podSelector: { matchLabels: { app: 'db' } }, ingress: [{ from, ports: [{ port: 80 }] }] });
      expect([await reach('friend', 'http://db'), await reach('stranger', 'http://db')]).toEqual([0, SILENCE]);
      const far = [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'far' } } }];
      await policy('neighbours', { podSelector: { matchLabels: { app: 'db' } }, ingress: [{ from: far }] });
      expect(await reach('guest -n far', 'http://db.default')).toBe(0);
    });

    await step('a pod that has only just begun is let in as well', async () => {
      const line = 'kubectl run quick --rm -i --restart=Never --image=busybox -l app=friend -- wget -qO- -T 5 http://db';
      expect(await student.sh(line)).toContain('Welcome to nginx!');
    });

    await step('a pod that may send nothing finds no names either, until it may ask for them', async () => {
      const podSelector = { matchLabels: { app: 'friend' } };
      await policy('silent', { podSelector, policyTypes: ['Egress'] });
      expect([await reach('friend', 'http://db'), await reach('stranger', 'http://friend')]).not.toContain(0);
      const to = [{ podSelector: { matchLabels: { app: 'db' } } }];
      const dns = {
        ports: [
          { port: 53, protocol: 'UDP' },
          { port: 53, protocol: 'TCP' },
        ],
      };
      await policy('silent', { podSelector, policyTypes: ['Egress'], egress: [{ to }, dns] });
      expect([await reach('friend', 'http://db'), await reach('friend', 'https://10.96.0.1')]).toEqual([0, SILENCE]);
    });

    await step('all is open again when the policies are gone', async () => {
      await student.sh('kubectl delete networkpolicies --all');
      await student.simulation.run(1_000);
      expect([await reach('stranger', 'http://db'), await reach('friend', 'http://db')]).toEqual([0, 0]);
    });
  });

  it('a cluster stored before policies were enforced lets the pod network read them at its next start', async () => {
    await undoAfterTest(student);
    const rules = [{ apiGroups: [''], resources: ['nodes'], verbs: ['get', 'list', 'watch'] }];
    await student.sh(`kubectl patch clusterrole node-network --type=merge -p '${JSON.stringify({ rules })}'`);
    await student.sh('ssh control-plane "echo done > /var/lib/kubeadm/init-finished && sync"');
    await student.powerOff('control-plane');
    await student.powerOn('control-plane');
    const mayRead = 'kubectl auth can-i watch networkpolicies --as=node-network';
    await student.eventually(
      'the right to read policies',
      60_000,
      async () => (await student.attempt(mayRead, 10_000))?.stdout === 'yes\n',
    );
    expect(await student.sh('ssh control-plane cat /var/lib/kubeadm/init-finished')).toContain('network policies');
  });
});
