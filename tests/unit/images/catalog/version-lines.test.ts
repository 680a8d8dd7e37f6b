import { describe, expect, it } from 'vitest';
import { releaseOfTag } from '../../../../src/images/catalog/version-lines.ts';

describe('a repository with version lines', () => {
  const versions = { lines: '1.29:4 1.28:1 1.19:10', names: 'stable=1.28', variants: 'ALPINE(?:-perl)?|DEBIAN' };
  it.each([
    ['latest', '1.29.4'],
    ['1', '1.29.4'],
    ['1.19', '1.19.10'],
    ['1.19.8', '1.19.8'],
    ['stable', '1.28.1'],
    ['alpine', '1.29.4-alpine'],
    ['stable-alpine3.17', '1.28.1-alpine'],
    ['1.19.8-alpine-perl', '1.19.8-alpine-perl'],
    ['1.19-bullseye', '1.19.10'],
  ])('has %s, which is %s', (tag, version) => {
    expect(releaseOfTag(tag, versions)?.version).toBe(version);
  });
  it.each(['1.999', '1.19.11', '2', 'v1.19', '1.19.', 'mainline', '1.19-windows', 'alpine9', '1.29.4.1'])('has no %s', (tag) => {
    expect(releaseOfTag(tag, versions)).toBeUndefined();
  });
  it('takes lines that span minor versions, and tags that must be whole', () => {
    const wide = { lines: '22:21.1 20:19.6', isExact: true, latest: '' };
    expect(releaseOfTag('22.5.1', wide)?.version).toBe('22.5.1');
    for (const tag of ['latest', '22', '22.5', '22.21.2', '22.22.0']) expect(releaseOfTag(tag, wide), tag).toBeUndefined();
  });
});
