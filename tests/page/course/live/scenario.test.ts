/** A learner plays a scenario in the preview by clicks, with the real lab. */
// @covers src/course/scenarios
// @covers src/ui/app/dock/scenario-player.ts
// @covers src/ui/app/run-buttons/guide
// @covers src/ui/app/embed/host-scenario.svelte.ts
import { resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startPreview } from '../../../../src/command/dev.mjs';
import { allChosen } from '../../../unit/authoring/course-folder.ts';
import { collectErrors, createProfile } from '../../chromium.ts';
import { step, STORY } from '../../story.ts';

const SCENARIO = {
  title: 'Shop',
  details: { intro: { text: 'intro.md', background: 'setup.sh' }, steps: [{ title: 'Build', text: 'build.md', verify: 'verify.sh' }] },
};
const BUILD = `
~~~dockerfile
FROM busybox
RUN echo built > /note
~~~

~~~sh
docker build -t shop:1 .
docker run shop:1; kubectl -n shop create configmap made
~~~
`;

test('a scenario is set up, solved by clicks, checked and started over', STORY, async () => {
  const folder = allChosen({
    'shop/index.json': JSON.stringify(SCENARIO),
    'shop/intro.md': 'Welcome.',
    'shop/setup.sh': 'kubectl create namespace shop',
    'shop/build.md': BUILD,
    'shop/verify.sh': 'docker images | grep shop; kubectl get namespace shop && kubectl -n shop get configmap made',
  });
  const preview = await startPreview(folder, resolve('dist'), { port: '0' }, (text) => expect.fail(text));
  const profile = await createProfile();
  const { context, page } = await profile.launch();
  onTestFinished(() => context.close().then(preview.close).then(profile.remove));
  const errors = collectErrors(page);
  const dock = page.frameLocator('iframe');
  const press = (name: string) => page.getByRole('button', { name }).click();
  const panel = page.locator('tabernetes-check');
  const next = () => page.locator('a[rel=next]').click();
  async function check(verdict: string): Promise<string | null> {
    await press('Check');
    await panel.getByRole('status').getByText(verdict).waitFor();
    return panel.locator('pre').textContent();
  }

  await step('the setup has run, and the step has not passed', async () => {
    await page.goto(`${preview.url}shop/`);
    await page.getByText('The scenario is ready.').waitFor();
    await next();
    expect(await check('Not yet')).toContain('configmaps "made" not found');
  });

  await step("the page's Dockerfile builds, and the block pauses in the middle of the line with docker run", async () => {
    await press('Open in editor');
    await press('Run: docker build');
    await dock.getByText('“docker run” isn’t available here').waitFor();
    await dock.getByRole('button', { name: 'Continue' }).click();
    await page.getByRole('button', { name: 'Run again' }).waitFor();
    expect(await check('Passed')).toMatch(/^shop +1 /);
  });

  await step('Start over returns to the first page, with a new cluster that is set up again', async () => {
    await press('Start over');
    await dock.getByRole('button', { name: 'Reset cluster' }).click();
    await page.getByText('Welcome.').waitFor();
    await next();
    expect(await check('Not yet')).toContain('configmaps "made" not found');
    expect(errors).toEqual([]);
  });
});
