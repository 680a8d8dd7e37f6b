import { expect, it } from 'vitest';
import { createShopBench } from '../shop-bench.ts';

const backend = (name: string, port: object) => ({ service: { name, port } });
const RBAC = 'rbac.authorization.k8s.io';

it.each<[string, object]>([
  ['configmap a --from-file=conf', { data: { 'a.txt': 'one', 'b.txt': 'two' } }],
  [
    'configmap a --from-file=conf/a.txt --from-file=key=conf/b.txt --from-literal=url=a=b,c',
    { data: { 'a.txt': 'one', key: 'two', url: 'a=b,c' } },
  ],
  ['configmap a --from-env-file=app.env', { data: { A: '1', B: 'x=y' } }],
  [
    'secret generic a --type=kubernetes.io/basic-auth --from-literal=username=ada',
    { type: 'kubernetes.io/basic-auth', data: { username: 'YWRh' } },
  ],
  [
    'secret docker-registry a --docker-username=ada --docker-password=pw',
    {
      type: 'kubernetes.io/dockerconfigjson',
      data: { '.dockerconfigjson': btoa('{"auths":{"https://index.docker.io/v1/":{"username":"ada","password":"pw","auth":"YWRhOnB3"}}}') },
    },
  ],
  [
    'role a --verb=get,list --resource=pods,deployments,pods/log --resource-name=web',
    {
      rules: [
        { apiGroups: [''], resources: ['pods', 'pods/log'], resourceNames: ['web'], verbs: ['get', 'list'] },
        { apiGroups: ['apps'], resources: ['deployments'], resourceNames: ['web'], verbs: ['get', 'list'] },
      ],
    },
  ],
  ['clusterrole a --verb=get --non-resource-url=/metrics', { rules: [{ nonResourceURLs: ['/metrics'], verbs: ['get'] }] }],
  [
    'rolebinding a --clusterrole=view --user=ada --user=bob --group=dev --serviceaccount=ci:robot',
    {
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: 'view' },
      subjects: [
        { apiGroup: RBAC, kind: 'User', name: 'ada' },
        { apiGroup: RBAC, kind: 'User', name: 'bob' },
        { apiGroup: RBAC, kind: 'Group', name: 'dev' },
        { kind: 'ServiceAccount', name: 'robot', namespace: 'ci' },
      ],
    },
  ],
  [
    'quota a --hard=pods=2,limits.memory=1Gi --scopes=NotTerminating',
    { spec: { hard: { pods: '2', 'limits.memory': '1Gi' }, scopes: ['NotTerminating'] } },
  ],
  ['pdb a --selector=app=web --min-available=50%', { spec: { minAvailable: '50%', selector: { matchLabels: { app: 'web' } } } }],
  ['pdb a --selector=app=web --max-unavailable=1', { spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'web' } } } }],
  ['priorityclass a --value=10 --global-default --preemption-policy=Never', { value: 10, globalDefault: true, preemptionPolicy: 'Never' }],
  [
    "ingress a --rule='a.test/*=web:80,tls=cert' --rule=b.test/=blog:81 --rule=a.test/api=api:http --default-backend=other:82",
    {
      spec: {
        defaultBackend: backend('other', { number: 82 }),
        rules: [
          {
            host: 'a.test',
            http: {
              paths: [
                { path: '/', pathType: 'Prefix', backend: backend('web', { number: 80 }) },
                { path: '/api', pathType: 'Exact', backend: backend('api', { name: 'http' }) },
              ],
            },
          },
          { host: 'b.test', http: { paths: [{ path: '/', pathType: 'Exact', backend: backend('blog', { number: 81 }) }] } },
        ],
        tls: [{ hosts: ['a.test'], secretName: 'cert' }],
      },
    },
  ],
  [
    'service loadbalancer a --tcp=80:8080',
    { spec: { type: 'LoadBalancer', selector: { app: 'a' }, ports: [{ name: '80-8080', port: 80, protocol: 'TCP', targetPort: 8080 }] } },
  ],
])('create %s generates its fields', async (args, fields) => {
  const { bench, kubectl } = await createShopBench();
  await bench.run("mkdir conf; printf one > conf/a.txt; printf two > conf/b.txt; printf '# Settings\\nA=1\\n\\nB=x=y\\n' > app.env");
  expect(JSON.parse(await kubectl(`create ${args} --dry-run=client -o json`))).toEqual(expect.objectContaining(fields));
});

it.each([
  [
    'deployment a --image=ghcr.io/ada/shop:1 --image=redis:7',
    '{..containers[*].name} {..containers[*].image}',
    'shop redis ghcr.io/ada/shop:1 redis:7',
  ],
  ['deployment a --image=nginx --image=redis --port=80', '{..containers[0].ports}|{..containers[1].ports}', '[{"containerPort":80}]|'],
  ['deployment a --image=nginx --replicas=0', '{.metadata.namespace} {.spec.replicas}', 'shop 0'],
  ['cronjob a --image=busybox --schedule=@daily --restart=Never', '{..restartPolicy}', 'Never'],
])('create %s fills %s with %s', async (args, template, output) => {
  const { kubectl } = await createShopBench();
  expect(await kubectl(`create ${args} --dry-run=client -o 'jsonpath=${template}'`)).toBe(output);
});

it("create job --from copies the Job template of the namespace's CronJob", async () => {
  const { kubectl, serve, answer } = await createShopBench();
  serve('batch/v1', 'cronjobs', 'CronJob');
  const jobTemplate = { metadata: { labels: { app: 'report' } }, spec: { backoffLimit: 2 } };
  answer('GET /apis/batch/v1/namespaces/shop/cronjobs/nightly', { metadata: { name: 'nightly', uid: 'u' }, spec: { jobTemplate } });
  expect(JSON.parse(await kubectl('create job now --from=cronjob/nightly --dry-run=client -o json'))).toMatchObject({
    metadata: { name: 'now', labels: { app: 'report' }, ownerReferences: [{ kind: 'CronJob', name: 'nightly', uid: 'u' }] },
    spec: { backoffLimit: 2 },
  });
});

it('create token asks for the duration, the audiences and the bound object', async () => {
  const { kubectl, answer, requests } = await createShopBench();
  answer('POST /api/v1/namespaces/shop/serviceaccounts/robot/token', { status: { token: 'abc' } });
  expect(await kubectl('create token robot --duration=2h --audience=a --audience=b --bound-object-kind=Pod --bound-object-name=db')).toBe(
    'abc\n',
  );
  expect(requests('POST')[0]!.body.spec).toMatchObject({
    expirationSeconds: 7200,
    audiences: ['a', 'b'],
    boundObjectRef: { kind: 'Pod', name: 'db' },
  });
});
