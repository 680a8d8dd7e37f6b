import { expect, it } from 'vitest';
import { alwaysPullImages } from '../../../../../src/control-plane/apiserver/admission/always-pull-images.ts';
import { pod, kindNamed } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

function podWith(imagePullPolicy: string, pullPolicy: string) {
  const containers = [{ name: 'app', imagePullPolicy }];
  const volumes = [
    { name: 'data', image: { reference: 'data', pullPolicy } },
    { name: 'tmp', emptyDir: {} },
  ];
  return pod({ containers, initContainers: containers, ephemeralContainers: containers, volumes });
}
const object = podWith('Never', 'Never');

it.each([
  ['a new pod', { object }, 'Always', 'Always'],
  ['an update', { object, old: object }, 'Always', 'Never'],
  ['new ephemeral containers', { object, old: object, subresource: 'ephemeralcontainers' }, 'Always', 'Never'],
  ['a status update', { object, old: object, subresource: 'status' }, 'Never', 'Never'],
  ['another resource', { object, kind: kindNamed('ConfigMap') }, 'Never', 'Never'],
])('sets the pull policies of containers and image volumes for %s', async (_, write, ofContainers, ofVolumes) => {
  expect((await runPlugin(alwaysPullImages, write)).object).toEqual(podWith(ofContainers, ofVolumes));
});

it('admits a deletion', async () => {
  expect((await runPlugin(alwaysPullImages, { old: object })).refusal).toBeUndefined();
});
