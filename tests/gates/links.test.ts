/** The links, anchors, source paths and npm scripts that the manual names exist. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { listFiles, readText, root } from './source.ts';

const { scripts } = JSON.parse(readText('package.json')) as { scripts: Record<string, string> };
const pages = [
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'examples/README.md',
  ...listFiles('docs').filter((path) => path.endsWith('.md')),
];

/** A path with one of these words stands for a file that the reader creates. */
const PLACEHOLDER = /\b(?:NAME|KIND|ID|my-lesson|fr|demo|greeting)\b|[*<{…]/;

const exists = (path: string): boolean => existsSync(join(root, path));
const captures = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, found]) => found!);
const withoutCodeBlocks = (text: string): string => text.replace(/^ *(`{3,})[\s\S]*?^ *\1$/gm, '');

/** GitHub derives an anchor from each heading in this way. */
const anchorsIn = (page: string): string[] =>
  captures(withoutCodeBlocks(readText(page)), /^#+ (.+)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\d _-]/gu, '')
      .replaceAll(' ', '-'),
  );

function isBroken(page: string, link: string): boolean {
  const [path, anchor] = link.split('#');
  const target = path ? join(dirname(page), path) : page;
  return !exists(target) || (anchor !== undefined && target.endsWith('.md') && !anchorsIn(target).includes(anchor));
}

function missingNames(page: string, text: string): string[] {
  const prose = withoutCodeBlocks(text);
  return [
    ...captures(prose.replace(/`[^`\n]*`/g, ''), /\]\((?!https?:)([^)\s]+)\)/g).filter((link) => isBroken(page, link)),
    ...captures(prose, /`(src\/[^`\s:]+)/g).filter((path) => !PLACEHOLDER.test(path) && !exists(path)),
    ...captures(text, /npm run ([a-z][\w:-]*\w)/g).filter((script) => !(script in scripts)),
  ];
}

test.each(pages)('%s names nothing that is missing', (page) => {
  expect(missingNames(page, readText(page))).toEqual([]);
});

test('a missing page, anchor, source file and script are found', () => {
  const text = '[a](NONE.md) [b](LIMITS.md#none) [c](LIMITS.md#pods) `src/none.ts` `src/main.ts` `npm run none` `npm run build`';
  expect(missingNames('docs/reference/API.md', text)).toEqual(['NONE.md', 'LIMITS.md#none', 'src/none.ts', 'none']);
});
