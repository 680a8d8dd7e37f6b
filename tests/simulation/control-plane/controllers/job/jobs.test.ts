/** Jobs and CronJobs as a cluster runs them: who is counted, which indexes are tried again, what ends a Job early, which runs may overlap. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type ApiObject, type Student } from '../../../student.ts';
import { apply, conditionOf, podsOf, template } from '../../../workload.ts';

const sh = (line: string): object => ({ image: 'busybox', command: ['sh', '-c', line] });
const job = (name: string, line: string, spec: object = {}, podSpec: object = {}): object => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name },
  spec: { ...spec, template: template(name, sh(line), { restartPolicy: 'Never', ...podSpec }) },
});
/** Mounts the volume `data` of a Job. */
function withData(given: object): object {
  const { containers } = (given as { spec: { template: { spec: { containers: object[] } } } }).spec.template.spec;
  Object.assign(containers[0]!, { volumeMounts: [{ name: 'data', mountPath: '/data' }] });
  return given;
}
const indexed = (completions: number, spec: object = {}): object => ({
  completions,
  parallelism: completions,
  completionMode: 'Indexed',
  ...spec,
});
const cronjob = (name: string, spec: object): object => ({
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name },
  spec: {
    schedule: '* * * * *',
    ...spec,
    jobTemplate: { spec: { template: template(name, sh('sleep 3600'), { restartPolicy: 'Never' }) } },
  },
});
/** Odd indexes fail. */
const ODD_FAIL = 'exit $((JOB_COMPLETION_INDEX % 2))';
const ONLY_FIRST = 'test $JOB_COMPLETION_INDEX = 0 || sleep 3600';

describe('jobs', () => {
  let student: Student;
  const jobs = '/apis/batch/v1/namespaces/default/jobs';
  const read = (name: string): Promise<ApiObject | undefined> => student.read(`${jobs}/${name}`);
  /** The Job once it has ended. */
  const ended = async (name: string): Promise<ApiObject> => {
    const isOver = (seen: ApiObject | undefined): boolean => Boolean(conditionOf(seen, 'Complete') ?? conditionOf(seen, 'Failed'));
    await student.eventually(`${name} ends`, 90_000, async () => isOver(await read(name)));
    return (await read(name))!;
  };
  const running = async (app: string): Promise<readonly ApiObject[]> =>
    (await podsOf(student, app)).filter(({ status }) => status.phase === 'Running');

  beforeAll(async () => {
    student = await resumedCluster('jobs', { controlPlanes: 1, workers: 2 });
  });

  it('take back a pod that lost its owner, let one go whose labels changed, and take their pods along', async () => {
    await apply(student, job('adopts', 'sleep 3600', { parallelism: 2, completions: 2 }));
    await student.eventually('both run', 30_000, async () => (await running('adopts')).length === 2);
    const [first, second] = (await podsOf(student, 'adopts')).map(({ metadata }) => metadata.name);
    const owner = async (name: string): Promise<unknown> =>
      (await student.read(`/api/v1/namespaces/default/pods/${name}`))!.metadata.ownerReferences;
    await student.sh(`kubectl patch pod ${first} --type=json -p '[{"op":"remove","path":"/metadata/ownerReferences"}]'`);
    await student.eventually('it is taken back', 10_000, async () => (await owner(first!)) !== undefined);
    await student.sh(`kubectl label pod ${second} batch.kubernetes.io/controller-uid- controller-uid-`);
    await student.eventually('it is let go', 10_000, async () => (await owner(second!)) === undefined);
    await student.sh('kubectl delete job adopts');
    await student.eventually(
      'only that is left',
      20_000,
      async () => (await podsOf(student, 'adopts')).map(({ metadata }) => metadata.name).join() === second,
    );
  });

  it('fail early on an exit code, or an index on its own', async () => {
    const rule = (action: string, values: number[]): object => ({ action, onExitCodes: { containerName: 'main', operator: 'In', values } });
    const byIndex = { backoffLimitPerIndex: 3, podFailurePolicy: { rules: [rule('FailIndex', [1])] } };
    await apply(
      student,
      job('early', 'exit 3', { podFailurePolicy: { rules: [rule('FailJob', [3])] } }),
      job('some', 'exit $JOB_COMPLETION_INDEX', indexed(2, byIndex)),
    );
    expect(conditionOf(await ended('early'), 'Failed')).toBe('True PodFailurePolicy');
    expect((await podsOf(student, 'early')).length).toBe(1);
    const some = await ended('some');
    expect([conditionOf(some, 'Failed'), some.status.failedIndexes, some.status.failed]).toEqual(['True FailedIndexes', '1', 1]);
  });

  it('may leave uncounted what a disruption ended', async () => {
    const failurePolicy = { rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }] };
    const onHost = {
      nodeName: 'worker-1',
      volumes: [{ name: 'data', hostPath: { path: '/tmp/disrupted', type: 'DirectoryOrCreate' } }],
    };
    const line = 'test -f /data/x || { touch /data/x; sleep 3600; }';
    await apply(student, withData(job('disrupted', line, { backoffLimit: 0, podFailurePolicy: failurePolicy }, onHost)));
    await student.eventually('it runs', 30_000, async () => (await running('disrupted')).length === 1);
    await student.sh('kubectl drain worker-1 --ignore-daemonsets --pod-selector=app=disrupted');
    await student.sh('kubectl uncordon worker-1');
    expect(conditionOf(await ended('disrupted'), 'Complete')).toBe('True CompletionsReached');
  });

  it('run every index, each as often as it may fail, and stop beyond maxFailedIndexes', async () => {
    await apply(
      student,
      job('all', `hostname; ${ODD_FAIL}`, indexed(4, { backoffLimitPerIndex: 1 })),
      job('few', ODD_FAIL, { ...indexed(6, { backoffLimitPerIndex: 0, maxFailedIndexes: 1 }), parallelism: 1 }),
      job('plain', 'hostname', indexed(2)),
    );
    const { status } = await ended('all');
    expect(status).toMatchObject({ completedIndexes: '0,2', failedIndexes: '1,3', failed: 4, succeeded: 2 });
    const few = await ended('few');
    expect([conditionOf(few, 'Failed'), few.status.failedIndexes]).toEqual(['True MaxFailedIndexesExceeded', '1,3']);
    expect((await podsOf(student, 'few')).length).toBe(4);
    expect(conditionOf(await ended('plain'), 'Complete')).toBe('True CompletionsReached');
    expect((await student.sh('kubectl logs -l app=plain --prefix=false')).trim().split('\n').sort()).toEqual(['plain-0', 'plain-1']);
  });

  it('complete although containers fail at first and start again in place', async () => {
    const spec = { restartPolicy: 'OnFailure', volumes: [{ name: 'data', emptyDir: {} }] };
    await apply(student, withData(job('locally', 'test -f /data/x || { touch /data/x; exit 1; }', { completions: 2 }, spec)));
    expect((await ended('locally')).status).toMatchObject({ succeeded: 2 });
    expect((await podsOf(student, 'locally')).map(({ status }) => status.containerStatuses[0].restartCount)).toEqual([1, 1]);
  });

  it.each([
    ['all indexes succeeded', 'every', 'true', [{ succeededIndexes: '0-1' }], '0,1'],
    ['enough succeeded', 'count', ONLY_FIRST, [{ succeededCount: 1 }], '0'],
    ['the named ones succeeded', 'named', ONLY_FIRST, [{ succeededIndexes: '0' }], '0'],
  ])('with a policy of success are complete once %s, when their other pods have ended', async (_when, name, line, rules, indexes) => {
    await apply(student, job(name, line, indexed(2, { successPolicy: { rules } }), { terminationGracePeriodSeconds: 3 }));
    await student.eventually(
      'the policy is met',
      30_000,
      async () => conditionOf(await read(name), 'SuccessCriteriaMet') === 'True SuccessPolicy',
    );
    const over = await ended(name);
    expect([conditionOf(over, 'Complete'), over.status.completedIndexes, over.status.terminating]).toEqual([
      'True SuccessPolicy',
      indexes,
      0,
    ]);
    expect(await running(name)).toEqual([]);
  });

  it('of a schedule overlap, wait, replace or rest as their CronJob says', async () => {
    await apply(
      student,
      cronjob('allows', { concurrencyPolicy: 'Allow' }),
      cronjob('forbids', { concurrencyPolicy: 'Forbid' }),
      cronjob('replaces', { concurrencyPolicy: 'Replace' }),
      cronjob('rests', { suspend: true }),
    );
    const activeJobs = async (name: string): Promise<string[]> =>
      ((await student.read(`/apis/batch/v1/namespaces/default/cronjobs/${name}`))!.status.active ?? []).map(
        (each: { name: string }) => each.name,
      );
    await student.eventually('one of each runs', 70_000, async () => (await activeJobs('replaces')).length === 1);
    const first = { forbids: await activeJobs('forbids'), replaces: await activeJobs('replaces') };
    await student.eventually('two overlap', 70_000, async () => (await activeJobs('allows')).length === 2);
    expect(await activeJobs('forbids')).toEqual(first.forbids);
    const replaced = await activeJobs('replaces');
    expect([replaced.length, replaced[0] === first.replaces[0]]).toEqual([1, false]);
    expect(await activeJobs('rests')).toEqual([]);
    await student.sh('kubectl delete cronjob --all');
  });
});
