/** A learner confines a ServiceAccount to a priority level without seats, and tries it with curl. */
import { expect, it, onTestFinished } from 'vitest';
import { CURRENT } from '#releases';
import { createLab } from '../../../../src/lab/library/simulated.ts';

const SETUP = `kubectl apply -f - <<EOF
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: jail}
spec: {type: Limited, limited: {nominalConcurrencyShares: 0, limitResponse: {type: Reject}}}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: jail}
spec:
  priorityLevelConfiguration: {name: jail}
  rules:
  - subjects: [{kind: ServiceAccount, serviceAccount: {name: default, namespace: default}}]
    resourceRules: [{verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true}]
EOF
kubectl create clusterrolebinding viewer --clusterrole view --serviceaccount default:default
token=$(kubectl create token default)
server=$(kubectl config view -o jsonpath='{.clusters[0].cluster.server}')
list() { curl -sk -o /dev/null -w '%{http_code}\\n' -H "Authorization: Bearer $token" $server/api/v1/pods; }`;

it('rejects most parallel requests and no sequential one, also after a restore', async () => {
  const lab = await createLab({ controlPlanes: 1, workers: 0, seed: 7, kubernetesVersion: CURRENT });
  onTestFinished(() => lab.close());
  await lab.ready;
  const count = async (command: string, status: number): Promise<number> =>
    Number((await lab.run(`${command} | grep -c ${status}`)).stdout);
  const parallel = '(for i in $(seq 60); do list & done; wait)';
  expect((await lab.run(SETUP)).stderr).toBe('');
  const rejected = await count(parallel, 429);
  expect(rejected).toBeGreaterThan(47);
  expect(await count('for i in $(seq 20); do list; done', 200)).toBe(20);
  // A timeout of zero means none.
  const { stdout } = await lab.run('kubectl --request-timeout=0s get --raw /debug/api_priority_and_fairness/dump_priority_levels');
  expect(stdout.replace(/ +/g, ' ')).toContain(`jail, 0, true, false, 0, 0, ${80 - rejected}, ${rejected}, 0, 0`);

  await lab.snapshots.restore((await lab.snapshots.take()).id);
  expect(await count(parallel, 429)).toBeGreaterThan(47);
});
