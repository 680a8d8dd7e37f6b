/** How an author's own files are listed. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ownTaskHead } from '../../../../../src/lessons/engine/course/own-content.ts';

const EXAMPLE = /````markdown\n(---\nid: my-task.*?)````/s.exec(readFileSync('docs/teach/AUTHORING.md', 'utf8'))![1]!;

test('a listed title has the values of a variant', async () => {
  const ownText = () => Promise.resolve(EXAMPLE.replace('Scale a Deployment', 'Scale to [[count]]'));
  const { id, title } = await ownTaskHead({ ownText }, 'a/b.md', 'en');
  expect(`${id}: ${title}`).toMatch(/^a\/b\.md: Scale to \d+$/);
});
