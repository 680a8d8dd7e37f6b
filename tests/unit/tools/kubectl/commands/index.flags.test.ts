/** Flags whose behavior was compared with the real kubectl 1.33, against a fake API server. */
// @covers src/tools/kubectl/commands/debug/custom-profile.ts
// @covers src/tools/kubectl/commands/debug/profiles.ts
import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createKubectlBench } from '../kubectl-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createKubectlBench());
  await bench.run('kubectl create deployment web --image=nginx --dry-run=client -o yaml > web.yaml; kubectl apply -f web.yaml');
});
const field = async (object: string, path: string): Promise<string> =>
  (await bench.run(`kubectl get ${object} -o jsonpath='{${path}}'`)).stdout;

describe('other flags', () => {
  it.each([
    ['rollout restart deploy --all', 'unknown flag: --all'],
    ['rollout restart deploy web -o nonsense', 'unable to match a printer'],
    ['logs -A web', "unknown shorthand flag: 'A'"],
    ['create token a --bound-object-name=b', '--bound-object-name can only be set if --bound-object-kind is provided'],
    ['create token a --bound-object-kind=Pod', '--bound-object-name is required'],
    ['create token a --duration=1500ms', '--duration cannot be expressed in units less than seconds'],
    ['edit deploy -l app=web', "unknown shorthand flag: 'l'"],
    ['proxy --www=.', "error: the lab doesn't support --www: its proxy serves no files"],
    ['get pods --as-group=x', 'error: requesting uid, groups or user-extra for kubernetes-admin without impersonating a user'],
    ['get pods --client-certificate=missing', 'unable to read client-cert /home/student/missing'],
    ['patch deploy web --local -p {}', 'cannot specify --local and server resources'],
    ['apply -f web.yaml --subresource=status', '--subresource can only be specified for --server-side'],
    ['logs deploy/web --pod-running-timeout=0s', '--pod-running-timeout must be higher than zero'],
    ['config view --merge=false', 'if merge==false a precise file must be specified'],
    ['run a --image=b --port=abc', '--port must be a number'],
  ])('refuses kubectl %s before it writes', async (line, message) => {
    api.seen.length = 0;
    const { stderr, code } = await bench.run(`kubectl ${line}`);
    expect(stderr).toContain(message);
    expect(code).toBe(1);
    expect(api.seen.filter(({ method }) => method !== 'GET')).toEqual([]);
  });

  it.each([
    ['run a --image=b --force --grace-period=0', 'pod/a created\n'],
    [`patch -f web.yaml --local -p '{"spec":{"replicas":3}}' -o jsonpath={.spec.replicas}`, '3'],
    [`create service clusterip a --tcp=80 --tcp=81:81 --dry-run=client -o 'jsonpath={.spec.ports[*].name}'`, '80 81-81'],
    ['wait deploy web --for=jsonpath={.kind}=Deployment -o name', 'deployment.apps/web\n'],
    ['get deploy web -o name --profile=none --disable-compression', 'deployment.apps/web\n'],
  ])('runs kubectl %s', async (line, stdout) => {
    expect(await bench.run(`kubectl ${line}`)).toMatchObject({ stdout, stderr: '', code: 0 });
  });

  it('warns about a flag that has no effect, and runs the command', async () => {
    const { stdout, stderr } = await bench.run('kubectl get deploy -o name --vmodule=a=1');
    expect(stderr).toBe("Warning: the lab doesn't support --vmodule and ignores it: only -v sets the log level\n");
    expect(stdout).toBe('deployment.apps/web\n');
  });

  it('prints a TokenRequest and watched Events in the format of -o', async () => {
    const request = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', metadata: { name: 'a' }, status: { token: 'b' } };
    api.answers.set('POST /api/v1/namespaces/default/serviceaccounts/a/token', () => ({
      status: 201,
      headers: [],
      body: JSON.stringify(request),
    }));
    expect((await bench.run('kubectl create token a -o name')).stdout).toBe('tokenrequest.authentication.k8s.io/a\n');
    const event = (name: string): object => ({ metadata: { name }, involvedObject: {} });
    api.answers.set('GET /api/v1/namespaces/default/events', ({ path }) => {
      const body = path.includes('watch=true') ? { type: 'ADDED', object: event('new') } : { metadata: {}, items: [event('old')] };
      return { status: 200, headers: [], body: `${JSON.stringify(body)}\n` };
    });
    expect((await bench.run('kubectl events -w -o name')).stdout).toBe('event/old\nevent/new\n');
  });

  it('refuses to force conflicts in a client-side diff', async () => {
    const stderr = 'error: --force-conflicts only works with --server-side\n';
    expect(await bench.run('kubectl diff -f web.yaml --force-conflicts')).toMatchObject({ stderr, code: 2 });
  });

  it('reads every page of a list', async () => {
    api.answers.set('GET /api/v1/namespaces/default/events', ({ path }) => {
      const isFirst = !path.includes('continue=next');
      const items = [
        { metadata: { name: 'e' }, involvedObject: { kind: 'Pod', name: 'a' }, message: isFirst ? 'first page' : 'second page' },
      ];
      return { status: 200, headers: [], body: JSON.stringify({ metadata: isFirst ? { continue: 'next' } : {}, items }) };
    });
    expect((await bench.run('kubectl events --chunk-size=1')).stdout).toMatch(/first page\n.*second page\n/);
    expect(api.seen.at(-1)?.path).toContain('limit=1');
  });

  it('copies a pod without probes and annotations unless debug is asked to keep them', async () => {
    const containers = [{ name: 'a', image: 'a', livenessProbe: { exec: {} }, readinessProbe: { exec: {} } }];
    const metadata = { name: 'a', namespace: 'default', annotations: { a: 'b' } };
    api.objects.set('pods/default/a', { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers } });
    await bench.run("echo 'workingDir: /tmp' > custom.yaml");
    await bench.run('kubectl debug a --copy-to=b --image=x -c x --profile=general --keep-readiness --custom=custom.yaml');
    expect(await field('pod b', '.metadata.annotations}|{..livenessProbe}|{..readinessProbe}|{.spec.containers[1].workingDir')).toBe(
      '||{"exec":{}}|/tmp',
    );
  });
});
