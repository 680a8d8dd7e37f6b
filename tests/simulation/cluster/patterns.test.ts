/** Patterns that users give to the cluster's programs: Go's syntax, linear time, and the same answers after a restart. */
// @covers src/stdlib/load-regexps.ts
import { beforeAll, expect, test } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';
import { step } from '../step.ts';

let student: Student;
beforeAll(async () => {
  student = await resumedCluster('patterns', { controlPlanes: 1, workers: 1 });
});

const outputOf = (line: string): Promise<string> => student.sh(`{ ${line}\n} 2>&1; echo exit=$?`);
const create = (object: object): Promise<string> => outputOf(`kubectl create -f - <<'END'\n${JSON.stringify(object)}\nEND`);
const widget = (name: string, spec: object): Promise<string> =>
  create({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name }, spec });

test("a custom resource's patterns survive a restart and an edit in etcd", async () => {
  await step('definitions and policies use RE2, also in an API server that found them stored', async () => {
    const properties = {
      id: { type: 'string', pattern: '^([a-z0-9]+-?)*$' },
      mode: {
        type: 'string',
        maxLength: 20,
        'x-kubernetes-validations': [{ rule: 'self.matches("(?i)^fast$")', message: 'must be fast' }],
      },
    };
    const schema = { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties } } } };
    const names = { plural: 'widgets', kind: 'Widget' };
    await create({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'widgets.example.com' },
      spec: { group: 'example.com', scope: 'Namespaced', names, versions: [{ name: 'v1', served: true, storage: true, schema }] },
    });
    const policy = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'letters' } };
    const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }];
    const validations = [{ expression: 'object.metadata.name.matches("^([[:alpha:]]+)+$")', message: 'letters only' }];
    await create({ ...policy, kind: 'ValidatingAdmissionPolicy', spec: { matchConstraints: { resourceRules }, validations } });
    await create({ ...policy, kind: 'ValidatingAdmissionPolicyBinding', spec: { policyName: 'letters', validationActions: ['Deny'] } });

    const file = await student.lab.save();
    await student.lab.time.setRate(0);
    await student.lab.load(file);
    await student.settle(student.lab.ready);
    expect(await outputOf(`kubectl create secret generic ${'a'.repeat(50)}1`)).toContain('letters only');
    expect(await outputOf('kubectl create secret generic abc')).toContain('created');
    expect(await widget('good', { id: 'abc-123', mode: 'FAST' })).toContain('created');
    expect(await widget('bad', { id: `${'a1'.repeat(22)}_` })).toContain('spec.id in body should match');
    expect(await widget('slow', { mode: 'slow' })).toContain('must be fast');
  });

  await step('a stored definition with a pattern that Go refuses still validates, and can be deleted', async () => {
    const key = '/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.example.com';
    const pki = '/etc/kubernetes/pki/etcd';
    const etcdctl = `kubectl -n kube-system exec -i etcd-control-plane -- etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key`;
    await student.sh(`${etcdctl} get ${key} --print-value-only < /dev/null | sed 's/"pattern":"^/&(?!x)/' | tr -d '\\n' > stored`);
    await student.sh(`${etcdctl} put ${key} < stored && sleep 2`);
    expect(await widget('x', { id: 'x1' })).toContain("should match '^(?!x)([a-z0-9]+-?)*$'");
    expect(await widget('y', { id: 'y1' })).toContain('created');
    expect(await outputOf('kubectl label crd widgets.example.com a=b && kubectl delete crd widgets.example.com')).toMatch(
      /deleted\nexit=0/,
    );
  });
});

test("a node's pgrep answers a glob with one line", async () => {
  expect(await outputOf('ssh worker-1 "pgrep \'kube.*t\'"')).toMatch(/^\d+\n/);
  expect(await outputOf('ssh worker-1 "pgrep \'*let\'"')).toBe('pgrep: regex error: Invalid preceding regular expression\nexit=2\n');
});

test("Go's tools answer a malformed pattern with one line", async () => {
  const reason = 'error parsing regexp: missing argument to repetition operator: `*`';
  expect(await outputOf('ssh control-plane "crictl ps -q --name \'(?i)^ETCD$\'"')).toMatch(/^\w+\nexit=0/);
  expect(await outputOf('ssh control-plane "crictl ps --name \'*web\'"')).toContain(`level=fatal msg="${reason}"\nexit=1`);
  expect(await outputOf("kubectl proxy --accept-paths '*'")).toBe(`error: Error compiling re: ${reason}\nexit=1\n`);
  await student.sh('mkdir k && kubectl create configmap a --dry-run=client -o yaml > k/a.yaml');
  await student.sh(
    `echo '{"resources":["a.yaml"],"patches":[{"target":{"name":"*a"},"patch":"- {op: add, path: /data, value: {}}"}]}' > k/kustomization.yaml`,
  );
  expect(await outputOf('kubectl kustomize k')).toBe(`error: ${reason}\nexit=1\n`);
});

test("nginx reads PCRE, and CoreDNS reads Go's syntax", async () => {
  await student.sh('kubectl run web --image=nginx:1.27 --port=80 --expose && kubectl wait --for=condition=Ready pod/web');
  const configure = (pattern: string): Promise<string> =>
    student.sh(
      `echo 'server { location ~* "${pattern}" { return 200 hit; } }' | kubectl exec -i web -- tee /etc/nginx/conf.d/default.conf`,
    );
  await configure('(a');
  expect(await outputOf('kubectl exec web -- nginx -t')).toContain('pcre2_compile() failed: missing closing parenthesis in "(a"');
  await student.sh(
    "echo 'server { location / { proxy_pass http://api:8080; } }' | kubectl exec -i web -- tee /etc/nginx/conf.d/default.conf",
  );
  expect(await outputOf('kubectl exec web -- nginx -t')).toContain('host not found in upstream "api" in /etc/nginx/conf.d/default.conf:1');
  await configure('^/(?!b)(a+)+$');
  await student.sh('kubectl exec web -- nginx -s reload');
  await student.sh(
    "kubectl -n kube-system get configmap coredns -o yaml | sed 's/^\\( *\\)errors$/&\\n\\1rewrite name regex (?i)^(?P<n>[[:alpha:]]+)[.]TEST[.]$ {1}.default.svc.cluster.local/' | kubectl replace -f -",
  );
  await student.sh(
    'kubectl -n kube-system rollout restart deployment/coredns && kubectl -n kube-system rollout status deployment/coredns && sleep 10',
  );
  expect(await student.sh('kubectl exec web -- curl -s web.test/AAA')).toBe('hit');
  expect(await student.sh(`kubectl exec web -- curl -s web.test/${'a'.repeat(50)}_`)).toContain('404 Not Found');
});
