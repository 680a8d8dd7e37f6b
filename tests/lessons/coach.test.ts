/** The coach, "Reset this step" and "Your turn" in a teacher's lesson that says nothing about any of them. */
// @covers src/lab/api/classroom.ts
// @covers src/lessons
// @covers src/lessons/engine/coach/objects.ts
// @covers src/lessons/engine/passed-step.ts
import { resultsText } from '#lessons';
import type { LabEvents } from '#lab';
import { expect, onTestFinished, test } from 'vitest';
import { migrateAttemptState } from '../../src/lessons/engine/attempts/attempt-migrations.ts';
import type { CommandLog } from '../../src/lessons/engine/command-log.ts';
import { typeCommand } from './mistakes.ts';
import { visit } from './visit.ts';

const LESSON = `---
id: own
title: Own
minutes: 5
cluster: { controlPlanes: 1, workers: 2 }
setup:
  - kubectl create configmap settings
---
## Create
~~~sh
kubectl create deployment hello --image=nginx:1.27
~~~
~~~checks
made: { says: Create it, when: 'deployments.exists(d, d.metadata.namespace == "default")' }
~~~
~~~solution
- kubectl create deployment hello --image=nginx:1.27
~~~
## Scale
~~~guess
choices: { a: A, b: B }
truth: a
~~~
~~~sh
kubectl get configmap settings
kubectl scale deployment hello --replicas=2
~~~
~~~checks
scaled: { says: Scale it, when: 'deployments.exists(d, d.metadata.name == "hello" && d.spec.replicas == 2)' }
~~~
~~~solution
- kubectl get configmap settings
- kubectl scale deployment hello --replicas=2
~~~
## Lose a worker
~~~checks
lost: { says: Power one off, when: 'machines.exists(m, m.name.startsWith("worker") && m.power == "off")' }
again: { says: Scale it, after: lost, when: 'deployments.exists(d, d.spec.replicas == 3)' }
~~~
~~~solution
- { fault: power-off, machine: worker-1 }
- kubectl scale deployment hello --replicas=3
~~~
## Your turn
~~~task
setup:
  - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
    body:
      metadata: { name: teapots.example.com }
      spec:
        group: example.com
        scope: Cluster
        names: { plural: teapots, kind: Teapot }
        versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
  - kubectl wait crd teapots.example.com --for=condition=Established
~~~
~~~checks
brewed: { says: Create a teapot, when: 'teapots.exists(t, t.metadata.name == "green")' }
~~~
~~~solution
- { request: POST /apis/example.com/v1/teapots, body: { apiVersion: example.com/v1, kind: Teapot, metadata: { name: green } } }
~~~
`;

async function open(step?: number, text = LESSON) {
  const device = { nowMs: 0, files: { 'own.md': text } };
  const learner = await visit(device, undefined, false);
  onTestFinished(() => learner.lab.close());
  await learner.settle(learner.lab.lessons.open('own.md', step));
  const session = () => learner.course().present!.session;
  const after = async (ms: number) => (await learner.advance(ms), session().state.advice);
  const typed = async (line: string) => (await typeCommand(learner, line), after(1_500));
  return { ...learner, device, session, after, typed };
}

test('a selector that matches nothing is named until the learner tries again', async () => {
  const { typed } = await open();
  await typed('kubectl delete pods -n default -l env=tset');
  expect(await typed('kubectl get pods')).toMatchObject({ kind: 'no-match', selector: 'env=tset', namespace: 'default' });
  expect(await typed('kubectl delete pod none --ignore-not-found')).toBeUndefined();
  expect(await typed('kubectl delete pods --field-selector status.phase=Failed')).toMatchObject({ selector: 'status.phase=Failed' });
  expect(await typed('curl localhost:8001')).toMatchObject({ reason: 'closed-port', name: '8001' });
});

test('a command that ran too early is offered again once the cluster is ready', async () => {
  const line = 'kubectl get configmap settings';
  const step = `~~~sh\n${line}\n~~~\n~~~output\nready: seconds > 5\nwaiting: Waiting\n~~~\n~~~checks`;
  const { typed, after } = await open(1, LESSON.replace(/~~~sh.*?~~~checks/s, step));
  expect(await typed(line)).toBeUndefined();
  expect(await after(12_000)).toMatchObject({ kind: 'early', fix: { do: 'paste', line } });
  expect(await typed(line)).toBeUndefined();
});

test('a stopped kubelet is reported in a step that powers off a machine, but a shutdown is not', async () => {
  const { lab, settle, typed, after } = await open(3);
  await typed('ssh worker-1 systemctl stop kubelet');
  expect(await after(5_000)).toMatchObject({ kind: 'component', component: 'kubelet' });
  await typed('ssh worker-1 systemctl start kubelet');
  const problemsOn = (machine: string) => settle(lab.machines.inspect(machine, 'units'));
  await typed(`ssh control-plane 'echo "maxPods: 50" >> /var/lib/kubelet/config.yaml'`);
  expect([await problemsOn('worker-1'), await problemsOn('worker-2'), await problemsOn('control-plane')]).toMatchObject([
    [],
    [],
    [{ is: 'changed', unit: 'kubelet' }],
  ]);
  expect([await typed('ssh worker-1 poweroff'), await after(4_000)]).toEqual([undefined, undefined]);
});

test('a wrong name that a lax check accepts is traced back to its step', async () => {
  const { lab, settle, session, typed, sites } = await open();
  const advice = await typed('kubectl create deployment helo --image=nginx:1.27');
  expect(session().state.step).toBe(1);
  expect(advice).toEqual({ kind: 'misnamed', resource: 'deployments', name: 'helo', wanted: 'hello', fix: { do: 'reset', step: 0 } });
  // The snapshot of this step has the mistake in it, so the step before is played again.
  await settle(lab.lessons.resetStep());
  expect(sites).toHaveLength(2);
  expect((await settle(lab.run('kubectl get deployments -o name'))).stdout).toBe('deployment.apps/hello\n');
  expect(session().state).toMatchObject({ step: 1, passed: [{ checks: ['made'] }] });
  expect(session().state.passed[0]!.isSkipped).toBeUndefined();
});

test.each([
  ['image', 'kubectl create deployment hello --image=ngnix:1.27', /Image\w+: ngnix:1.27 \(pod\/hello-/],
  ['kind', 'kubectl run hello --image=nginx:1.27', /^pod\/hello$/],
  ['namespace', 'kubectl create deployment hello --image=nginx:1.27 -n kube-public', /^kube-public /],
])('it names a wrong %s, and each fix that it offers works', async (_what, line, found) => {
  const strict = 'd.metadata.name == "hello" && d.metadata.namespace == "default" && d.status.readyReplicas == 1';
  const { lab, session, typed, after } = await open(1, LESSON.replace('d.metadata.namespace == "default"', strict));
  expect((await lab.lessons.state()).checks[0]).toEqual({ id: 'made', passed: false });
  expect(await typed(line)).toMatchObject({ kind: 'slip', effect: { did: 'created', name: 'hello' } });
  const { fix } = (await after(8_000))!;
  expect((await lab.lessons.state()).checks[0]!.found).toMatch(found);
  await typed(fix.do === 'paste' ? fix.line : '');
  expect([await after(10_000), session().state.step]).toEqual([undefined, 1]);
});

test('advice on a passed last step gains the effect of a request that arrives after the command has ended', async () => {
  const { lab, settle, session, after } = await open(1, LESSON.slice(0, LESSON.indexOf('## Scale')));
  await settle(lab.run('kubectl create deployment other --image=nginx:1.27'));
  await after(1_500);
  const line = 'kubectl create deployment helo --image=nginx:1.27';
  session().coach.hold(0);
  session().coach.noteStart();
  session().noteCommand({ line, exitCode: 0, output: 'deployment.apps/helo created' });
  expect(session().state).toMatchObject({ phase: 'finished', advice: { kind: 'slip', effect: undefined } });
  await settle(lab.run(line));
  expect(await after(1_500)).toMatchObject({ kind: 'slip', effect: { did: 'created', name: 'helo' } });
});

test('cleaning up is no mistake, and a second try that meets the first one gets a fix', async () => {
  const { device, session, typed, after } = await open(1, LESSON.replace('d.metadata.namespace == "default"', 'd.spec.replicas == 9'));
  const line = 'kubectl create deployment hello --image=nginx:1.27';
  await typed(`${line} -n kube-public`);
  expect(await typed('kubectl delete deployment hello -n kube-public')).toBeUndefined();
  await typed(line.replace('27', '26'));
  const fix = `kubectl delete deployment hello && ${line}`;
  expect(await typed(line)).toMatchObject({ kind: 'leftover', fix: { line: fix } });
  expect(await typed(fix)).toBeUndefined();
  device.nowMs = 30_000;
  expect(await after(1_500)).toBeUndefined();
  session().noteCommand({
    line: 'kubectl get pods',
    exitCode: 1,
    output: 'The connection to the server localhost:8080',
    login: 'ssh worker-1',
  });
  expect(await after(1_500)).toEqual({ kind: 'elsewhere', login: 'ssh worker-1', fix: { do: 'run', line: 'exit' } });
});

test('it continues from the state that earlier releases stored, and speaks while a budget blocks a drain', async () => {
  const { lab, device, settle, session, typed, after } = await open(2);
  const mark = session().coach.mark();
  const old = { ...mark, path: { ...mark.path, deletable: undefined }, ran: new Set(['kubectl get configmap settings']) };
  const { log } = migrateAttemptState<{ coach: object; log?: CommandLog }>({ coach: old });
  session().coach.restore(old, mark.path.step, log!.coach);
  await settle(lab.lessons.guess('a'));
  device.nowMs = 30_000;
  expect(await after(1_500)).toMatchObject({ kind: 'idle', fix: { line: 'kubectl scale deployment hello --replicas=2' } });
  await typed('kubectl rollout status deployment hello && kubectl create pdb all --selector=app=hello --min-available=1');
  const draining = lab.run('kubectl drain worker-1 worker-2 --pod-selector=app=hello --timeout=15s');
  expect(await after(8_000)).toMatchObject({ kind: 'blocked' });
  await settle(draining);
});

test('a misspelling that passes its step is still marked there, and its fix disturbs nothing', async () => {
  const { session, typed, after } = await open();
  await typed('kubectl create deployment hello --image=ngnix:1.27');
  session().coach.hold(0);
  const { fix } = (await after(1_500))!;
  expect(await typed(fix.do === 'paste' ? fix.line : '')).toBeUndefined();
  session().enterStep();
  expect([await after(1_500), session().state.isDisturbed]).toEqual([undefined, false]);
});

test('it notices a skipped button, and an added flag makes the checks explain themselves', async () => {
  const act = '~~~act\nsays: Prepare\ndo: [kubectl create namespace shop]\n~~~\n~~~sh';
  const { session, typed } = await open(
    1,
    LESSON.replace('~~~sh', act).replace('d.metadata.namespace == "default"', 'd.spec.replicas == 1'),
  );
  expect(await typed('kubectl create deployment hello --image=nginx:1.27 --replicas=0')).toMatchObject({ fix: { do: 'reset' } });
  expect(await typed('kubectl delete deployment hello')).toMatchObject({ fix: { do: 'act' } });
  expect(session().coach.hasImprovised).toBe(true);
});

test("it quotes the kubelet's complaint about a static pod until the file is gone", async () => {
  const { typed, after } = await open();
  await typed(`ssh worker-1 'echo "kind: [" > /etc/kubernetes/manifests/own.yaml'`);
  expect(await after(3_000)).toMatchObject({ kind: 'manifest', machine: 'worker-1', file: 'own.yaml' });
  expect(await typed('ssh worker-1 rm /etc/kubernetes/manifests/own.yaml')).toBeUndefined();
});

test("Found quotes neither an earlier command's request nor kubectl's own, and waits while the learner follows the text", async () => {
  const read = 'requests.exists(r, r.resource == "secrets" && r.verb == "get" && r.code == 200)';
  const { lab, session, typed } = await open(1, LESSON.replace('deployments.exists(d, d.metadata.namespace == "default")', read));
  const after = async (line: string) => (await typed(line), [(await lab.lessons.state()).checks[0]!.found, session().coach.isOffText]);
  expect(await after('touch a; kubectl get secret a')).toEqual([expect.stringMatching(/^404/), true]);
  expect(await after('kubectl create deployment hello --image=nginx:1.27')).toEqual([undefined, false]);
  expect(await after('kubectl create secret generic b && kubectl delete secret b')).toEqual([undefined, true]);
});

test('a check explains itself only after the prediction', async () => {
  const { lab, settle } = await open(2);
  await settle(lab.run('kubectl scale deployment hello --replicas=4'));
  expect((await lab.lessons.state()).checks[1]).toEqual({ id: 'scaled', passed: false });
  await settle(lab.lessons.guess('a'));
  expect((await lab.lessons.state()).checks[1]).toMatchObject({ found: '4 (deployment/hello, spec.replicas)', expected: '2' });
});

test('it explains failed commands, offers the right one, and waits for 30 seconds of silence', async () => {
  const { device, session, typed, after, lab, settle } = await open(2);
  expect(await typed('kubectl get configmap setings')).toMatchObject({
    headline: { found: 'setings', wanted: 'settings' },
    fix: { do: 'paste', line: 'kubectl get configmap settings' },
  });
  expect(await typed('kubctl get configmap settings')).toMatchObject({ headline: { found: 'kubctl' } });
  expect(await typed('kubectl get pods --every')).toMatchObject({ reason: 'usage', name: '--every' });
  expect(await typed('kubectl get configmap settings')).toBeUndefined();
  device.nowMs = 29_000;
  expect(await after(1_500)).toBeUndefined();
  device.nowMs = 30_000;
  expect(await after(1_500)).toMatchObject({ kind: 'idle', fix: { do: 'predict' } });
  await settle(lab.lessons.guess('a'));
  expect(await after(1_500)).toMatchObject({ kind: 'idle', fix: { do: 'run', line: 'kubectl scale deployment hello --replicas=2' } });
  session().coach.hold();
  expect(await after(1_500)).toBeUndefined();
});

test("a deleted object comes back with the step's snapshot, and a disturbed prediction isn't graded", async () => {
  const { lab, settle, session, typed, after, sites, course } = await open(2);
  expect(await typed('kubectl delete configmap settings')).toMatchObject({
    kind: 'deleted',
    name: 'settings',
    fix: { do: 'reset', step: 1 },
  });
  expect(session().state.isDisturbed).toBe(true);
  await settle(lab.lessons.resetStep());
  expect([sites.length, await after(1_500), session().state.isDisturbed]).toEqual([1, undefined, false]);

  await settle(lab.machines.powerOff('worker-2'));
  const advice = (await after(1_500))!;
  expect(advice).toMatchObject({ kind: 'machine', machine: 'worker-2', fix: { do: 'power-on' } });
  await settle(session().play('play' in advice.fix ? [advice.fix.play] : []));
  expect(await after(1_500)).toBeUndefined();
  await settle(lab.lessons.guess('b'));
  await settle(session().solve());
  const [result] = JSON.parse(resultsText({ name: '' }, course().progress.all, [])).lessons;
  expect(result).toMatchObject({ guesses: 0, steps: [{}, { disturbed: true }] });
});

test('a deletion that was meant to be refused is reported, also after the right command', async () => {
  const line = 'kubectl delete configmap settings --as=guest';
  const { typed } = await open(1, LESSON.replace('~~~sh', `~~~sh\n${line}\n~~~\n~~~output\nfails: true\n~~~\n~~~sh`));
  expect(await typed('kubectl delete configmap settings')).toMatchObject({ headline: { wanted: '--as=guest' }, fix: { do: 'reset' } });
  expect(await typed(line)).toMatchObject({ kind: 'deleted', name: 'settings' });
});

test('another machine is fine if the checks accept it, and a second one is not', async () => {
  const { lab, settle, after } = await open(3);
  await settle(lab.machines.powerOff('worker-2'));
  expect(await after(6_000)).toBeUndefined();
  await settle(lab.machines.powerOff('control-plane'));
  expect(await after(1_500)).toMatchObject({ kind: 'machine', machine: 'control-plane', etcd: { running: 0, members: 1 } });
});

test("the learner's own choice is one too many once the lesson has taken down its machine too", async () => {
  const { lab, settle, session, after } = await open(3);
  await settle(lab.machines.powerOff('worker-2'));
  expect(await after(6_000)).toBeUndefined();
  await settle(session().play([{ do: 'fault', name: 'power-off', machine: ['worker-1'] }]));
  expect(await after(1_500)).toMatchObject({ kind: 'machine', machine: 'worker-2', fix: { do: 'power-on' } });
});

test("a name that the lesson's own command generates isn't a wrong name", async () => {
  const { typed } = await open(
    1,
    LESSON.replace(
      '- kubectl create deployment hello',
      '- kubectl create deployment load-$RANDOM --image=nginx; kubectl create deployment hello',
    ),
  );
  expect(await typed('kubectl create deployment load-17 --image=nginx:1.27')).toBeUndefined();
});

test('deleting what the setup of "Your turn" has recreated is a mistake', async () => {
  const setup = '  - kubectl delete configmap green --ignore-not-found\n  - kubectl create configmap green\n  - request: POST';
  const { lab, settle, session, typed, after } = await open(3, LESSON.replace('  - request: POST', setup));
  await settle(session().solve());
  await settle(lab.lessons.yourTurn());
  expect(await after(1_500)).toBeUndefined();
  expect(await typed('kubectl delete configmap green')).toMatchObject({ kind: 'deleted', name: 'green' });
});

test('a reset plays the earlier steps again if one of them started a background job', async () => {
  const job = '- while sleep 1; do echo >> ticks; done &\n- kubectl create deployment hello';
  const { lab, settle, advance } = await open(2, LESSON.replace('- kubectl create deployment hello', job));
  await settle(lab.lessons.resetStep());
  const ticks = async () => Number((await settle(lab.run('wc -l < ticks'))).stdout);
  const before = await ticks();
  await advance(3_000);
  expect(await ticks()).toBeGreaterThan(before);
});

test('"Your turn" comes after done, sees custom resources, and is reported in new fields', async () => {
  const { lab, settle, course } = await open(3);
  await expect(lab.lessons.yourTurn()).rejects.toThrow('opens after the last step');
  const events: LabEvents['lesson'][] = [];
  await settle(lab.lessons.solve());
  await expect(lab.lessons.solve()).rejects.toThrow('no open step');
  const done = await lab.lessons.state();
  expect(done).toEqual({
    id: 'own.md',
    step: 3,
    done: true,
    checks: ['made', 'scaled', 'lost', 'again'].map((id) => ({ id, passed: true })),
  });
  lab.on('lesson', (event) => events.push(event));
  await settle(lab.lessons.yourTurn());
  expect(await lab.lessons.state()).toEqual({ ...done, yourTurn: { passed: false, checks: [{ id: 'brewed', passed: false }] } });
  await settle(lab.lessons.solve());
  expect(events).toEqual([{ id: 'own.md', step: 3, done: true, yourTurn: 'passed' }]);
  expect(course().progress.all.lessons.get('own.md')).toMatchObject({ isDone: true, yourTurn: { hints: 0 } });

  await settle(lab.lessons.close());
  await settle(lab.lessons.yourTurn('own.md'));
  expect(await lab.lessons.state()).toMatchObject({ done: true, yourTurn: { passed: false } });
});

/** Opens a step, and returns a function that types lines and returns the advice after the learner has paused. */
async function onMachines(lesson: string, step: number) {
  const device = { nowMs: 0 };
  const learner = await visit(device, undefined, false);
  onTestFinished(() => learner.lab.close());
  await learner.settle(learner.lab.lessons.open(lesson, step));
  const session = () => learner.course().present!.session;
  const after = async (...lines: string[]) => {
    await learner.advance(200);
    for (const line of lines) await typeCommand(learner, line);
    device.nowMs += 4_000;
    for (let look = 0; look < 3; look++) {
      session().coach.wake();
      await learner.advance(300);
    }
    return session().state.advice;
  };
  const finish = async () => {
    while (session().state.phase !== 'finished') await learner.settle(session().solve());
    await learner.settle(learner.lab.lessons.yourTurn());
  };
  return { ...learner, session, after, finish };
}

const download = (name: string): string =>
  `ssh server 'curl -fsSLO https://dl.k8s.io/v1.37.3/bin/linux/amd64/${name} && install ${name} /usr/local/bin'`;

test('it notices a unit that is only enabled, copied unchanged, or running with old files', async () => {
  const { after, finish, lab, settle, session } = await onMachines('control-plane-from-binaries', 3);
  await settle(lab.lessons.guess('pending'));
  expect(
    await after(download('kube-controller-manager'), 'ssh server systemctl enable kube-controller-manager', 'kubectl get replicasets,pods'),
  ).toMatchObject({
    change: { is: 'not-started', unit: 'kube-controller-manager', machine: 'server' },
    fix: { line: 'ssh server systemctl start kube-controller-manager' },
  });
  await finish();
  expect(await settle(lab.machines.inspect('server', 'units'))).toEqual([]);

  const unit = '/etc/systemd/system/kube-proxy.service';
  expect(await after(download('kube-proxy'), `ssh server cp /etc/systemd/system/kubelet.service ${unit}`)).toBeUndefined();
  expect(await after('ssh server systemctl enable --now kube-proxy', 'curl -sS -m 2 server:30080')).toMatchObject({
    change: { is: 'copied', unit: 'kube-proxy', program: 'kubelet' },
    fix: { do: 'nothing' },
  });
  expect(await after(`ssh server sed -i s/kubelet/kube-proxy/ ${unit}`)).toMatchObject({ change: { is: 'not-reloaded', path: unit } });
  expect(await after('ssh server systemctl disable --now kube-proxy')).toBeUndefined();

  for (const [name, path, line] of [
    ['containerd', '/etc/containerd/config.toml', '# A comment'],
    ['etcd', '/etc/default/etcd', 'ETCD_SNAPSHOT_COUNT=500'],
  ]) {
    const edit = `ssh server 'mkdir -p $(dirname ${path}); echo "${line}" >> ${path}'`;
    expect(await after(edit)).toMatchObject({ change: { is: 'changed', unit: name, path }, fix: { do: 'nothing' } });
    expect(await after(`ssh server systemctl restart ${name}`)).toBeUndefined();
  }
  expect(await after("ssh server 'sed -i s/none/none/ /etc/default/etcd /etc/containerd/config.toml; echo >> /etc/hosts'")).toBeUndefined();
  expect(session().state.yourTurn).toBe('open');
});

test('it notices a file that wasn’t copied, or was copied after the restart, also in a restored cluster', async () => {
  const { after, finish, lab, settle, session } = await onMachines('load-balancer-fails', 1);
  await settle(lab.lessons.guess('none'));
  const [copy, restart] = ['scp haproxy.cfg lb-1:/etc/haproxy/', 'ssh lb-1 systemctl restart haproxy'];
  expect(await after('ssh lb-1 apt-get install -y haproxy', copy)).toBeUndefined();
  expect(await after(restart)).toBeUndefined();
  expect(await after('sed -i s/2s/3s/ haproxy.cfg')).toMatchObject({ change: { is: 'not-copied' }, fix: { line: `${copy}haproxy.cfg` } });
  expect(await after(copy)).toMatchObject({ change: { is: 'changed', unit: 'haproxy' }, fix: { line: restart } });
  expect(await after('ssh lb-1 systemctl reload haproxy')).toBeUndefined();
  while (session().state.step < 3) await settle(session().solve());
  const misplaced = ['ssh lb-2 apt-get install -y haproxy keepalived', copy.replace('lb-1', 'lb-2'), 'scp lb-2.conf lb-2:/etc/keepalived/'];
  const slip = await after(...misplaced, 'ssh lb-2 systemctl restart haproxy keepalived');
  expect(slip).toMatchObject({ kind: 'slip', fix: { do: 'paste' } });
  expect(await after(slip!.fix.do === 'paste' ? slip!.fix.line : '')).toMatchObject({ change: { is: 'not-retried', unit: 'keepalived' } });
  await finish();

  const restore = async () => settle(lab.snapshots.restore((await settle(lab.snapshots.take())).id));
  await restore();
  const path = '/etc/keepalived/keepalived.conf';
  expect(await after('sed -i s/150/151/ lb-1.conf', 'ssh lb-1 systemctl restart keepalived')).toEqual({
    kind: 'pending',
    change: { is: 'not-copied', source: 'lb-1.conf', machine: 'lb-1', path },
    fix: { do: 'nothing' },
  });
  await restore();
  await after(`scp lb-1.conf lb-1:${path}`);
  await restore();
  expect(await after()).toMatchObject({ change: { is: 'changed', unit: 'keepalived', path }, fix: { do: 'nothing' } });
  await settle(lab.lessons.resetStep());
  expect(await after()).toBeUndefined();
});

test('a slip that the terminal reports only after its step has passed isn’t compared with the next step’s commands', async () => {
  const { lab, settle, course } = await visit({});
  onTestFinished(() => lab.close());
  await settle(lab.lessons.open('who-is-who'));
  await settle(lab.run('kubectl get nodes'));
  const { session } = course().present!;
  await settle(session.untilStepOpens());
  const adviceOn = async (kind: string): Promise<unknown> => {
    session.coach.noteStart();
    session.noteCommand({ line: `kubectl get ${kind}`, exitCode: 1, output: `error: the server doesn't have a resource type "${kind}"` });
    await settle(lab.run('sleep 1'));
    return session.state.advice;
  };
  expect([session.state.step, await adviceOn('nods')]).toEqual([1, undefined]);
  expect(await adviceOn('pds')).toMatchObject({ kind: 'slip' });
});
