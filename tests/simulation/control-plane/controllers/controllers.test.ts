/** What controllers do with objects that come back under their old names, go together, or can never be what they ask for. */
import { beforeAll, describe, expect, it } from 'vitest';
import { BOOT_LIMIT_MS, resumedCluster, hereDocument, type Student } from '../../student.ts';

const workload = (kind: string, name: string, namespace: string, spec: string, podSpec = ''): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  ${spec}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {${podSpec}containers: [{name: main, image: nginx}]}
`;
const job = (template: string): string =>
  `{template: {spec: {${template}restartPolicy: Never, containers: [{name: main, image: busybox}]}}}`;

const CLAIM = 'accessModes: [ReadWriteOnce], storageClassName: "", ';
const TOGETHER = `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: tap}
spec: {${CLAIM}resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: barrel}
spec: {${CLAIM}capacity: {storage: 1Gi}, hostPath: {path: /data}}
`;

const OWNED = `
apiVersion: v1
kind: ReplicationController
metadata: {name: old}
spec: {replicas: 2, selector: {app: old}, template: {metadata: {labels: {app: old}}, spec: {containers: [{name: main, image: nginx}]}}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
---
apiVersion: v1
kind: Secret
metadata: {name: robot, annotations: {kubernetes.io/service-account.name: robot}}
type: kubernetes.io/service-account-token
---
apiVersion: v1
kind: Pod
metadata: {name: scratch}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: main, image: busybox, command: [sleep, "1000"], volumeMounts: [{name: data, mountPath: /data}]}]
  volumes:
  - name: data
    ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}
`;

/** One object of each kind that some controller tries again and again. */
const HOPELESS = [
  'apiVersion: v1\nkind: Namespace\nmetadata: {name: full}',
  'apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: none, namespace: full}\nspec: {hard: {pods: "0", count/jobs.batch: "0", count/endpoints: "0"}}',
  'apiVersion: v1\nkind: Namespace\nmetadata: {name: strict, labels: {pod-security.kubernetes.io/enforce: restricted}}',
  workload('Deployment', 'web', 'full', 'replicas: 5'),
  workload('Deployment', 'root', 'strict', 'replicas: 5'),
  workload('Deployment', 'nobody', 'default', 'replicas: 5', 'serviceAccountName: missing, '),
  workload('StatefulSet', 'ordered', 'full', 'serviceName: ordered'),
  workload('DaemonSet', 'everywhere', 'full', ''),
  `apiVersion: batch/v1\nkind: Job\nmetadata: {name: nobody}\nspec: ${job('serviceAccountName: missing, ')}`,
  `apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: often, namespace: full}\nspec: {schedule: "* * * * *", jobTemplate: {spec: ${job('')}}}`,
  `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: classless}\nspec: {${CLAIM}resources: {requests: {storage: 1Gi}}}`,
  'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: unprovided}\nspec: {accessModes: [ReadWriteOnce], storageClassName: missing, resources: {requests: {storage: 1Gi}}}',
  'apiVersion: v1\nkind: Service\nmetadata: {name: web, namespace: full}\nspec: {selector: {app: web}, ports: [{port: 80}]}',
  'apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: aimless}\nspec: {maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: absent}}',
  'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: bare}\nspec: {minAvailable: 50%, selector: {matchLabels: {app: bare}}}',
  'apiVersion: v1\nkind: Pod\nmetadata: {name: huge, labels: {app: bare}}\nspec: {containers: [{name: main, image: nginx, resources: {requests: {cpu: "500"}}}]}',
  `apiVersion: batch/v1\nkind: Job\nmetadata: {name: failing}\nspec: {backoffLimit: 100, template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: ["false"]}]}}}`,
  'apiVersion: v1\nkind: Pod\nmetadata: {name: crashing}\nspec: {containers: [{name: main, image: busybox, command: ["false"]}]}',
  'apiVersion: v1\nkind: Pod\nmetadata: {name: claimless}\nspec: {containers: [{name: main, image: nginx}], volumes: [{name: v, persistentVolumeClaim: {claimName: absent}}]}',
  'apiVersion: v1\nkind: Pod\nmetadata: {name: unequipped}\nspec: {containers: [{name: main, image: nginx, envFrom: [{secretRef: {name: absent}}]}]}',
  workload('DaemonSet', 'crashes', 'default', '').replace('image: nginx', 'image: busybox, command: ["false"]'),
  workload('Deployment', 'measured', 'default', 'replicas: 1'),
  'apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: measured}\nspec: {maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: measured}}',
  'apiVersion: v1\nkind: Service\nmetadata: {name: cloud}\nspec: {type: LoadBalancer, selector: {app: measured}, ports: [{port: 80}]}',
  'apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: nobodys}\nspec: {defaultBackend: {service: {name: cloud, port: {number: 80}}}}',
  'apiVersion: v1\nkind: Pod\nmetadata: {name: unpullable}\nspec: {containers: [{name: main, image: "nginx:1.999"}]}',
  'apiVersion: v1\nkind: Pod\nmetadata: {name: unmounted}\nspec: {containers: [{name: main, image: nginx}], volumes: [{name: v, configMap: {name: missing}}]}',
  'apiVersion: v1\nkind: Namespace\nmetadata: {name: hanging}',
  'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: held, namespace: hanging, finalizers: [example.com/never]}',
].join('\n---\n');

/** Writes a minute that components make for their own sake, whatever the cluster holds. */
const PULSE = new Set(['leases', 'nodes']);
/** A namespace that hangs is emptied again every eight seconds or so, kind by kind; that writes nothing. */
const isWrite = (verb: string): boolean => ['POST', 'PUT', 'PATCH', 'DELETE'].includes(verb);

describe('controllers', () => {
  let student: Student;
  const apply = async (file: string, text: string): Promise<void> => {
    await student.sh(hereDocument(file, text));
    await student.sh(`kubectl apply -f ${file}`);
  };
  const jsonPath = (path: string): Promise<string> => student.sh(`kubectl get ${path}`);
  /** Writing requests by resource since the API server began, refused ones too. */
  const writes = async (): Promise<Map<string, number>> => {
    const counts = new Map<string, number>();
    for (const [, labels = '', count] of (await student.sh('kubectl get --raw /metrics')).matchAll(
      /^apiserver_request_total\{(.*)\} (\d+)$/gm,
    )) {
      const label = (name: string): string => new RegExp(`(?:^|,)${name}="([^"]*)"`).exec(labels)?.[1] ?? '';
      const resource = label('resource');
      if (isWrite(label('verb')) && !PULSE.has(resource)) counts.set(resource, (counts.get(resource) ?? 0) + Number(count));
    }
    return counts;
  };

  beforeAll(async () => {
    student = await resumedCluster('controllers', { controlPlanes: 1, workers: 2 });
  }, BOOT_LIMIT_MS);

  it('bring a StatefulSet up that is deleted and applied again, or replaced by force, while its pods still end', async () => {
    const isUp = async (): Promise<boolean> => (await jsonPath("sts tide -o jsonpath='{.status.readyReplicas}'")) === '2';
    await apply('tide.yaml', workload('StatefulSet', 'tide', 'default', 'serviceName: tide\n  replicas: 2'));
    await student.eventually('it is up', 60_000, isUp);
    await student.sh('kubectl delete -f tide.yaml');
    await student.sh('kubectl apply -f tide.yaml');
    await student.eventually('it is up again', 60_000, isUp);
    await student.sh('kubectl replace --force -f tide.yaml');
    await student.eventually('it is up once more', 60_000, isUp);
  });

  it('let a bound claim and its volume go that are deleted together', async () => {
    await apply('together.yaml', TOGETHER);
    await student.eventually('it is bound', 20_000, async () => (await jsonPath("pvc tap -o jsonpath='{.status.phase}'")) === 'Bound');
    await student.sh('kubectl delete -f together.yaml', 30_000);
    expect(await jsonPath('pv,pvc -o name')).toBe('');
  });

  it('share a change of size among the ReplicaSets of a rollout that is stuck', async () => {
    const sizes = (): Promise<string> =>
      jsonPath("rs -l app=web --sort-by=.spec.replicas -o jsonpath='{.items[*].spec.replicas} {.items[*].status.readyReplicas}'");
    await student.sh('kubectl create deployment web --image=nginx --replicas=10');
    await student.eventually('it is there', 60_000, async () => (await sizes()) === '10 10');
    await student.sh('kubectl set image deployment web nginx=nginx:1.999');
    await student.eventually('it is stuck', 60_000, async () => (await sizes()) === '5 8 8');
    await student.sh('kubectl scale deployment web --replicas=15');
    await student.eventually('both have grown', 60_000, async () => (await sizes()) === '7 12 12');
    await student.sh('kubectl delete deployment web');
  });

  it('make what belongs to others, and take it along: pods, tokens, claims', async () => {
    await apply('owned.yaml', OWNED);
    await student.eventually(
      'all is there',
      60_000,
      async () =>
        (await jsonPath("rc old -o jsonpath='{.status.availableReplicas}'")) === '2' &&
        (await jsonPath("pod/scratch pvc/scratch-data -o jsonpath='{.items[*].status.phase}'")) === 'Running Bound',
    );
    await student.sh("kubectl config set-credentials robot --token=$(kubectl get secret robot -o jsonpath='{.data.token}' | base64 -d)");
    expect(await student.sh('kubectl --user=robot auth whoami')).toMatch(/^Username +system:serviceaccount:default:robot$/m);
    await student.sh('kubectl delete rc/old sa/robot pod/scratch');
    await student.eventually(
      'all is gone',
      30_000,
      async () => (await jsonPath('secret/robot pvc/scratch-data --ignore-not-found -o name')) === '',
    );
    expect((await student.attempt('kubectl --user=robot auth whoami', 10_000))!.stderr).toContain('Unauthorized');
  });

  it('let a drain evict as many pods as disruption budgets allow, and no longer than it is told', async () => {
    const allowed = (): Promise<string> => jsonPath("pdb -o jsonpath='{.items[*].status.disruptionsAllowed}'");
    await student.sh('kubectl create deployment shy --image=nginx --replicas=2');
    await student.sh('kubectl create deployment bold --image=nginx --replicas=4');
    await student.sh('kubectl create poddisruptionbudget shy --selector=app=shy --min-available=2');
    await student.sh('kubectl create poddisruptionbudget bold --selector=app=bold --max-unavailable=50%');
    await student.eventually('the budgets are counted', 60_000, async () => (await allowed()) === '2 0');
    const node = await jsonPath("pods -l app=shy -o jsonpath='{.items[0].spec.nodeName}'");
    const drain = (await student.attempt(`kubectl drain ${node} --ignore-daemonsets --timeout=10s`, 30_000))!;
    expect(drain.exitCode).toBe(1);
    expect(drain.stderr).toMatch(
      /error when evicting pods\/"shy-\S+" -n "default" \(will retry after 5s\): Cannot evict pod as it would violate the pod's disruption budget\.\n/,
    );
    expect(drain.stderr).toMatch(/error when evicting pods\/"shy-\S+" -n "default": global timeout reached: 10s\n/);
    const left = await jsonPath(`pods --field-selector spec.nodeName=${node} -o jsonpath='{.items[*].metadata.labels.app}'`);
    expect(left).toMatch(/^shy( shy)?$/);
    await student.sh(`kubectl patch pdb shy -p '{"spec":{"minAvailable":1}}'`);
    await student.sh(`kubectl drain ${node} --ignore-daemonsets --timeout=60s`);
    await student.sh(`kubectl uncordon ${node}`);
    await student.sh('kubectl delete deployment/shy deployment/bold pdb/shy pdb/bold');
  });

  it('try what cannot succeed later and later', async () => {
    await apply('hopeless.yaml', HOPELESS);
    await student.sh('kubectl delete namespace hanging --wait=false');
    await student.simulation.run(90_000);
    const before = await writes();
    await student.simulation.run(60_000);
    const after = await writes();
    const inAMinute = Object.fromEntries([...after].map(([resource, count]) => [resource, count - (before.get(resource) ?? 0)]));
    const { events = 0, ...others } = inAMinute;
    expect(Object.entries(others).filter(([, count]) => count > 12)).toEqual([]);
    // The kubelet repeats a waiting pod's Events every 10 to 15 seconds.
    expect(events).toBeLessThan(80);
    expect(Object.values(others).reduce((sum, count) => sum + count, 0)).toBeLessThan(40);
  });
});
