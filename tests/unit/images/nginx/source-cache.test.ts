import { describe, expect, it } from 'vitest';
import { FileError } from '#host';
import { createSourceCache } from '../../../../src/images/nginx/source-cache.ts';
import { readSource, type Source } from '../../../../src/images/nginx/syntax.ts';

describe("nginx's cache of its configuration", () => {
  it('parses again only when the key, a file or a directory has changed, and repeats the warnings', () => {
    const texts: Record<string, string> = { '/nginx.conf': 'include /conf.d/*.conf;', '/conf.d/a.conf': 'pid a;' };
    const files = {
      readText(path: string) {
        if (!(path in texts)) throw new FileError('ENOENT', path);
        return texts[path]!;
      },
      list: (path: string) => Object.keys(texts).flatMap((name) => (name.startsWith(`${path}/`) ? name.slice(path.length + 1) : [])),
    };
    const cache = createSourceCache<Source>();
    const warnings: string[] = [];
    const load = (key = '') =>
      cache(
        key,
        files,
        (warning) => warnings.push(warning),
        (recorded, warn) => {
          warn('ignored');
          return readSource(recorded, '/nginx.conf', '');
        },
      );
    const first = load();
    expect(load()).toBe(first);
    expect(warnings).toEqual(['ignored', 'ignored']);
    texts['/conf.d/a.conf'] = 'pid b;';
    expect(load().directives).toMatchObject([{ args: ['b'] }]);
    texts['/conf.d/b.conf'] = 'user c;';
    const last = load();
    expect(last.directives).toHaveLength(2);
    expect(load('another user')).not.toBe(last);
    delete texts['/nginx.conf'];
    expect(() => load('another user')).toThrow('open() "/nginx.conf" failed');
  });
});
