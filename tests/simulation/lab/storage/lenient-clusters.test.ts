/** The clusters in which version 1.1.0 tolerated mistakes open whole, with their own version, and then behave like real ones. */
// @covers src/lab/storage/stored-format.ts
import { describe, expect, it, onTestFinished } from 'vitest';
import { createSimulation } from '#host/simulated';
import { memoryStore, STORED_FORMAT } from '#lab';
import { simulatedLab } from '#lab/simulated';
import { lenientCluster, savedCluster } from '../../../fixtures/old-clusters/index.ts';
import { preparedCluster, travelerAt, type Traveler } from '../snapshots/resumed.ts';

const OBJECTS = 'statefulset/invalid pod/npm pod/one pod/two pvc/solo ingress/classless deployment/web-hello';
const HOMEWORK = 'cat work/note.txt; kubectl get configmap homework -o jsonpath={.data.state}';

async function expectWhole({ lab, sh }: Traveler, version: string, state: 'draft' | 'final'): Promise<void> {
  expect(lab.spec.kubernetesVersion).toBe(version);
  expect(lab.spec).not.toHaveProperty('keepsRemoved');
  expect(await sh('kubectl version')).toContain(`Server Version: v${version}.`);
  expect(await sh(HOMEWORK)).toBe(`${state}\n${state}`);
  await sh(`kubectl get ${OBJECTS}`);
  expect(await sh('kubectl get statefulset invalid -o jsonpath={..containers[0].name}')).toBe('Not_A_Name');
  expect(await sh('helm history web')).toMatch(/^1\s.*superseded.*\n2\s.*deployed/m);
}

const expectCrash = ({ eventually, out }: Traveler): Promise<number> =>
  eventually('the pod with an unsplit command fails', 90_000, async () =>
    /"npm start": executable file not found/.test(await out('kubectl describe pod npm')),
  );

describe.each([
  ['lenient', '1.35'],
  ['unversioned', '1.33'],
] as const)('the %s cluster of 1.1.0', (name, version) => {
  it('resumes, can be worked on, and goes back to its named snapshot', async () => {
    const { wallMs, state, disks } = lenientCluster(name);
    const store = memoryStore();
    const simulation = createSimulation({ seed: 'old', turn: (callback) => void setImmediate(callback), startWallMs: wallMs });
    await store.save(state);
    for (const [disk, image] of Object.entries(disks)) simulation.disk(disk).fill(image);
    const student = travelerAt(await simulatedLab('old', {}, store, { simulation, wallMs, resume: true }));
    const { lab, settle, sh, errors } = student;
    onTestFinished(() => lab.close());
    await settle(lab.ready);
    await expectWhole(student, version, 'final');

    const count = async (): Promise<number> => Number(await sh('kubectl exec counter -- cat /tmp/count'));
    const before = await count();
    await sh('sleep 20');
    expect(before).toBeGreaterThan(20);
    expect(await count()).toBeGreaterThan(before);
    for (const pod of ['counter', 'bashism']) expect(await sh(`kubectl exec ${pod} -- cat /tmp/starts`)).toBe('start\n');
    expect(await sh('kubectl logs bashism --tail=1')).toContain('%q: invalid directive');
    expect(await sh('kubectl exec two -- cat /data/file')).toBe('shared\n');
    expect(await sh('kubectl get pods -n kube-system --no-headers')).toMatch(/^(\S+ +1\/1 +Running +0 .*\n)+$/);
    // The controller that 1.1.0 installed has the flag for Ingresses without a class.
    expect(await sh('curl -sS -H "Host: one.example" worker-1:30880')).toContain('Welcome to nginx');
    await expectCrash(student);

    await sh('kubectl label statefulset invalid still=editable && kubectl delete statefulset invalid');
    await sh('helm rollback web 1 --wait && helm upgrade web lab/hello --version 1.0.0 --set message=third --wait');
    expect(await sh('helm history web')).toMatch(/^4\s.*deployed/m);
    await settle(lab.machines.add({ role: 'worker' }));
    await sh('kubectl wait --for=condition=Ready node/worker-2');
    expect(await sh('kubectl get node worker-2')).toContain(` v${version}.`);

    await student.restore((await lab.snapshots.list()).find((snapshot) => snapshot.name === 'first draft')!);
    await expectWhole(student, version, 'draft');
    const stored = await store.load();
    expect(stored?.format).toBe(STORED_FORMAT);
    expect(JSON.stringify(stored)).not.toMatch(/keepsRemoved|refusesMistakes/);
    expect(errors).toEqual([]);
  });

  it('boots from its saved file, and can be saved again', async () => {
    const student = await preparedCluster('old', { controlPlanes: 1, workers: 1 });
    const { lab, settle, sh, errors } = student;
    onTestFinished(() => lab.close());
    await settle(lab.load(new Blob([new Uint8Array(savedCluster(`1.1.0-${name}`))])), 300_000);
    await settle(lab.ready);
    await expectWhole(student, version, 'final');
    await expectCrash(student);
    await sh('kubectl wait --for=condition=Ready pod/one pod/two');
    expect(await sh('kubectl exec two -- cat /data/file; ssh control-plane kubectl get configmap homework -o name')).toBe(
      'shared\nconfigmap/homework\n',
    );
    expect(await (await settle(lab.save())).slice(0, 21).text()).toBe('tabernetes cluster 5\n');
    expect(errors).toEqual([]);
  });
});
