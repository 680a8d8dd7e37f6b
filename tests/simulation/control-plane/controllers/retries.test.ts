/** Controllers back off from objects that can never reach their desired state. */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { resumedCluster, type Student, hereDocument } from '../../student.ts';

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

let student: Student;

beforeAll(async () => {
  student = await resumedCluster('controllers', { controlPlanes: 1, workers: 2 });
});
afterAll(() => student.lab.close());

const apply = async (file: string, text: string): Promise<void> => {
  await student.sh(hereDocument(file, text));
  await student.sh(`kubectl apply -f ${file}`);
};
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

it('controllers retry less and less often', async () => {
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
