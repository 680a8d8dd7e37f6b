/** Images that ConfigMaps define: the five examples of the home directory, the other keys, and what is said of a bad definition. */
// @covers src/kubernetes/api/own-images.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, isRunningAndReady, type ApiObject, type Student } from '../../student.ts';
import { step } from '../../step.ts';
import { undoAfterTest } from '../../undo.ts';

describe('an own image', () => {
  let student: Student;
  const pod = async (app: string): Promise<ApiObject> => (await student.list(`/api/v1/pods?labelSelector=app%3D${app}`))[0]!;
  const lastEnd = async (app: string): Promise<unknown> => (await pod(app)).status.containerStatuses[0].lastState.terminated;
  const define = (name: string, data: string, image = name): Promise<string> =>
    student.sh(
      `kubectl create cm ${name} ${data.replace(/\w+=/g, '--from-literal=$&')} && kubectl label cm ${name} tabernetes.dev/image=${image}`,
    );
  const run = (name: string, image: string): Promise<string> =>
    student.sh(`kubectl run ${name} -l app=${name} --image=lab.local/${image} && sleep 3`);

  beforeAll(async () => {
    student = await resumedCluster('own images', { controlPlanes: 1, workers: 1 });
    await student.sh('kubectl apply -f images && kubectl rollout status deploy/slow');
  });

  it('fails or starts at the time that its definition gives', async () => {
    await student.sh('kubectl delete -f images --cascade=foreground && kubectl apply -f images && sleep 9', 120_000);

    await step('does not fail before its time', async () => {
      for (const app of ['crashing', 'hanging', 'leaking']) expect(isRunningAndReady(await pod(app)), app).toBe(true);
    });

    await step('takes its time to start, then answers', async () => {
      await student.simulation.run(10_000);
      expect(isRunningAndReady(await pod('slow'))).toBe(false);
      expect(await student.sh('sleep 20; kubectl exec deploy/flaky -- curl -s slow')).toMatch(/^slow-\S+ is awake\n$/);
      expect(await lastEnd('slow')).toBeUndefined();
    });

    await step('crashes, leaks and hangs', async () => {
      expect(await lastEnd('crashing')).toMatchObject({ exitCode: 3 });
      expect(await lastEnd('leaking')).toMatchObject({ reason: 'OOMKilled' });
      expect(await lastEnd('hanging')).toBeDefined();
      expect(await student.sh('kubectl describe pod -l app=hanging')).toMatch(/Liveness probe failed.*deadline exceeded/);
    });
  });

  it('has a release for each tag', async () => {
    const twice = 'kubectl exec deploy/slow -- sh -c "curl -s flaky; curl -s flaky"';
    expect(await student.sh(twice)).toBe('version 1\nversion 1\n');
    await student.sh('kubectl set image deploy/flaky app=lab.local/flaky:v2 && kubectl rollout status deploy/flaky && sleep 2');
    expect(await student.sh(twice)).toBe('version 2\ninternal server error\n');
  });

  it('tells in the events what is wrong with its definition, and starts once that is mended', async () => {
    await define('twin', 'port=1', 'slow');
    await define('bad', 'port=http colour=red');
    for (const [name, image, words] of [
      ['none', 'none', /no ConfigMap has the label tabernetes.dev\/image=none/],
      ['tag', 'flaky:v3', /have the tags v1, v2/],
      ['twin', 'slow', /several ConfigMaps define it: default\/slow-image, default\/twin/],
      ['bad', 'bad', /unknown key "colour".*port: "http" must be a number/],
    ] as const) {
      await run(name, image);
      expect(await student.sh(`kubectl events --for pod/${name}`)).toMatch(words);
    }
    await student.sh(`kubectl patch cm bad -p '{"data":{"port":"80","colour":null}}' && kubectl wait --for=condition=Ready pod/bad`);
    await student.sh('kubectl delete cm twin');
  });

  it('stays on its node as it was pulled, also over a power cut, until it is pulled again', async () => {
    await undoAfterTest(student);
    await student.sh(`kubectl patch cm flaky-image-v1 -p '{"data":{"answer":"edited"}}'`);
    await student.powerOff('worker-1');
    await student.powerOn('worker-1');
    await student.simulation.run(15_000);
    await run('old', 'flaky:v1');
    await run('new', 'flaky:v1 --image-pull-policy=Always');
    await student.sh('kubectl wait --for=condition=Ready pod old new');
    // The API server may still hold a connection to the kubelet from before the power cut.
    await student.sh('until kubectl exec old -- true; do sleep 1; done');
    expect(await student.sh('for p in old new; do kubectl exec $p -- curl -s localhost:8080; done')).toBe('version 1\nedited\n');
  });

  it('demands what it needs, answers late, and may ignore SIGTERM', async () => {
    await define('picky', 'needs=PASSWORD delay=2s failure=ignore-term');
    await run('without', 'picky');
    expect(await student.sh('kubectl logs without')).toContain('PASSWORD is missing');
    await run('with', 'picky --env=PASSWORD=x --env=APP_PORT=81');
    expect(await student.sh('kubectl exec with -- sh -c "curl -sm1 localhost:81 || echo late; curl -s localhost:81"')).toBe(
      'late\nHello from with\n',
    );
    expect(await student.sh('kubectl delete pod with --wait=false; sleep 5; kubectl logs with')).toContain('ignoring SIGTERM');
  });

  it('is read only by nodes whose pods run it', async () => {
    const list = (node: string, what: string): Promise<string> =>
      student.sh(`kubectl get -A ${what} --as system:node:${node} --as-group system:nodes`);
    expect(await list('worker-1', 'cm -l tabernetes.dev/image=slow')).toContain('slow-image');
    await expect(list('control-plane-1', 'cm -l tabernetes.dev/image=slow')).rejects.toThrow('Forbidden');
    for (const what of ['cm', 'cm -l a!=b', 'secrets -l tabernetes.dev/image=slow'])
      await expect(list('worker-1', what)).rejects.toThrow('Forbidden');
  });
});
