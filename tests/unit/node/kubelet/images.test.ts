import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { releaseNamed } from '#releases';
import { createImages, referenceProblem, type ImageError } from '../../../../src/node/kubelet/images.ts';
import { createPodBench, failing } from './pod-bench.ts';
import { containerOf, imageOf, podOf, podWith } from './pod-fixtures.ts';

describe('an image name', () => {
  it.each(['nginx', 'nginx:1.27', 'localhost:5000/a/b-c__d:v1', 'Registry.Example.com/app@sha256:' + 'a'.repeat(64)])(
    'may be %s',
    (name) => {
      expect(referenceProblem(name)).toBeUndefined();
    },
  );
  it.each([
    ['nginx:1.27:x', 'invalid reference format'],
    ['', 'invalid reference format'],
    ['nginx:', 'invalid reference format'],
    ['Nginx:1', 'invalid reference format: repository name (library/Nginx) must be lowercase'],
    ['quay.io/Team/app', 'invalid reference format: repository name (Team/app) must be lowercase'],
  ])('may not be %s', (name, problem) => {
    expect(referenceProblem(name)).toBe(problem);
  });
});

/** `ensure` resolves with the image, or with the error's reason and message. */
function setUp(pod: Pod, present: string[] = [], bench = createPodBench()) {
  for (const image of present) bench.runtime.images.set(image, imageOf());
  const images = createImages(bench.context);
  const { lifecycle } = bench.recordOf(pod);
  const ensure = (at = 0, failedPulls = new Map<string, string>()): Promise<string> => {
    const container = pod.spec!.containers[at]!;
    return images
      .ensure({ pod, container, subject: pod, lifecycle: lifecycle.container(container.name)!, failedPulls })
      .catch((error: ImageError) => `${error.reason}: ${error.message}`);
  };
  return { ...bench, images, ensure, stateOf: (name = 'app') => lifecycle.container(name)!.state };
}

describe("a container's image", () => {
  it.each([
    ['app', undefined, true],
    ['app:latest', undefined, true],
    ['host:5000/app', undefined, true],
    ['app:1', undefined, false],
    [`app@sha256:${'a'.repeat(64)}`, undefined, false],
    ['app:1', 'Always', true],
    ['app', 'IfNotPresent', false],
    ['app', 'Never', false],
  ])('%s with the policy %s is pulled although it is present: %s', async (image, imagePullPolicy, isPulled) => {
    const { ensure, calls, stateOf } = setUp(podWith({ image, imagePullPolicy }), [image]);
    expect([await ensure(), calls, stateOf()]).toEqual([image, isPulled ? [`pull ${image}`] : [], 'pulling']);
  });

  it('is pulled if it is missing, with the duration and the size in an Event', async () => {
    const { ensure, cri, clock, events } = setUp(podOf());
    const instant = { ...cri };
    cri.pullImage = (image) => clock.sleep(1_500).then(() => instant.pullImage(image));
    await clock.advance(1_000);
    void ensure();
    await clock.advance(1_500);
    expect(events).toEqual([
      'Normal Pulling: Pulling image "app:1"',
      'Normal Pulled: Successfully pulled image "app:1" in 1.5s (1.5s including waiting). Image size: 1234 bytes.',
    ]);
  });

  it.each([
    ['1.34', ''],
    ['1.35', ' and can be accessed by the pod'],
  ])('on %s, is reported as present', async (version, more) => {
    const { ensure, events } = setUp(podOf(), ['app:1'], createPodBench({ settings: { release: releaseNamed(version) } }));
    await ensure();
    expect(events).toEqual([`Normal Pulled: Container image "app:1" already present on machine${more}`]);
  });

  it('is pulled with its definition if a ConfigMap defines it', async () => {
    const client = { list: async () => ({ items: [{ data: { run: 'x' } }] }) };
    const { ensure, cri } = setUp(podWith({ image: 'lab.local/app' }), [], createPodBench({ client }));
    const definitions: unknown[] = [];
    cri.pullImage = async (image, definition) => (definitions.push(definition), image);
    await ensure();
    expect(definitions).toEqual([{ run: 'x' }]);
  });

  it.each([
    [
      { imagePullPolicy: 'Never' },
      'ErrImageNeverPull',
      'ErrImageNeverPull',
      'Container image "app:1" is not present with pull policy of Never',
    ],
    [
      { image: 'a:' },
      'InvalidImageName',
      'InspectFailed',
      'Failed to apply default image tag "a:": couldn\'t parse image name "a:": invalid reference format',
    ],
  ])('with %j fails as %s', async (container, reason, eventReason, message) => {
    const { ensure, events } = setUp(podWith(container));
    expect([await ensure(), events]).toEqual([`${reason}: ${message}`, [`Warning ${eventReason}: ${message}`]]);
  });

  it("fails as ImageInspectError if the runtime can't inspect it", async () => {
    const { ensure, cri, events } = setUp(podOf());
    cri.imageStatus = failing('Unknown', 'no');
    const message = 'Failed to inspect image "app:1": rpc error: code = Unknown desc = no';
    expect([await ensure(), events]).toEqual([`ImageInspectError: ${message}`, [`Warning InspectFailed: ${message}`]]);
  });

  it('backs off after a failed pull, until something else brings it to the node', async () => {
    const { ensure, cri, events, runtime, stateOf } = setUp(podOf());
    cri.pullImage = failing('Unknown', 'not found');
    expect(await ensure()).toBe('ErrImagePull: not found');
    expect(await ensure()).toBe('ImagePullBackOff: Back-off pulling image "app:1": ErrImagePull: not found');
    expect(events.slice(1)).toEqual([
      'Warning Failed: Failed to pull image "app:1": not found',
      'Warning Failed: Error: ErrImagePull',
      'Normal BackOff: Back-off pulling image "app:1"',
    ]);
    runtime.images.set('app:1', imageOf());
    expect([await ensure(), stateOf()]).toEqual(['app:1', 'pulling']);
  });

  it("backs off without a pull if another container's pull has failed in the same sync", async () => {
    const { ensure, cri, stateOf } = setUp(podOf({ containers: [containerOf('app'), containerOf('twin', { image: 'app:1' })] }));
    cri.pullImage = failing('Unknown', 'not found');
    const failedPulls = new Map<string, string>();
    await ensure(0, failedPulls);
    expect([await ensure(1, failedPulls), stateOf('twin')]).toEqual([expect.stringMatching(/^ImagePullBackOff: /), 'pull-back-off']);
  });
});

describe('image volumes', () => {
  const volumeOf = (name: string, pullPolicy?: string) => ({ name, image: { reference: `${name}:1`, pullPolicy } });
  const pod = podWith(
    { volumeMounts: ['here', 'fresh', 'gone', 'scratch'].map((name) => ({ name, mountPath: `/${name}` })) },
    {
      volumes: [
        volumeOf('here'),
        volumeOf('fresh', 'Always'),
        volumeOf('gone'),
        volumeOf('unused'),
        volumeOf('spare'),
        { name: 'scratch' },
        { name: 'idle' },
      ],
    },
  );
  const imagesIn = (events: string[], reason: string) =>
    events.flatMap((event) => (event.includes(reason) ? /"(.*):1"/.exec(event)![1] : []));

  it('that a container mounts are pulled with its image, and missing images come first', async () => {
    const { ensure, events } = setUp(pod, ['here:1', 'fresh:1', 'app:1']);
    expect(await ensure()).toBe('app:1');
    expect([imagesIn(events, 'Pulled'), imagesIn(events, 'SimulatedImage')]).toEqual([['gone', 'fresh', 'here', 'app'], []]);
  });

  it("are announced if they hold a stand-in's files", async () => {
    const { ensure, events } = setUp(pod, [], createPodBench({ imageHooks: { simulationOf: () => 'checked' } }));
    await ensure();
    expect(imagesIn(events, 'SimulatedImage')).toEqual(['here', 'fresh', 'gone']);
  });

  it('that no container mounts are all tried, even if a pull fails', async () => {
    const { images, cri, events } = setUp(pod);
    cri.pullImage = failing('Unknown', 'not found');
    await images.pullUnmounted(pod);
    expect([imagesIn(events, 'Failed to pull'), events.length]).toEqual([['unused', 'spare'], 6]);
    cri.imageStatus = () => Promise.reject(new TypeError('a bug'));
    await expect(images.pullUnmounted(pod)).rejects.toThrow('a bug');
  });
});
