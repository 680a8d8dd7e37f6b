/** Where pods go in a cluster that is full or does not suit them, and who has to leave for whom. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type ApiObject, type Student } from '../../student.ts';
import { apply, conditionOf, pod, podsOf, workload } from '../../workload.ts';
import { step } from '../../step.ts';

const cpu = (amount: string): object => ({ resources: { requests: { cpu: amount } } });
const port = (hostIP: string, protocol = 'TCP'): object => ({
  ports: [{ containerPort: 80, hostPort: 8080, protocol, ...(hostIP && { hostIP }) }],
});
const priorityClass = (name: string, value: number): object => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name },
  value,
});

describe('scheduling', () => {
  let student: Student;
  const read = (name: string, namespace = 'default'): Promise<ApiObject | undefined> =>
    student.read(`/api/v1/namespaces/${namespace}/pods/${name}`);
  const runs = (name: string, namespace?: string): Promise<number> =>
    student.eventually(`${name} runs`, 60_000, async () => (await read(name, namespace))?.status.phase === 'Running');
  const isUnschedulable = (name: string): Promise<number> =>
    student.eventually(`${name} fits nowhere`, 20_000, async () => conditionOf(await read(name), 'PodScheduled') === 'False Unschedulable');

  beforeAll(async () => {
    student = await resumedCluster('scheduling', { controlPlanes: 1, workers: 1 });
    await apply(student, ...[1, 2, 3, 4].map((value) => priorityClass(`p${value}`, value)));
  });

  it('keeps to what a node has, to its labels, and to ports that are free on it', async () => {
    await student.sh('kubectl label node worker-1 color=blue');
    await apply(
      student,
      pod('huge', cpu('500')),
      pod('blue', {}, { nodeSelector: { color: 'blue' } }),
      pod('red', {}, { nodeSelector: { color: 'red' } }),
      pod('every', port('')),
    );
    await Promise.all([isUnschedulable('huge'), runs('blue'), isUnschedulable('red'), runs('every')]);
    await apply(student, pod('one', port('127.0.0.1')), pod('udp', port('127.0.0.1', 'UDP')));
    await Promise.all([isUnschedulable('one'), runs('udp')]);
    await student.sh('kubectl delete pod --all');
  });

  it('preempts a pod, and then its successor', async () => {
    await step('lets a pod go for one of higher priority, tells it why, and waits until it is gone', async () => {
      await apply(student, pod('low', cpu('3'), { priorityClassName: 'p1' }, { finalizers: ['example.com/wait'] }));
      await runs('low');
      await apply(student, pod('high', cpu('3'), { priorityClassName: 'p2' }));
      await student.eventually('the low one has to go', 20_000, async () => Boolean((await read('low'))!.metadata.deletionTimestamp));
      expect(conditionOf(await read('low'), 'DisruptionTarget')).toBe('True PreemptionByScheduler');
      await student.sh(`kubectl patch pod low --type=merge -p '{"metadata":{"finalizers":null}}'`);
      await runs('high');
      expect(await read('low')).toBeUndefined();
    });

    await step('lets pods go for one that the cluster cannot do without', async () => {
      const critical = pod('critical', cpu('3'), { priorityClassName: 'system-cluster-critical' }, { namespace: 'kube-system' });
      await apply(student, critical);
      await runs('critical', 'kube-system');
      expect(await read('high')).toBeUndefined();
      await student.sh('kubectl delete pod critical -n kube-system');
    });
  });

  it('takes the least important pods of ReplicaSets first', async () => {
    const set = (priority: number, replicas: number, amount: string): object =>
      workload('ReplicaSet', `p${priority}`, { replicas }, cpu(amount), { priorityClassName: `p${priority}` });
    const running = async (): Promise<number[]> =>
      Promise.all(
        [1, 2, 3, 4].map(async (value) => (await podsOf(student, `p${value}`)).filter(({ status }) => status.phase === 'Running').length),
      );
    const settlesAt = (...counts: number[]): Promise<number> =>
      student.eventually(`pods run as ${counts.join()}`, 60_000, async () => (await running()).join() === counts.join());
    await apply(student, set(1, 2, '500m'), set(2, 1, '1'), set(3, 1, '1'));
    await settlesAt(2, 1, 1, 0);
    await apply(student, set(4, 1, '2'));
    await settlesAt(0, 1, 1, 1);
    expect((await podsOf(student, 'p1')).length).toBe(2);
    await student.sh('kubectl delete replicasets,pods --all');
  });
});
