/** Helm's repositories, packages and dependencies, and the lab's own charts. */
// @covers src/cluster/shells/helm-tools.ts
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openTerminal, preparedCluster, type Traveler } from '../../lab/snapshots/resumed.ts';

const LAB = 'https://charts.tabernetes.example';
let student: Traveler;

beforeAll(async () => {
  student = await preparedCluster('helm-repositories');
});
afterAll(async () => {
  expect(student.errors).toEqual([]);
  await student.lab.close();
});

/** Runs each line of the shell blocks in a section of the manual, and returns what they print. */
async function followManual(heading: string): Promise<string> {
  const section = readFileSync('docs/learn/HELM.md', 'utf8').split(`\n## ${heading}\n`)[1]!.split('\n## ')[0]!;
  let printed = '';
  for (const [, block] of section.matchAll(/```sh\n(.*?)\n```/gs)) {
    for (const line of block!.split('\n')) printed += await student.sh(line);
    await student.simulation.run(5_000);
  }
  return printed;
}

const versionsOf = async (flags: string): Promise<string[]> =>
  (JSON.parse(await student.sh(`helm search repo ${flags} -o json`)) as { name: string; version: string }[]).map(
    ({ name, version }) => `${name} ${version}`,
  );

test("a new workstation has no repository, and Helm leads to the lab's", async () => {
  for (const line of ['helm search repo nginx', 'helm repo update', 'helm show values bitnami/nginx'])
    expect(await student.run(line)).toMatchObject({
      exitCode: 1,
      stdout: '',
      stderr: expect.stringContaining(`helm repo add lab ${LAB}\n`),
    });
  expect(await student.run('helm repo list')).toMatchObject({ exitCode: 0, stderr: expect.stringContaining(`helm repo add lab ${LAB}\n`) });
  expect(await student.sh('helm repo list -o json')).toBe('[]\n');
});

test.each([
  ['repo add bitnami https://charts.bitnami.com/bitnami', "there's no Internet here, so upload the chart"],
  ['install web oci://registry-1.docker.io/bitnamicharts/nginx', "there's no Internet here"],
  ['pull nginx --repo https://charts.bitnami.com/bitnami', "there's no Internet here"],
  ['search hub wordpress --list-repo-url', "there's no Internet here"],
  ['plugin install diff --version 3', `the lab doesn't have "helm plugin"`],
  [`pull hello --repo ${LAB} --verify`, "the lab doesn't support --verify"],
  [`repo add wrong ${LAB}/stable`, `cannot be reached: failed to fetch ${LAB}/stable/index.yaml : 404 Not Found`],
  [`show chart hello --repo ${LAB} --version 9`, `chart "hello" version "9" not found in ${LAB} repository`],
  ['repo add lab', '"helm repo add" requires 2 arguments'],
  ['repo ad', 'Did you mean this?\n\tadd'],
  ['show values ./missing', 'path "./missing" not found'],
  ['create "my chart"', 'chart name must match the regular expression'],
])('helm %s fails with a reason', async (line, reason) => {
  expect(await student.run(`helm ${line}`)).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(reason) });
  expect(await student.sh('helm repo list -o json')).toBe('[]\n');
});

test("the manual's first commands install, upgrade, roll back and test a chart", async () => {
  const printed = await followManual('Install a chart');
  expect(printed).toMatch(/superseded\s+hello-1\.0\.0\s+1\.26 .*\n2.*deployed\s+hello-1\.2\.0\s+1\.28/);
  expect(printed).toMatch(/Phase:\s+Succeeded/);
  await student.sh('helm repo remove lab');
});

describe("with the lab's repository", () => {
  beforeAll(() => student.sh(`helm repo add lab ${LAB} && helm create tabbed && helm install weekly lab/hello`));
  afterAll(() => student.sh('helm repo remove lab'));

  test('a search lists the newest version, and prereleases only on request', async () => {
    expect(await versionsOf('NGINX')).toEqual(['lab/hello 1.2.0']);
    expect(await versionsOf('hello --devel')).toEqual(['lab/hello 2.0.0-rc.1']);
    expect(await versionsOf('hello -l --version "<1.2"')).toEqual(['lab/hello 1.1.0', 'lab/hello 1.0.0']);
    expect(await versionsOf('-r "(?i)redis"')).toEqual(['lab/redis 1.0.0', 'lab/webapp 1.1.0']);
  });

  test('curl and helm pull get the archive whose digest is in the index', async () => {
    const digest = (await student.sh(`curl -s ${LAB}/redis-1.0.0.tgz | sha256sum`)).slice(0, 64);
    expect(await student.sh(`curl -s ${LAB}/index.yaml`)).toContain(`digest: ${digest}`);
    expect(await student.sh('helm pull lab/redis -d pulled && sha256sum pulled/redis-1.0.0.tgz')).toContain(digest);
    await student.sh('helm pull lab/hello --untar && echo mine > hello/README.md');
    expect(await student.out('helm pull lab/hello --untar; cat hello/README.md')).toMatch(/already exists\nmine\n$/);
    await student.sh('rm -r hello');
  });

  test.each([
    ['chart lab/hello', /^apiVersion: v2\nappVersion: "1\.28"\n.*\nversion: 1\.2\.0\n\n$/s],
    ['chart lab/hello --version "~1.1"', /\nversion: 1\.1\.0\n/],
    ['chart lab/hello --devel', /\nversion: 2\.0\.0-rc\.1\n/],
    ['readme lab/hello', /^# hello\n/],
    ['crds lab/crontab', /^kind: CustomResourceDefinition$/m],
    ['all lab/hello', /^apiVersion: v2\n.*\n---\n# The first line of the page.*\n---\n# hello\n/s],
  ])('helm show %s prints that part', async (args, pattern) => {
    expect(await student.sh(`helm show ${args}`)).toMatch(pattern);
  });

  test('pull and package use the versions and directories that they are given', async () => {
    await student.sh('helm pull lab/hello --version 1.0.0 --untar --untardir old');
    expect(await student.sh('grep ^version old/hello/Chart.yaml')).toBe('version: 1.0.0\n');
    await student.sh('helm package old/hello --version 3.0.0 --app-version v9 -d old');
    expect(await student.sh('helm show chart old/hello-3.0.0.tgz | grep -E "^(appV|v)ersion"')).toBe('appVersion: v9\nversion: 3.0.0\n');
  });

  test('adding, updating and removing one repository leaves the others alone', async () => {
    const names = (): Promise<string> => student.sh("helm repo list -o json | jq -r '.[].name'");
    await student.sh(`helm repo add second ${LAB}`);
    expect(await student.sh(`helm repo add second ${LAB}`)).toBe('"second" already exists with the same configuration, skipping\n');
    expect(await student.out(`helm repo add second ${LAB}/stable`)).toContain('repository name (second) already exists');
    await student.sh(`helm repo add second ${LAB} --force-update`);
    expect(await names()).toBe('lab\nsecond\n');
    expect((await student.sh('helm repo update second')).match(/"\w+"/g)).toEqual(['"second"']);
    expect(await versionsOf('hello')).toEqual(['lab/hello 1.2.0', 'second/hello 1.2.0']);
    await student.sh('helm repo remove second');
    expect(await names()).toBe('lab\n');
    expect(await student.sh('helm search repo second')).toBe('No results found\n');
  });

  test("the lab's other charts run", async () => {
    await student.sh('helm install book lab/webapp --wait && helm upgrade book lab/webapp --version 1.0.0 --wait');
    expect(await student.sh('helm test book --logs')).toContain('["Helm deployed chart 1.0.0","Helm deployed chart 1.1.0"]');
    await student.sh('helm install cache lab/redis --set password=1234 --set persistence.enabled=true --wait');
    expect(await student.sh('kubectl exec cache-redis-0 -- redis-cli ping')).toBe('PONG\n');
    expect(await student.out('kubectl exec cache-redis-0 -- env -u REDISCLI_AUTH redis-cli ping')).toContain('NOAUTH');
    expect(await student.sh('helm install nightly lab/crontab >&2 && kubectl get crontabs')).toMatch(/nightly +0 3 \* \* \* +backup/);
    expect(await student.out('helm template web lab/hello --set replicaCount=many')).toContain('want integer');
  });

  test('the chart from helm create becomes ready, and a pod can serve it as a repository', async () => {
    await followManual('Write a chart');
    expect(await student.sh('helm test demo')).toMatch(/Phase:\s+Succeeded/);
    expect(await followManual('Serve a repository')).toContain('mine/demo');
    expect(await student.sh('helm show values mine/demo')).toBe(`${await student.sh('cat demo/values.yaml')}\n`);
    await student.sh('helm package demo --version 0.2.0 -d newer && helm repo index newer --merge site/index.yaml --url http://charts/');
    expect(await student.sh('grep tgz newer/index.yaml')).toBe('    - http://charts/demo-0.2.0.tgz\n    - demo-0.1.0.tgz\n');
    await student.sh('helm repo remove mine');
  });

  test('dependency update follows Chart.yaml, and dependency build follows the lock file', async () => {
    const depend = (version: string) =>
      student.sh(
        `echo '{apiVersion: v2, name: shop, version: 1.0.0, dependencies: [{name: hello, version: "${version}", repository: "@lab"}]}' > shop/Chart.yaml`,
      );
    await student.sh('mkdir shop');
    await depend('~1.1');
    expect(await student.out('helm package shop')).toContain('missing in charts/ directory: hello');
    await student.sh('helm dependency update shop && rm -r shop/charts && helm dependency build shop');
    expect(await student.sh('helm dependency list shop')).toMatch(/hello\s+~1\.1\s+@lab\s+ok/);
    await depend('^3');
    expect(await student.out('helm dependency build shop')).toContain('out of sync');
    expect(await student.out('helm dependency update shop; ls shop/charts')).toMatch(/can't get a valid version.*\nhello-1\.1\.0\.tgz\n$/);
    await depend('^1');
    expect(await student.sh('helm dependency update shop >&2; ls shop/charts')).toBe('hello-1.2.0.tgz\n');
    expect(await student.sh('rm -r shop/charts; helm template shop ./shop --dependency-update')).toContain('chart 1.2.0, nginx 1.28');
  });

  test.each([
    ['helm insta', 'helm install '],
    ['helm show values lab/he', 'lab/hello '],
    ['helm show values tab', 'tabbed'],
    ['helm status wee', 'weekly '],
    ['helm list -n kube-sy', 'kube-system '],
    ['helm pull --untard', '--untardir '],
  ])('Tab completes %s', async (typed, completed) => {
    const terminal = await openTerminal(student);
    expect(await terminal.press(`${typed}\t`)).toContain(completed);
  });
});
