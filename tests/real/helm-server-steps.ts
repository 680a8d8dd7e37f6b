/** A chart, and scenarios that need no container to run. `helm-server.ts` records them on a real control plane. */

const job = (name: string, annotations: string, exitCode: string): string => `apiVersion: batch/v1
kind: Job
metadata: { name: ${name}, annotations: { ${annotations} } }
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: job, image: 'busybox:1.36', command: [sh, -c, 'exit ${exitCode}'] }]`;

const when = (condition: string, document: string): string => `{{- if ${condition} }}\n${document}\n{{- end }}\n`;

const widget = (status: string): string => `apiVersion: example.com/v1\nkind: Gizmo\nmetadata: { name: one }\nstatus: ${status}`;

/** The files in the working directory, by path. */
export const SERVER_FILES: Readonly<Record<string, string>> = {
  'shop/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'shop/values.yaml': "data: { color: blue, size: small }\nreplicas: 1\ntag: '1.27'\n",
  'shop/templates/config.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: shop }\ndata: {{ toJson .Values.data }}\n',
  'shop/templates/secret.yaml': when('.Values.secret', 'apiVersion: v1\nkind: Secret\nmetadata: { name: shop }'),
  'shop/templates/extra.yaml': '{{ .Values.extra }}\n',
  'shop/templates/web.yaml': when(
    '.Values.web',
    `apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: {{ .Values.replicas }}
  progressDeadlineSeconds: {{ .Values.deadline | default 600 }}
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers: [{ name: web, image: 'nginx:{{ .Values.tag }}' }]`,
  ),
  'shop/templates/job.yaml': when('hasKey .Values "job"', job('work', '', '{{ .Values.job }}')),
  'shop/templates/hook.yaml': when(
    'hasKey .Values "hook"',
    job('migrate', "helm.sh/hook: 'pre-install,pre-upgrade,pre-rollback'", '{{ .Values.hook }}'),
  ),
  'gizmos/Chart.yaml': 'apiVersion: v2\nname: gizmos\nversion: 1.0.0\n',
  'gizmos/crds/gizmo.yaml': `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: gizmos.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Gizmo, plural: gizmos }
  versions:
    - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }
`,
  'starting.txt': widget("{ conditions: [{ type: Ready, status: 'False', message: Warming up }] }"),
  'stalled.txt': widget("{ conditions: [{ type: Stalled, status: 'True', message: Out of parts }] }"),
  'typo.txt': 'apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: one }\nsecretz: []',
  'nameless.txt': 'apiVersion: v1\nkind: ServiceAccount\nmetadata: { generateName: one- }',
  'balancer.txt':
    'apiVersion: v1\nkind: Service\nmetadata: { name: one }\nspec: { type: LoadBalancer, loadBalancerClass: example.com/none, ports: [{ port: 80 }] }',
  'claim.txt':
    'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: { name: one }\nspec: { storageClassName: none, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }',
  'held.txt': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: held, finalizers: [example.com/hold] }',
};

/** Prints some fields of an object, and what Helm's field manager owns. */
const show = (object: string, fields: string): string =>
  `kubectl get ${object} -o 'jsonpath=${fields}{"\\n"}{.metadata.managedFields[?(@.manager=="helm")]}'`;
const CONFIG = show('configmap shop', '{.data}');
const WEB = show('deployment shop', '{.spec.replicas}');
const METHOD = 'helm get metadata shop | grep APPLY';
const record = (revision: number): string =>
  `kubectl get secret sh.helm.release.v1.shop.v${revision} -o 'jsonpath={.data.release}' | base64 -d | base64 -d | gunzip`;

/** Each scenario runs in the namespace of its name. `old.json` has a release that Tabernetes 1.1.0 installed and upgraded. */
export const SERVER_SCENARIOS: Readonly<Record<string, string>> = {
  apply: `
    helm install shop ./shop --set web=true,secret=true --wait
    ${record(1)}
    helm get metadata shop
    ${CONFIG}
    ${WEB}
    kubectl patch configmap shop -p '{"data":{"added":"by hand"}}'
    helm upgrade shop ./shop --set web=true,data.size=null
    ${CONFIG}
    kubectl get secrets -o name
    kubectl scale deployment shop --replicas 2
    kubectl patch configmap shop --field-manager kubectl-edit -p '{"data":{"color":"pink"}}'
    helm upgrade shop ./shop --set web=true
    helm upgrade shop ./shop --set web=true,replicas=2,data.color=pink
    helm rollback shop 1
    helm rollback shop 1 --force-conflicts
    ${CONFIG}
    ${WEB}
    helm upgrade shop ./shop --force-replace
    helm upgrade shop ./shop --force-conflicts --server-side=false
    helm upgrade shop ./shop --force-conflicts --force-replace
    helm upgrade shop ./shop --server-side=maybe
    helm upgrade shop ./shop --force --server-side=false
    ${CONFIG}
    ${METHOD}
    helm history shop`,
  adopt: `
    kubectl create configmap shop --from-literal color=red --from-literal own=yes
    helm install shop ./shop
    helm install shop ./shop --dry-run
    helm install shop ./shop --dry-run=server
    helm install shop ./shop --take-ownership
    helm upgrade shop ./shop --force-conflicts
    ${CONFIG}
    helm upgrade shop ./shop --set-file extra=nameless.txt
    helm upgrade shop ./shop --set-file extra=typo.txt
    helm uninstall shop --keep-history
    helm list
    helm list -a
    helm install shop ./shop --replace --server-side=false
    ${CONFIG}
    helm status shop --show-resources
    helm history shop`,
  old: `
    kubectl create --field-manager helm -f old.json
    helm list
    ${METHOD}
    helm get values shop
    kubectl scale deployment shop --replicas 3
    helm upgrade shop ./shop --set web=true,data.size=null --wait
    ${METHOD}
    ${CONFIG}
    kubectl get deployment shop -o 'jsonpath={.spec.replicas}'
    helm rollback shop 1 --wait
    ${record(4)}
    ${CONFIG}
    helm upgrade shop ./shop --set web=true,data.color=null --server-side=true
    ${METHOD}
    ${CONFIG}
    helm rollback shop 2
    ${METHOD}
    kubectl get configmap shop -o 'jsonpath={.data}'
    helm history shop
    helm uninstall shop --wait`,
  wait: `
    helm install shop ./shop --set web=true,tag=nonexistent --rollback-on-failure --timeout 10s
    kubectl get deployments,secrets -o name
    helm install shop ./shop --set web=true --wait=legacy
    helm upgrade shop ./shop --set web=true,tag=nonexistent --atomic --timeout 15s
    helm upgrade shop ./shop --set web=true,tag=nonexistent,deadline=3 --wait
    helm upgrade shop ./shop --set-file extra=balancer.txt --wait=true
    helm upgrade shop ./shop --set-file extra=balancer.txt --wait=legacy --timeout 3s
    helm upgrade shop ./shop --set-file extra=claim.txt --wait --timeout 5s
    helm upgrade shop ./shop --set-file extra=claim.txt --wait=hookOnly
    helm upgrade shop ./shop --wait=soon
    helm install gizmos ./gizmos --dry-run=server
    helm install gizmos ./gizmos --wait
    helm upgrade shop ./shop --set-file extra=starting.txt --wait --timeout 5s
    helm upgrade shop ./shop --set-file extra=stalled.txt --wait
    helm upgrade shop ./shop --set job=1 --wait --wait-for-jobs
    helm history shop
    helm upgrade shop ./shop --set-file extra=held.txt
    helm uninstall shop --wait --timeout 5s`,
  hooks: `
    helm install shop ./shop --set hook=0
    ${show('job migrate', '{.status.succeeded}')}
    helm upgrade shop ./shop --set hook=1,data.color=red
    helm upgrade shop ./shop --set hook=1,data.color=red --wait=legacy
    kubectl get configmap shop -o 'jsonpath={.data}'
    helm rollback shop 1 --wait
    ${record(2)}
    helm history shop`,
};
