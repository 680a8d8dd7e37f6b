/** Storage as a student meets it: provisioners, ephemeral and local volumes, and the add-on's shares through growth, outage and power cut. */
// @covers src/kubernetes/client/csi.ts
// @covers src/tools/provisioning/standard-storage-class.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { step } from '../../step.ts';

const DRIVER = 'files.csi.tabernetes.example';
const object = (kind: string, name: string, spec: object) => ({ apiVersion: 'v1', kind, metadata: { name }, spec });
const wish = (storageClassName: string, storage = '8Ki') => ({
  storageClassName,
  accessModes: ['ReadWriteMany'],
  resources: { requests: { storage } },
});
const claim = (name: string, spec: object) => object('PersistentVolumeClaim', name, spec);
const storageClass = (name: string, provisioner: string, volumeBindingMode = 'Immediate') => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name },
  provisioner,
  volumeBindingMode,
});
const claimed = (claimName: string, readOnly = false) => ({ persistentVolumeClaim: { claimName, readOnly } });
const pod = (name: string, volume: object, more: object = {}, mount: object = {}) =>
  object('Pod', name, {
    terminationGracePeriodSeconds: 1,
    containers: [{ name, image: 'busybox:1.36', command: ['sleep', '9999'], volumeMounts: [{ name: 'v', mountPath: '/v', ...mount }] }],
    volumes: [{ name: 'v', ...volume }],
    ...more,
  });

describe('storage', () => {
  let student: Student;
  const out = (line: string) => student.sh(`{ ${line}; } 2>&1 || true`);
  const apply = (...items: object[]) =>
    student.sh(`echo '${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}' | kubectl apply -f -`);
  const inside = (name: string, line: string) => `kubectl exec ${name} -- sh -c '${line}'`;
  const onServer = (line: string) => inside('-n storage deploy/file-server', line);
  const events = (name: string) => `kubectl get events --field-selector involvedObject.name=${name}`;
  const servers = (count: number) => student.sh(`kubectl scale -n storage deploy/file-server --replicas=${count}`);
  const shows = async (line: string, wanted: RegExp | string) => {
    let text = await out(line);
    for (let round = 0; round < 40 && !(typeof wanted === 'string' ? text.includes(wanted) : wanted.test(text)); round++) {
      await student.simulation.run(2_000);
      text = await out(line);
    }
    expect(text).toMatch(wanted);
  };

  beforeAll(async () => {
    student = await resumedCluster('storage', { controlPlanes: 1, workers: 1 });
  });

  it('binds a claim and a volume that name each other', async () => {
    await step('binds a claim to the volume that it names only if that is free and fits', async () => {
      const named = (name: string, spec: object) => claim(name, { ...spec, volumeName: 'named' });
      const volume = { storageClassName: 'manual', accessModes: ['ReadWriteMany'], capacity: { storage: '8Ki' }, hostPath: { path: '/n' } };
      await apply(
        object('PersistentVolume', 'named', volume),
        named('large', wish('manual', '9Ki')),
        named('classy', wish('other')),
        named('once', { ...wish('manual'), accessModes: ['ReadWriteOnce'] }),
      );
      await shows(events('large'), 'Cannot bind to requested volume "named": requested PV is too small');
      await shows(events('classy'), 'storageClassName does not match');
      await shows(events('once'), 'incompatible accessMode');
      await apply(named('right', wish('manual')));
      await shows('kubectl get pvc --no-headers', /classy +Pending.*large +Pending.*once +Pending.*right +Bound/s);
      await shows(events('once'), 'volume "named" already bound to a different claim.');
    });

    await step("loses a claim that is recreated from its export, until the volume's claimRef is removed", async () => {
      await student.sh('kubectl get pvc right -o yaml > right.yaml; kubectl delete pvc --all; kubectl create -f right.yaml');
      await shows('kubectl describe pvc right', /Status: +Lost.*ClaimMisbound/s);
      await student.sh(`kubectl patch pv named -p '{"spec":{"claimRef":null}}'`);
      await shows('kubectl get pvc right', 'Bound');
      await student.sh('kubectl delete pvc right; kubectl delete pv named');
    });
  });

  it("waits for an unknown provisioner, and stands in for minikube's", async () => {
    await apply(
      storageClass('ebs', 'ebs.csi.aws.com'),
      storageClass('fast', 'k8s.io/minikube-hostpath'),
      claim('ebs', wish('ebs')),
      claim('fast', wish('fast')),
      pod('fast', claimed('fast'), { securityContext: { runAsUser: 999 } }),
    );
    await shows(inside('fast', 'echo mine > /v/f; cat /v/f'), /^mine/);
    await shows('kubectl describe pvc ebs', /Pending.*by the external provisioner 'ebs.csi.aws.com'/s);
    await student.sh('kubectl delete pod,pvc --all');
  });

  it('binds a local volume for its first consumer, and has none for the second', async () => {
    const nodeAffinity = {
      required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['worker-1'] }] }] },
    };
    const disk = {
      storageClassName: 'local',
      accessModes: ['ReadWriteMany'],
      capacity: { storage: '1Gi' },
      persistentVolumeReclaimPolicy: 'Delete',
      local: { path: '/opt' },
      nodeAffinity,
    };
    await apply(
      storageClass('local', 'kubernetes.io/no-provisioner', 'WaitForFirstConsumer'),
      object('PersistentVolume', 'disk', disk),
      claim('one', wish('local')),
      pod('one', claimed('one')),
    );
    await shows(inside('one', 'ls /v'), 'cni');
    await apply(claim('two', wish('local')), pod('two', claimed('two')));
    await shows(events('two'), "1 node(s) didn't find available persistent volumes to bind");
    await student.sh('kubectl delete pod,pvc --all');
    await shows('kubectl describe pv disk', /Failed.*no deletable volume plugin matched/s);
    await student.sh('kubectl delete pv disk');
  });

  it("gives a pod an ephemeral volume that goes with it, and never another's claim", async () => {
    const volume = { ephemeral: { volumeClaimTemplate: { spec: wish('standard') } } };
    await apply(pod('brief', volume), claim('late-v', wish('standard')), pod('late', volume));
    await shows(inside('brief', 'echo here > /v/f; cat /v/f'), /^here/);
    await shows('kubectl describe pod brief', /EphemeralVolume.*StorageClass: +standard/s);
    await shows(events('late'), /FailedScheduling.*pod is not owner/);
    await student.sh('kubectl delete pod/brief pod/late pvc/late-v');
    await shows('kubectl get pv,pvc', 'No resources found');
  });

  it('keeps shared files from the installation of the add-on to its removal', async () => {
    await step('mounts nothing before driver and server are there', async () => {
      await apply(
        pod('inline', { csi: { driver: DRIVER, volumeAttributes: { server: 'file-server.storage', share: '/' } } }),
        pod('named', { nfs: { server: 'file-server.storage.svc.cluster.local', path: '/' } }),
      );
      await shows('kubectl describe pod inline', /share=\/.*FailedMount.*not found in the list of registered CSI drivers/s);
      await student.sh('kubectl apply -f addons/storage.yaml');
      await shows('kubectl get csinodes', /control-plane +1 .*worker-1 +1 /s);
      await shows(inside('inline', 'touch /v/hello; ls -A /v'), /^hello\n$/);
      await apply(
        pod('plain', { nfs: { server: '10.96.0.49', path: '/', readOnly: true } }),
        pod('astray', { nfs: { server: '10.96.0.49', path: '/none' } }),
      );
      await shows(inside('plain', 'ls /v; rm /v/hello 2>&1'), /^hello\n.*Read-only file system/);
      await shows('kubectl describe pod astray', 'mounting 10.96.0.49:/none failed, reason given by server: No such file or directory');
      await shows('kubectl describe pod named', 'mount.nfs: Failed to resolve server');
      await student.sh('kubectl delete pod --all');
      await shows('ssh worker-1 "ls /run/nfs | wc -l"', /^0/);
    });

    await step('shares a claim between nodes, and loses no line that both append', async () => {
      await apply(claim('data', wish('shared')), pod('a', claimed('data')), pod('b', claimed('data'), { nodeName: 'control-plane' }));
      await shows(
        inside('a', 'cd /v; mkdir -p d/e; echo x > d/e/f; touch log d/old; sync; rm d/old; mv d m; ln -s m/e/f l; echo done'),
        /^done/,
      );
      await shows(inside('b', 'cd /v; echo * m/*; cat l'), 'l log m m/e\nx\n');
      const writer = (name: string) => inside(name, `for i in $(seq 40); do echo ${name}$i >> /v/log; sleep 0.004; done; sync`);
      await student.sh(`${writer('a')} & ${writer('b')}; wait`);
      const log = await out(inside('a', 'sync; cat /v/log'));
      expect(log.trim().split('\n').sort()).toEqual(Array.from({ length: 80 }, (_, at) => `${'ab'[at % 2]!}${(at >> 1) + 1}`).sort());
      expect(await out(inside('b', 'sync; cat /v/log'))).toBe(log);
    });

    await step('lets a full claim grow under its pods', async () => {
      const fill = inside('a', 'dd if=/dev/zero of=/v/big bs=1k count=12');
      expect(await out(fill)).toContain('No space left on device');
      await student.sh(`kubectl patch pvc data -p '${JSON.stringify({ spec: wish('shared', '16Ki') })}'`);
      await shows('kubectl describe pvc data', /Capacity: +8Ki.*FileSystemResizePending/s);
      await student.sh('kubectl annotate pod a b look=now');
      for (const name of ['a', 'b']) await shows(inside(name, 'df /v'), /10.96.0.49:\/pvc-\S+ +16 /);
      await student.sh(fill);
      const described = await out('kubectl describe pvc data');
      for (const word of ['16Ki', 'ExternalExpanding', 'Resizing', 'FileSystemResizeRequired', 'FileSystemResizeSuccessful'])
        expect(described).toContain(word);
      expect(await out('kubectl get pv --no-headers')).toMatch(/ 16Ki +RWX +Delete +Bound +default\/data /);
      expect(await out('kubectl get pvc data -o jsonpath={.status.conditions[*].type}')).toBe('Unused');
    });

    await step('fails mounts and then reads while the server is away, and hands in what was written', async () => {
      await servers(0);
      await shows('kubectl get pod -n storage -l app=file-server', 'No resources');
      await student.sh(inside('a', 'echo late >> /v/l'));
      await apply(pod('c', claimed('data')));
      await shows('kubectl describe pod c', /code = Internal desc = mount failed: exit status 32.*mount.nfs: Connection refused/s);
      await shows(inside('a', 'cat /v/l'), 'Input/output error');
      await shows(inside('a', 'echo /v/*; df'), /\/v\/\*\n.*overlay/s);
      await student.sh('kubectl delete pod a c');
      await servers(1);
      await shows(inside('b', 'cat /v/l'), /^x\nlate\n$/);
    });

    await step('keeps what was synced over a power cut', async () => {
      await student.sh(inside('b', 'echo kept > /v/l; sync'));
      await student.powerOff('control-plane', 'worker-1');
      await student.powerOn('control-plane', 'worker-1');
      await shows(inside('b', 'cat /v/l'), /^kept\n$/);
    });

    await step('clones a claim', async () => {
      const dataSource = { kind: 'PersistentVolumeClaim', name: 'data' };
      await apply(
        claim('copy', { ...wish('shared', '16Ki'), dataSource }),
        claim('small', { ...wish('shared'), dataSource }),
        pod('copy', claimed('copy'), { securityContext: { runAsUser: 7, fsGroup: 9 } }, { subPath: 'm/e' }),
        pod('reader', claimed('data', true)),
      );
      await shows(inside('copy', 'echo more >> /v/f; sync; cat /v/f'), /^kept\nmore\n$/);
      await shows(inside('reader', 'cat /v/l; mv /v/l /v/k 2>&1'), /^kept\nmv.*Read-only/);
      await shows(events('small'), 'requested 8192 but source is 16384');
    });

    await step('restores a snapshot as it was taken', async () => {
      const apiGroup = 'snapshot.storage.k8s.io';
      const apiVersion = `${apiGroup}/v1`;
      await apply({
        ...object('VolumeSnapshot', 'then', { volumeSnapshotClassName: 'shared', source: { persistentVolumeClaimName: 'data' } }),
        apiVersion,
      });
      await shows('kubectl get vs', /then +false/);
      await apply({ apiVersion, kind: 'VolumeSnapshotClass', metadata: { name: 'shared' }, driver: DRIVER, deletionPolicy: 'Delete' });
      await shows('kubectl get vs', /then +true +data +16Ki/);
      await student.sh(inside('b', 'rm -r /v/*; sync'));
      await apply(
        claim('back', { ...wish('shared', '16Ki'), dataSource: { apiGroup, kind: 'VolumeSnapshot', name: 'then' } }),
        pod('back', claimed('back')),
      );
      await shows(inside('back', 'cat /v/l'), /^kept\n$/);
      await apply(claim('tight', { ...wish('shared'), dataSource: { apiGroup, kind: 'VolumeSnapshot', name: 'then' } }));
      await shows(events('tight'), 'requested volume size 8192 is less than the size 16384 for the source snapshot then');
      await student.sh('kubectl delete vs then');
      await shows('kubectl get vsc', 'No resources');
    });

    await step('keeps a mount when kubelet and driver die, and shows what is written on the server', async () => {
      await student.sh('ssh worker-1 "sudo pkill -KILL csi-driver && sudo systemctl restart kubelet"');
      await student.sh(onServer('for share in /exports/pvc-*; do echo news > $share/n; done'));
      await shows(inside('reader', 'cat /v/*'), /^news\n$/);
    });

    await step('deletes or retains by policy, and is removed by its file', async () => {
      const kept = await out('kubectl get pvc copy -o jsonpath={.spec.volumeName}');
      await student.sh(`kubectl patch pv ${kept} -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'; kubectl delete pod,pvc --all`);
      await shows(onServer('ls /exports'), new RegExp(`^hello\n${kept}\n$`));
      await student.sh('kubectl delete -f addons/storage.yaml');
      await shows('kubectl get csinodes', /control-plane +0 .*worker-1 +0 /s);
      await shows('kubectl get pv --no-headers', /^[^\n]*Released[^\n]*\n$/);
      await student.sh(`kubectl delete pv ${kept}`);
    });
  });
});
