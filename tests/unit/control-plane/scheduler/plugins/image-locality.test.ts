import { describe, expect, it } from 'vitest';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { info, pod } from '../world.ts';
import { scoresOf } from './fixtures.ts';

describe('scores', () => {
  it('of images count size and how many nodes hold them', () => {
    const image = { names: ['docker.io/library/nginx:latest'], sizeBytes: 500 * 1024 * 1024 };
    const holding = { ...nodeOf('a'), status: { ...nodeOf('a').status, images: [image] } };
    const [held, bare] = scoresOf(pod(), 'ImageLocality', info(holding), info(nodeOf('b')));
    expect(bare).toBe(0);
    expect(held).toBe(23);
  });
});
