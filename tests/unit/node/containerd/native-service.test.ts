import { expect, it } from 'vitest';
import type { cri } from '#contracts';
import { appBench, outputOf, typed } from './app.ts';

const RUN = { namespace: 'k8s.io', name: 'c', image: 'app', argv: [], env: {}, privileged: false, stdin: true, tty: false };

it('keeps the images of each namespace apart', async () => {
  const { call, restart } = await appBench();
  const tags = async (namespace: string) =>
    (await call<{ images: cri.Image[] }>('Native/Image/ListImages', { namespace })).images.flatMap(({ repoTags }) => repoTags);
  await call('Native/Image/PullImage', { namespace: 'default', image: 'app:2' });
  await restart();
  expect([await tags('k8s.io'), await tags('default')]).toEqual([['docker.io/library/app:latest'], ['docker.io/library/app:2']]);
  await expect(tags('not valid')).rejects.toThrow('namespace "not valid": invalid argument');
});

it.each<[string[], object[], object]>([
  [['exit', '3'], [], { stdout: 'out\n', stderr: 'err', exitCode: 3 }],
  [['cat'], [typed('a'), { stdinEnd: true }], { stdout: 'a', exitCode: 0 }],
  [['cat', '/etc/resolv.conf'], [], { stdout: 'nameserver 10.0.0.53' }],
])('runs %j until it exits', async (argv, input, expected) => {
  const { open, machine } = await appBench();
  machine.files.write('/etc/resolv.conf', 'nameserver 10.0.0.53');
  const { received, done } = await open('Native/Run', { ...RUN, argv }, ...input);
  expect([await done(), outputOf(received)]).toMatchObject(['ended', expected]);
});

it("runs the image's command as no component, and kills it when the client disconnects", async () => {
  const { open, processes, simulation } = await appBench({ component: 'etcd' });
  const { stream } = await open('Native/Run', RUN);
  expect(processes('wait').map(({ component }) => component === 'etcd')).toEqual([false]);
  stream.cancel();
  await simulation.run(10);
  expect(processes('wait')).toEqual([]);
});
