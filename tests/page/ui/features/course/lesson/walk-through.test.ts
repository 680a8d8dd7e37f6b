/** An ordinary Markdown page as a lesson, by clicks and keys. */
// @covers src/ui/features/course/steps/course-links.ts
// @covers src/ui/features/course/steps/inline-run.svelte
// @covers src/ui/features/course/steps/lab-link.svelte
// @covers src/ui/features/course/steps/manifest-button.svelte
// @covers src/ui/features/course/steps/placeholder-fields.svelte
import { expect, onTestFinished, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { openLab } from '../../../../lab-page.ts';
import { LessonPage } from '../../../../lesson-page.ts';

const PAGE = `---
description: For a site generator
cluster: { controlPlanes: 1, workers: 1 }
---
# A page

## Create

- [ ] Save this file.

~~~yaml title="shop.yaml"
apiVersion: v1
kind: Namespace
metadata:
  name: shop
~~~

<details><summary>How?</summary>

~~~console
$ kubectl apply -f <file>
~~~
</details>

Then \`kubectl get ns -o name\` lists it.

## Look

Open http://localhost:8080, or the [next page](next.md).
`;

test('a page without checks is a walk-through', async () => {
  const open = await openLab(null, { viewport: { width: 1280, height: 720 } });
  onTestFinished(() => open.close());
  const { page } = open;
  const lesson = new LessonPage(page);
  await open.context.route(`${open.url}my/page.md`, (route) => route.fulfill({ body: PAGE }));
  await open.context.route(`${open.url}my/next.md`, (route) => route.fulfill({ body: '---\ntitel: A\nsetpu: ls\n---\n# Next' }));
  await open.open('?lesson=my/page.md');
  await lesson.atStep(1);
  expect(await page.getByText('"description"').count()).toBe(0);

  await lesson.button('manifest').click();
  await page.locator('.cm-line', { hasText: 'name: shop' }).click();
  await page.keyboard.press('End');
  await page.keyboard.type('-2');
  await lesson.part('summary').click();
  await lesson.button('run').click();
  await page.keyboard.type('shop.yaml\n');
  await page.locator('.xterm-rows', { hasText: 'namespace/shop-2 created' }).waitFor();
  await page.getByRole('button', { name: 'Run: kubectl get ns -o name' }).click();
  await page.locator('.xterm-rows', { hasText: 'namespace/kube-public' }).waitFor();
  expect(await seriousViolations(page)).toEqual([]);

  await lesson.button('continue').click();
  await lesson.atStep(2);
  await page.getByRole('link', { name: 'http://localhost:8080' }).press('Enter');
  await expect.poll(() => decodeURIComponent(page.url())).toMatch(/browser.*localhost:8080/);
  await page.getByRole('link', { name: 'next page' }).click();
  await expect.poll(() => page.getByText('my/next.md, line 2').first().innerText()).toMatch(/"title"\?\nmy\/next.md, line 3/);
  await lesson.button('continue').click();
  await page.locator('.lesson-column[data-phase=finished]').waitFor();
});
