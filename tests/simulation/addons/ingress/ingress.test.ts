/** The ingress add-on from the workstation: routes, TLS, annotations, nginx' own answers, and the admission webhook with its Jobs. */
// @covers src/addons/base
// @covers src/addons/proxy
// @covers src/cluster/lazy/pattern-programs.ts
// @covers src/os/shell/programs/net
import { beforeAll, describe, expect, it } from 'vitest';
import { TEN_YEARS_MS } from '../../../fixtures/old-clusters/index.ts';
import { openLater } from '../../open-later.ts';
import { resumedCluster, type Student } from '../../student.ts';
import { step } from '../../step.ts';
import { undoAfterTest } from '../../undo.ts';

const K = 'kubectl -n ingress-nginx';
/** Of `bar`, by `openssl passwd -apr1`. */
const HASH = '$apr1$qgZV/vss$iu7P5Btt5UnoO5YPREHKq0';
const ingress = (name: string, rules: string, ...annotations: string[]): string =>
  [
    `kubectl create ingress ${name}`,
    ...rules.split(' ').map((rule) => `--rule='${rule}'`),
    ...annotations.map((each) => `--annotation='nginx.ingress.kubernetes.io/${each}'`),
  ].join(' ');

describe('the ingress add-on', () => {
  let student: Student;
  const curl = (url: string, more = ''): Promise<string> => student.sh(`curl -sSi ${more} '${url}' 2>&1 || true`);
  const ask = (url: string, more = ''): Promise<string> => student.sh(`curl -sSi ${more} -H 'Host: ${url.replace('/', "' $IP'/")}'`);
  const apply = (object: object): Promise<string> => student.sh(`echo '${JSON.stringify(object)}' | kubectl apply -f -`);
  const podsOf = async (url: string, more = ''): Promise<string[]> => {
    const pods = new Set<string>();
    for (let count = 0; count < 16; count++) pods.add(/served by (\w+)/.exec(await ask(url, more))![1]!);
    return [...pods].sort();
  };

  beforeAll(async () => {
    student = await resumedCluster('ingress', { controlPlanes: 1, workers: 1 });
    for (const line of [
      'kubectl apply -f addons/ingress.yaml',
      'for p in a b; do kubectl run $p --image=kicbase/echo-server:1.0 -l app=both,run=$p; kubectl expose pod $p --port=80 --target-port=8080; done',
      'kubectl create service clusterip both --tcp=80:8080,81:81',
      'openssl req -x509 -nodes -newkey rsa:1024 -keyout key -out crt -subj /CN=tls.test -addext subjectAltName=DNS:tls.test',
      'kubectl create secret tls tls --key key --cert crt',
      `kubectl create secret generic users --from-literal='auth=foo:${HASH}'`,
      ingress(
        'web',
        'web.test/a*=a:80 web.test/a/b=b:80 web.test/shut=both:81 web.test/none=none:80 *.wild.test/*=b:80',
        'enable-cors=true',
      ),
      ingress('tls', 'tls.test/*=a:80,tls=tls fake.test/*=a:80,tls=missing'),
      ingress('rewrite', 'rewrite.test/api(/|$)(.*)=a:80', 'rewrite-target=/$2', 'app-root=/api'),
      `${ingress('fallback', 'fallback.test/a=a:80')} --default-backend=b:80`,
      `${ingress('other', 'other.test/*=a:80')} --class=other`,
      ingress('moved', 'moved.test/*=a:80', 'permanent-redirect=http://web.test/a'),
      ingress('auth', 'auth.test/*=a:80', 'auth-type=basic', 'auth-secret=users', 'auth-realm=Staff', 'whitelist-source-range=0.0.0.0/0'),
      ingress('office', 'office.test/*=a:80', 'whitelist-source-range=192.0.2.0/24'),
      ingress('sticky', 'sticky.test/*=both:80', 'affinity=cookie'),
      ingress('main', 'canary.test/*=a:80'),
      ingress('canary', 'canary.test/*=b:80', 'canary=true', 'canary-weight=50', 'canary-by-header=New'),
      ingress('plain', 'plain.test/*=a:80,tls=tls', 'ssl-redirect=false', 'upstream-vhost=inner.test'),
      ingress('forced', 'forced.test/*=a:80', 'force-ssl-redirect=true'),
      ingress('away', 'away.test/*=a:80', 'temporal-redirect=http://web.test/a'),
      ingress('denied', 'denied.test/*=a:80', 'denylist-source-range=192.0.2.1,10.0.0.0/8'),
      ingress('named', 'named.test/*=a:80', 'affinity=cookie', 'session-cookie-name=route', 'session-cookie-max-age=60'),
      ingress('stable', 'beta.test/*=a:80 all.test/*=a:80 broken.test/*=a:80'),
      ingress(
        'beta',
        'beta.test/*=b:80',
        'canary=true',
        'canary-by-header=Track',
        'canary-by-header-value=beta',
        'canary-by-cookie=tester',
      ),
      ingress(
        'all',
        'all.test/*=b:80 broken.test/*=none:80',
        'canary=true',
        'canary-weight=10',
        'canary-weight-total=10',
        'canary-by-header=New',
      ),
      `${K} rollout status deploy/ingress-nginx-controller && kubectl wait --for=condition=Ready pod --all && sleep 2`,
      "IP=$(kubectl get ingress web -o jsonpath='{.status.loadBalancer.ingress[0].ip}')",
    ])
      await student.sh(line);
  });

  it.each([
    ['web.test/a/x', '', /by a.*Host: web.test.*X-Forwarded-Proto: http\n/s],
    ['web.test/a/b', '', /by b/],
    ['web.test/a/b/', '', /by a/],
    ['web.test/ab', '', /<h1>404 Not Found/],
    ['web.test/shut', '', /<h1>502 Bad Gateway/],
    ['web.test/none', '', /<h1>503 Service Temporarily Unavailable/],
    ['x.wild.test/', '-d said', /by b.*POST.*said/s],
    ['x.y.wild.test/', '', /<h1>404/],
    ['other.test/', '', /<h1>404/],
    ['fallback.test/x', '', /by b/],
    ['tls.test/x', '', /1.1 308 Permanent.*Location: https:..tls.test.x/s],
    ['rewrite.test/API/x?y=1', '', /GET \/x\?y=1 /],
    ['rewrite.test/', '', /1.1 302.*rewrite.test\/api/s],
    ['moved.test/', '', /1.1 301.*web.test\/a/s],
    ['auth.test/', '', /<h1>401/],
    ['auth.test/', '-u foo:baz', /<h1>401/],
    ['auth.test/', '-u foo:bar', /by a/],
    ['auth.test/', '', /WWW-Authenticate: Basic realm="Staff"/i],
    ['WEB.test:80/a?x=1', '', /by a.*GET \/a\?x=1 /s],
    ['web.test/a', '-X DELETE -H "Color: blue"', /DELETE \/a .*Color: blue\n/s],
    ['web.test/a', '', /X-Forwarded-Host: web.test\n.*X-Forwarded-Port: 80\n/s],
    ['plain.test/', '', /by a.*\nHost: inner.test\n/s],
    ['forced.test/x?y=1', '', /1.1 308.*Location: https:..forced.test.x\?y=1\r/s],
    ['away.test/', '', /1.1 302.*Location: http:..web.test\/a\r/s],
    ['denied.test/', '', /<h1>403/],
    ['named.test/', '', /Set-Cookie: route=[\w-]+; Max-Age=60; Path=\/; HttpOnly/i],
    ['beta.test/', '-H "Track: beta"', /by b/],
    ['beta.test/', '-H "Track: always"', /by a/],
    ['beta.test/', '-H "Cookie: theme=dark; tester=always"', /by b/],
    ['all.test/', '', /by b/],
    ['all.test/', '-H "New: never"', /by a/],
    ['broken.test/', '', /by a/],
    ['office.test/', '', /<h1>403/],
  ])('answers %s %s with %s', async (url, more, answer) => expect(await ask(url, more)).toMatch(answer));

  it('chooses the certificate by name', async () => {
    expect(await curl('https://tls.test', '--cacert crt --resolve tls.test:443:$IP')).toContain('X-Forwarded-Proto: https');
    expect(await curl('https://tls.test', '-v --cacert crt --connect-to tls.test:443:worker-1:')).toMatch(
      /^\* {3}Trying [\d.]+:443\.\.\.\n\* SSL connection using TLSv1\.3\n\* Server certificate:\n\* {2}subject: CN=tls.test\n.*\n> GET /,
    );
    expect(await student.sh('openssl s_client -connect $IP:443 -servername tls.test < /dev/null')).toContain('subject=CN = tls.test');
    await student.sh('echo "$IP fake.test" | sudo tee -a /etc/hosts');
    expect(await curl('https://fake.test', '--cacert crt')).toContain('(60)');
    expect(await curl('https://fake.test:30443', '-k')).toContain('by a');
  });

  it('shares requests out by turn, cookie, weight and header', async () => {
    expect(await podsOf('sticky.test/')).toEqual(['a', 'b']);
    expect(await podsOf('sticky.test/', `-H 'Cookie: ${/INGRESSCOOKIE=\w+/.exec(await ask('sticky.test/'))![0]}'`)).toHaveLength(1);
    expect(await podsOf('canary.test/')).toEqual(['a', 'b']);
    expect(await podsOf('canary.test/', '-H "New: always"')).toEqual(['b']);
  });

  it('follows an Ingress that is edited, and then deleted', async () => {
    await student.sh(`${ingress('brief', 'brief.test/*=a:80')} && sleep 1`);
    expect(await ask('brief.test/')).toContain('by a');
    await student.sh(`${ingress('brief', 'brief.test/*=b:80')} --dry-run=client -o yaml | kubectl replace -f - && sleep 1`);
    expect(await ask('brief.test/')).toContain('by b');
    await student.sh('kubectl delete ingress brief && sleep 1');
    expect(await ask('brief.test/')).toContain('<h1>404');
  });

  it("gives no address to another class's Ingress", async () => {
    expect(await student.sh('kubectl get ingress other -o jsonpath={.status}')).toBe('{"loadBalancer":{}}');
  });

  it('times out behind a policy, and tells what it did', async () => {
    await ask('web.test/a/x');
    await apply({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'deny' }, spec: { podSelector: {} } });
    await student.sh('sleep 2');
    expect(await ask('web.test/a')).toContain('<h1>504 Gateway Time-out');
    const log = await student.sh(`${K} logs deploy/ingress-nginx-controller`);
    expect(log).toMatch(/"GET \/a\/x HTTP\/1.1" 200 \d+ "-" "curl\S+ \d+ \S+ \[default-a-80\] \[\] \S+:8080/);
    expect(log).toContain('enable-cors has no effect here');
    expect(await student.sh('kubectl describe ingress web')).toContain('Scheduled for sync');
    await student.sh('kubectl delete networkpolicy deny; sleep 2');
  });

  it('has an admission webhook that works for years', async () => {
    await undoAfterTest(student);

    await step('refuses a second Ingress for a path, with a webhook that Jobs gave its certificate', async () => {
      const rules = [{ apiGroups: ['networking.k8s.io'], apiVersions: ['v1'], operations: ['CREATE', 'UPDATE'], resources: ['ingresses'] }];
      const clientConfig = { service: { name: 'hook', namespace: 'ingress-nginx', path: '/networking/v1/ingresses' } };
      const webhooks = [
        { name: 'validate.nginx.ingress.kubernetes.io', admissionReviewVersions: ['v1'], sideEffects: 'None', rules, clientConfig },
      ];
      await apply({
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: 'ValidatingWebhookConfiguration',
        metadata: { name: 'hook' },
        webhooks,
      });
      const container = {
        name: 'controller',
        image: `registry.k8s.io/ingress-nginx/controller:v1.12.1@sha256:${'d2'.repeat(32)}`,
        args: [
          '/nginx-ingress-controller',
          '--validating-webhook=:8443',
          '--validating-webhook-certificate=/tls/cert',
          '--validating-webhook-key=/tls/key',
        ],
        securityContext: { runAsUser: 101, runAsNonRoot: true, capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } },
        lifecycle: { preStop: { exec: { command: ['/wait-shutdown'] } } },
        volumeMounts: [{ name: 'tls', mountPath: '/tls/' }],
      };
      const spec = { containers: [container], volumes: [{ name: 'tls', secret: { secretName: 'hook' } }] };
      const certgen =
        '--image=registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.5.2 -- /kube-webhook-certgen --namespace=ingress-nginx --secret-name=hook';
      for (const line of [
        'kubectl create clusterrolebinding certgen --clusterrole=cluster-admin --serviceaccount=ingress-nginx:default',
        `${K} patch deploy ingress-nginx-controller -p '${JSON.stringify({ spec: { template: { spec } } })}'`,
        `${K} expose deploy ingress-nginx-controller --name=hook --port=443 --target-port=8443`,
        `${K} create job create ${certgen} create --host=hook.ingress-nginx.svc`,
        `${K} create job patch ${certgen} patch --webhook-name=hook --patch-mutating=false`,
        `${K} wait --for=condition=Complete job --all --timeout=50s`,
        `${K} rollout status deploy/ingress-nginx-controller && sleep 2`,
        ingress('fine', 'fine.test/*=a:80'),
      ])
        await student.sh(line);
      await expect(student.sh(ingress('again', 'web.test/a*=b:80'))).rejects.toThrow(
        'host "web.test" and path "/a" is already defined in ingress default/web',
      );
      expect(await student.sh(`${K} delete pod --all && ${K} get events`)).not.toContain('FailedPreStopHook');
    });

    await step('keeps its webhook when the cluster opens after the generated certificates have expired', async () => {
      await openLater(student, await student.lab.save(), TEN_YEARS_MS);
      await student.sh(`${K} rollout status deploy/ingress-nginx-controller && sleep 2`);
      await expect(student.sh(ingress('later', 'web.test/a*=b:80'))).rejects.toThrow('is already defined in ingress default/web');
    });
  });
});
