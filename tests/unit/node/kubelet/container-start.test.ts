/** The steps of starting one container, and the Event and waiting reason for each that fails. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { releaseNamed } from '#releases';
import { createContainerStarter } from '../../../../src/node/kubelet/container-start.ts';
import { createPodBench, failing } from './pod-bench.ts';
import { FACTS, imageOf, podOf, podWith, runtimeOf } from './pod-fixtures.ts';

function setUp(pod: Pod = podOf(), bench = createPodBench()) {
  const starter = createContainerStarter(bench.context, bench.volumes);
  const lifecycle = bench.recordOf(pod).lifecycle.container('app')!;
  const request = { pod, container: pod.spec!.containers[0]!, lifecycle, sandboxId: 'sandbox-0', facts: FACTS };
  bench.runtime.images.set('app:1', imageOf());
  const start = (hasFailedProbe = false, container = request.container) => {
    lifecycle.observe(bench.runtime.containers[0]);
    return starter.start({ ...request, container, runtime: runtimeOf(bench.runtime.containers), failedPulls: new Map(), hasFailedProbe });
  };
  return { ...bench, lifecycle, start, resumeHook: () => starter.resumeHook(request, 'app-0') };
}

it.each([
  ['1.34', 'Created container: app', 'Started container app'],
  ['1.35', 'Container created', 'Container started'],
])('on %s, creates and starts a container, and links its log', async (version, createdText, startedText) => {
  const bench = createPodBench({ settings: { release: releaseNamed(version) } });
  const { start, calls, events, lifecycle, files } = setUp(podOf(), bench);
  expect([await start(), lifecycle.state]).toEqual([undefined, 'running']);
  expect(events.slice(1)).toEqual([`Normal Created: ${createdText}`, `Normal Started: ${startedText}`]);
  expect(files.readLink('/var/log/containers/web_shop_app-app-0.log')).toBe('/var/log/pods/shop_web_u1/app/0.log');
  await start();
  expect([calls, events.length]).toEqual([['create app-0', 'start app-0'], 3]);
});

it('tells of a stand-in and of unsupported fields only at the first start', async () => {
  const { start, exit, events, limitChecks, calls } = setUp(podOf(), createPodBench({ imageHooks: { simulationOf: () => 'checked' } }));
  await start();
  expect(events[1]).toMatch(/^Normal SimulatedImage: /);
  exit('app-0', 1);
  await start();
  expect(calls.at(-1)).toBe('start app-1');
  expect([events.filter((event) => event.includes('SimulatedImage')).length, limitChecks]).toEqual([1, ['fields of app']]);
});

describe('after a second exit', () => {
  async function crashedTwice() {
    const bench = setUp();
    await bench.start();
    bench.exit('app-0', 1);
    await bench.start();
    await bench.clock.advance(20_000);
    bench.exit('app-1', 1);
    return bench;
  }

  it('backs off', async () => {
    const { start, events } = await crashedTwice();
    const message = 'back-off 10s restarting failed container=app pod=web_shop(u1)';
    expect(await start()).toEqual({ reason: 'CrashLoopBackOff', message });
    expect(events.at(-1)).toBe('Warning BackOff: Back-off restarting failed container app in pod web_shop(u1)');
  });

  it.each([
    ['a probe killed it after it had run for longer than the back-off', true, 'app:1'],
    ['its image has changed', false, 'app:2'],
  ])('restarts at once if %s', async (_why, hasFailedProbe, image) => {
    const { start, calls } = await crashedTwice();
    await start(hasFailedProbe, { name: 'app', image });
    expect(calls.at(-1)).toBe('start app-2');
  });
});

describe('a failure', () => {
  it.each([
    ['createContainer', 'CreateContainerError', 'waiting'],
    ['startContainer', 'RunContainerError', 'created'],
  ] as const)('of %s is %s', async (method, reason, state) => {
    const { start, cri, events, lifecycle } = setUp();
    cri[method] = failing('Unknown', 'no such file');
    expect(await start()).toEqual({ reason, message: 'no such file' });
    expect([events.at(-1), lifecycle.state]).toEqual(['Warning Failed: Error: no such file', state]);
  });

  it('in the configuration is CreateContainerConfigError, and is checked for a lab limitation', async () => {
    const { start, events, limitChecks } = setUp(podWith({ volumeMounts: [{ name: 'v', mountPath: '/v', subPathExpr: '$(A)' }] }));
    expect(await start()).toEqual({ reason: 'CreateContainerConfigError', message: 'missing value for A' });
    expect([events.at(-1), limitChecks]).toEqual(['Warning Failed: Error: missing value for A', ['app: missing value for A']]);
  });

  it('of the pull is ErrImagePull and then ImagePullBackOff, with one Error event each', async () => {
    const { start, cri, events } = setUp(podWith({ image: 'gone:1' }));
    cri.pullImage = failing('Unknown', 'not found');
    expect([(await start())?.reason, (await start())?.reason]).toEqual(['ErrImagePull', 'ImagePullBackOff']);
    expect(events.filter((event) => event.includes(': Error: '))).toEqual([
      'Warning Failed: Error: ErrImagePull',
      'Warning Failed: Error: ImagePullBackOff',
    ]);
  });

  it("that doesn't come from the runtime is passed on", async () => {
    const { start, cri } = setUp();
    cri.startContainer = () => Promise.reject(new TypeError('a bug'));
    await expect(start()).rejects.toThrow('a bug');
  });
});

describe('a postStart hook', () => {
  const hooked = (command: string): Pod => podWith({ lifecycle: { postStart: { exec: { command: [command] } } } });

  it('runs after the start, and not again once it has finished', async () => {
    const { start, resumeHook, calls } = setUp(hooked('true'));
    expect([await start(), await resumeHook()]).toEqual([undefined, undefined]);
    expect(calls).toEqual(['create app-0', 'start app-0', 'exec app-0 true']);
  });

  it('that fails kills the container', async () => {
    const { start, calls, events } = setUp(hooked('false'));
    expect(await start()).toEqual({ reason: 'PostStartHookError', message: expect.stringContaining("command 'false' exited with 1") });
    expect(calls.at(-1)).toBe('stop app-0 in 30s');
    expect(events.slice(-2)).toEqual(['Warning FailedPostStartHook: PostStartHook failed', 'Normal Killing: FailedPostStartHook']);
  });
});
