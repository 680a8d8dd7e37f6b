/** A chart, and scenarios that use it. `helm-releases.ts` runs them with the real Helm and the lab's. */

const hook = (name: string, annotations: string, command: string): string => `apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-${name}
  annotations: { ${annotations} }
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: hook, image: 'busybox:1.36', command: [sh, -c, '${command}'] }]
`;

const when = (condition: string, ...documents: string[]): string => `{{- if ${condition} }}\n${documents.join('---\n')}{{- end }}\n`;

/** The files in the working directory, by path. */
export const FILES: Readonly<Record<string, string>> = {
  'app/Chart.yaml': 'apiVersion: v2\nname: app\nversion: 0.1.0\nappVersion: "1.27"\nannotations: { team: web }\n',
  'app/values.yaml': 'color: blue\nsize: 1\nprobe: 80\n',
  'app/crds/widget.yaml': `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Widget, plural: widgets }
  versions:
    - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }
`,
  'app/templates/NOTES.txt': 'Revision {{ .Release.Revision }} is {{ .Values.color }}.\n',
  'app/templates/config.yaml': `apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Values.configName | default .Release.Name }}
data:
  color: {{ .Values.color }}
  size: {{ .Values.size | quote }}
  before: {{ dig "data" "color" "none" (lookup "v1" "ConfigMap" .Release.Namespace .Release.Name) }}
`,
  'app/templates/extra.yaml': '{{ .Values.extra }}\n',
  'app/templates/widget.yaml': when(
    '.Values.widget',
    'apiVersion: example.com/v1\nkind: Widget\nmetadata: { name: {{ .Release.Name }} }\nspec: {{ toJson .Values.widget }}\n',
  ),
  'app/templates/secret.yaml': when(
    '.Values.secret',
    'apiVersion: v1\nkind: Secret\nmetadata: { name: {{ .Release.Name }}, annotations: { helm.sh/resource-policy: {{ .Values.secret }} } }\n',
  ),
  'app/templates/deployment.yaml': when(
    '.Values.web',
    `apiVersion: apps/v1
kind: Deployment
metadata: { name: {{ .Release.Name }} }
spec:
  selector: { matchLabels: { app: {{ .Values.web }} } }
  template:
    metadata: { labels: { app: {{ .Values.web }} } }
    spec:
      containers: [{ name: web, image: 'nginx:1.27', readinessProbe: { periodSeconds: 1, tcpSocket: { port: {{ .Values.probe }} } } }]
`,
  ),
  'app/templates/job.yaml': when('.Values.job', hook('job', '', 'sleep {{ .Values.job }}')),
  'app/templates/hooks.yaml': when(
    '.Values.hooks',
    hook(
      'a',
      `helm.sh/hook: 'pre-install,pre-upgrade,pre-rollback', helm.sh/hook-weight: '5', helm.sh/hook-output-log-policy: 'hook-succeeded,hook-failed'`,
      'echo second; {{ .Values.hooks }}',
    ),
    hook(
      'b',
      `helm.sh/hook: 'pre-install,pre-upgrade', helm.sh/hook-weight: '-1', helm.sh/hook-delete-policy: hook-succeeded`,
      'echo first',
    ),
    `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: farewell, annotations: { helm.sh/hook: post-delete } }\n`,
  ),
  'app/templates/test.yaml': when(
    '.Values.test',
    `apiVersion: v1
kind: Pod
metadata: { name: check, annotations: { helm.sh/hook: test } }
spec:
  restartPolicy: Never
  containers: [{ name: check, image: 'busybox:1.36', command: [sh, -c, 'echo checked; {{ .Values.test }}'] }]
`,
  ),
  'no-kind.txt': 'foo: bar',
  'unknown-kind.txt': 'apiVersion: example.com/v1\nkind: Gadget\nmetadata: { name: one }',
  'number-label.txt': 'apiVersion: v1\nkind: Secret\nmetadata: { name: one, labels: { version: 1 } }',
  'no-ports.txt': 'apiVersion: v1\nkind: Service\nmetadata: { name: one }\nspec: { type: NodePort }',
};

const data = (name: string): string => `kubectl get configmap ${name} -o 'jsonpath={.data}{.metadata.labels}{.metadata.annotations}'`;

/** Each scenario runs in the namespace of its name. A line that ends in ^C is interrupted once its revision is pending. */
export const SCENARIOS: Readonly<Record<string, string>> = {
  lifecycle: `
    helm install one ./app
    helm install one ./app --create-namespace --set color=red -l team=a
    ${data('one')}
    helm upgrade one ./app --set size=2
    helm get values one
    helm upgrade one ./app
    helm upgrade one ./app --reuse-values --set color=green --description Greener
    helm get values one -o json
    helm get values one --all --revision 1
    kubectl patch configmap one -p '{"data":{"color":"pink","added":"by hand"}}'
    helm upgrade one ./app --reset-then-reuse-values --set size=null --force-conflicts
    ${data('one')}
    helm upgrade one ./app --reset-values --force-replace --server-side=false
    ${data('one')}
    helm get values one
    helm rollback one 1
    ${data('one')}
    helm rollback one --history-max 4
    helm history one
    helm history one --max 1 -o json
    helm get all one
    helm get manifest one --revision 7
    helm get notes one
    helm get metadata one
    helm get metadata one -o yaml
    helm status one
    helm status one -o json
    helm upgrade --install two ./app -o yaml --dry-run=server --set configName=other
    helm upgrade --install two ./app --set secret=keep,widget.a=1,widget.b=2
    helm upgrade two ./app --set secret=keep,widget.a=3 --dry-run=client --hide-secret
    helm upgrade two ./app --set secret=keep,widget.a=3
    kubectl get widget two -o 'jsonpath={.spec}'
    helm list
    helm list -r -o yaml --time-format 2006
    helm list -q -l team=a
    helm list -q --filter ^t.o$ -o json
    helm list --superseded -q --offset 1 --max 3
    helm uninstall two one --keep-history
    kubectl get configmaps,secrets,widgets -o name
    helm list
    helm list --deployed
    helm upgrade one ./app
    helm uninstall one --keep-history
    helm rollback one 7
    helm upgrade --install two ./app --set secret=keep
    helm history two
    helm uninstall one two --wait
    kubectl get configmaps,secrets -o name`,
  mistakes: `
    helm install ./app
    helm install One ./app
    helm install one ./app -g
    helm install one ./app --create-namespace
    helm install one ./app
    helm install two ./app --set configName=one
    kubectl create configmap mine
    helm upgrade one ./app --set configName=mine
    helm upgrade one ./app --set configName=mine --take-ownership
    ${data('mine')}
    helm install two ./app --set-file extra=no-kind.txt
    helm install two ./app --set-file extra=unknown-kind.txt
    helm install two ./app --set-file extra=number-label.txt
    helm upgrade one ./app --set-file extra=unknown-kind.txt
    helm install two ./app --set-file extra=no-ports.txt
    helm history two
    helm install two ./app
    helm install two ./app --replace
    helm upgrade two ./app --set secret=x --set-file extra=no-ports.txt --cleanup-on-fail
    kubectl get configmaps,secrets -o name
    helm list
    helm upgrade three ./app
    helm install three ./app -l owner=me
    helm install three ./app --dry-run=maybe
    helm install three ./app --hide-secret
    helm rollback one 9
    helm rollback one first
    helm status three
    helm get values one --revision 9
    helm uninstall three
    helm uninstall three --ignore-not-found
    helm list -o xml`,
  waiting: `
    helm install one ./app --create-namespace --set web=a,probe=81 --rollback-on-failure --timeout 10s
    kubectl get deployments,secrets -o name
    helm install one ./app --set web=a,job=3 --wait --wait-for-jobs
    kubectl get deployment/one job/one-job -o 'jsonpath={..status.readyReplicas} {..status.succeeded}'
    helm upgrade one ./app --set web=b
    helm upgrade one ./app --set web=a,probe=81 --wait --timeout 10s
    helm rollback one 1 --wait
    helm upgrade one ./app --set web=a,probe=82 --rollback-on-failure --timeout 20s
    helm upgrade one ./app --set web=a,probe=83 --wait ^C
    helm rollback one 3 --wait ^C
    helm upgrade one ./app
    helm list --pending
    helm rollback one 1
    helm history one -o yaml
    helm install two ./app --set web=b,probe=81 --wait ^C
    helm history two`,
  hooks: `
    helm install one ./app --create-namespace --set hooks=true,test=true
    kubectl get jobs -o name
    helm test one --logs
    helm upgrade one ./app --set-string hooks=false,test=false
    kubectl get jobs -o name
    helm upgrade one ./app --set-string hooks=false,test=false --no-hooks
    helm test one --filter !name=check
    helm test one
    helm rollback one 1
    helm get hooks one
    helm status one -o yaml
    helm uninstall one
    kubectl get jobs,configmaps -o name
    helm install two ./app --set-string hooks=false
    helm history two -o json`,
};
