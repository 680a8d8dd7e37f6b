import { expect, test } from 'vitest';
import { findPage } from '#runner';

const pages = [
  'docs/01-pods/README.md',
  'docs/02-Two Words/index.md',
  'docs/03-jobs/intro.md',
  'docs/04-größe/intro.md',
  'docs/intro.md',
  'docs/a/setup.md',
  'docs/b/setup.md',
  'docs/05-web/README.md',
  'docs/06-web/README.md',
].map((path) => ({ path, folder: path.split('/').slice(1, -1).join('/'), files: [] }));

test.each([
  ['docs/01-pods/README.md', 'docs/01-pods/README.md'],
  ['01-pods/README.md', 'docs/01-pods/README.md'],
  ['README.md', undefined],
  ['/workshop/01-pods/#apply', 'docs/01-pods/README.md'],
  ['/de/01-pods/README.html', 'docs/01-pods/README.md'],
  ['/docs/pods', 'docs/01-pods/README.md'],
  ['/workshop/#/01-pods/?id=apply', 'docs/01-pods/README.md'],
  ['/02-two-words/index.html', 'docs/02-Two Words/index.md'],
  ['/04-gr%C3%B6%C3%9Fe/intro/', 'docs/04-größe/intro.md'],
  ['/docs/jobs/intro', 'docs/03-jobs/intro.md'],
  ['/workshop/intro.html', 'docs/intro.md'],
  ['/06-web/', 'docs/06-web/README.md'],
  ['/web/', undefined],
  ['/c/setup/', undefined],
  ['/01-pods/other/', undefined],
  ['/', undefined],
])('%s is the page %s', (name, path) => expect(findPage(pages, name)?.path).toBe(path));
