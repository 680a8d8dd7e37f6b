/** A plain page uses the dock by messages. */
// @covers src/ui/app/run-buttons/host-workbench.svelte.ts
// @covers src/ui/app/shell/busy-shell.svelte
// @covers src/ui/features/workbench/workspace/host-files.ts
// @covers src/texts/en/dock.ts
import type { Frame, Page } from 'playwright';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { seriousViolations } from '../../../axe.ts';
import { openCourseSite, type CourseSite } from '../../../course-site.ts';
import { step, STORY } from '../../../story.ts';

const HOST = `<button>Run</button>
<iframe title="Lab" src="/dist/index.html?dock&workers=1" style="position:fixed;inset:auto 0 0;width:100%;height:224px;border:0"></iframe>
<script>
  const [answers, hello] = [[], Promise.withResolvers()];
  var states = [];
  onmessage = ({ data: { id, result, error, event, detail } }) => {
    answers[id]?.(error ?? result);
    if (event === 'hello') hello.resolve();
    if (event === 'terminal') states.push(detail.id + ' ' + detail.state);
    if (event === 'leave') document.querySelector('button').focus();
    if (event === 'dock') document.querySelector('iframe').style.height = { collapsed: 38, normal: 224, tall: 468 }[detail.size] + 'px';
  };
  var call = (method, params) =>
    hello.promise.then(() => new Promise((resolve) => frames[0].postMessage({ tabernetes: 1, id: answers.push(resolve) - 1, method, params })));
</script>`;
const OK = { exitCode: 0 };

let site: CourseSite;
let page: Page;
const frame = (): Frame => page.frames()[1]!;
const call = (method: string, ...params: unknown[]) => page.evaluate(`call(...${JSON.stringify([method, params])})`);
const run = (...commands: string[]) => call('terminal.run', commands);
const read = (path: string) => call('files.readText', path);
const click = (name: string, role: 'button' | 'tab' | 'menuitem' = 'button') => frame().getByRole(role, { name, exact: true }).click();
const shows = (text: string) => expect.poll(() => frame().locator('.xterm-rows:visible').innerText()).toContain(text);
const hasFocus = (tag: string) => expect.poll(() => page.evaluate(() => document.activeElement?.localName)).toBe(tag);
const hasHeight = (px: number) => expect.poll(() => frame().evaluate(() => innerHeight)).toBe(px);

beforeAll(async () => {
  site = await openCourseSite();
  ({ page } = site);
  await site.paste(HOST);
});
afterAll(() => site.close());

test('a course page runs its blocks in one shell, through logins, editors, a new page and a second tab', STORY, async () => {
  await step('runs blocks in order from the start, and leaves the focus on the page', async () => {
    await page.getByRole('button').focus();
    const script = 'mkdir day; cd day; A=1\n(exit 3)\ncat > text <<EOF\n\ta\n\nb\x03\nEOF';
    const results = await Promise.all([
      call('terminal.run', script, { id: 'a' }),
      call('terminal.run', 'echo "$A!b" >> text', { id: 'b' }),
    ]);
    expect(results).toEqual([{ exitCode: 3 }, OK]);
    expect(await read('day/text')).toBe('\ta\n\nb\n1!b\n');
    expect(await page.evaluate('states.join()')).toBe('a queued,b queued,a running,a failed,b running,b done');
    expect(await call('spec')).toMatchObject({ kubernetesVersion: CURRENT });
    await hasFocus('button');
  });

  await step('refuses bad input, and ends an unfinished command', async () => {
    expect(await call('terminal.run', [1])).toContain('must be a string');
    expect(await run(' ')).toContain('no command');
    expect(await call('dock.set', { appearance: { text: 'url(a)' } })).toContain('CSS color');
    expect(await run('echo "open')).toEqual({ exitCode: 2 });
  });

  await step('keeps an unfinished command of the reader', async () => {
    await frame().locator('.xterm').click();
    await page.keyboard.type('echo "one\ntw');
    expect(await run('true', 'true')).toEqual(OK);
    await page.keyboard.type('o" > own\n');
    expect(await run('true').then(() => read('day/own'))).toBe('one\ntwo\n');
    await page.keyboard.press('F6');
    await hasFocus('button');
  });

  await step('types into logins and clients, but not into vim', async () => {
    await run('kubectl create deploy db --image=redis', 'kubectl exec -it deploy/db -- sh');
    expect(await run('redis-cli', 'set a 1\nincr a', 'exit', '(exit $(redis-cli get a))', 'exit')).toEqual({ exitCode: 2 });
    await frame()
      .getByRole('region', { name: 'Nodes and your pods' })
      .locator('li', { hasText: 'worker-1' })
      .locator('[data-pod^="default/db-"]')
      .waitFor();
    expect(await run('kubectl run box -it --rm --image=busybox -- sh', '[ $(hostname) = box ]', 'exit')).toEqual(OK);
    expect(await run('ssh worker-1', '[ $(hostname) = worker-1 ]', 'exit', 'exit', '[ $A = 1 ]')).toEqual(OK);
    await page.getByRole('button').focus();
    const editing = run('vim note', 'grep -x hello note');
    await frame().getByText('runs when you quit “vim note”').waitFor();
    await hasHeight(468);
    await page.keyboard.type('ihello');
    await page.keyboard.press('Escape');
    await page.keyboard.type(':wq\n');
    expect(await editing).toEqual(OK);
    await hasHeight(224);
  });

  await step("keeps a container's commands off the workstation, and offers to leave a login", async () => {
    expect(await Promise.all([run('kubectl exec -it missing -- sh', 'A=2'), run('A=3')])).toEqual([{ exitCode: 1 }, { exitCode: null }]);
    await run('kubectl exec -it deploy/db -- sh');
    expect(await run('kubectl get pods')).toEqual({ exitCode: 127 });
    await click('Exit that shell');
    expect(await run('[ $A = 1 ]')).toEqual(OK);
  });

  await step('opens files without replacing them, and saves edits before a command', async () => {
    await call('files.open', 'a.yaml', { text: 'a: 1\n' });
    await frame().locator('.cm-content:focus').waitFor();
    await page.keyboard.type('b');
    expect(await run('grep "ba: 1" a.yaml')).toEqual(OK);
    await shows('grep "ba');
    await call('files.open', 'a.yaml', { text: 'a: 1\n' });
    expect(await read('day/a.yaml')).toBe('ba: 1\n');
    await click('Use the page’s version');
    await expect.poll(() => read('day/a.yaml')).toBe('a: 1\n');
    await call('files.write', 'other/b.yaml', 'b: 1\r\n');
    await call('files.open', 'b.yaml', { text: 'b: 1' });
    expect(await read('day/b.yaml')).toBe('b: 1');
  });

  await step('shows its views in readable colors, and adds nothing to the history', async () => {
    const entries = await page.evaluate(() => history.length);
    await call('dock.set', { appearance: { background: 'white', text: '#eee', accent: '#0b6b66', font: 'Arial' } });
    for (const name of ['Map', 'Browser', 'Terminal']) await click(name, 'tab');
    await hasHeight(224);
    expect(
      await frame().evaluate(() => ['--ink', '--accent'].map((name) => document.documentElement.style.getPropertyValue(name))),
    ).toEqual(['', 'rgb(11 107 102)']);
    expect(await seriousViolations(frame())).toEqual([]);
    await click('Collapse');
    await hasHeight(38);
    expect(await page.evaluate(() => history.length)).toBe(entries);
  });

  await step('offers to stop a watch, or a second shell beside a forward of the previous page', async () => {
    const watching = run('kubectl get pods -w', 'true');
    await click('Stop it');
    expect(await watching).toEqual(OK);
    const sleeping = call('terminal.run', ['sleep 999', 'A=2'], { id: 'sleep' });
    await shows('sleep 999');
    await call('terminal.interrupt', 'sleep');
    expect(await sleeping).toEqual({ exitCode: null });
    await page.evaluate(`void call('terminal.run', ['kubectl port-forward deploy/db 6379'])`);
    await shows('Forwarding from');
    await call('files.write', 'saved', '');
    await site.paste(HOST);
    await page.evaluate(`void call('terminal.run', ['kubectl port-forward deploy/db 6379', { id: 'again' }])`);
    const next = run('[ $A$PWD = 1$HOME/day ]');
    await frame().getByText('is still running').waitFor();
    await hasFocus('body');
    await click('Use a second shell');
    expect(await next).toEqual(OK);
    expect(await page.evaluate(`states.findLast((state) => state.startsWith('again'))`)).toBe('again running');
  });

  await step('runs a command in a second tab after one click', async () => {
    page = await page.context().newPage();
    await page.goto(site.page.url());
    const waiting = run('kubectl get deploy db');
    await click('Take over here');
    expect(await waiting).toEqual(OK);
    expect(site.errors).toEqual([]);
  });

  await step('undoes and redoes a command from its menu', async () => {
    expect(await run('echo changed > ~/day/own')).toEqual(OK);
    for (const [item, note, text] of [
      ['Undo', 'Undone: echo changed', 'one\ntwo\n'],
      ['Redo', 'Redone: echo changed', 'changed\n'],
    ] as const) {
      await click('More options');
      await click(item, 'menuitem');
      await shows(note);
      await expect.poll(() => read('day/own')).toBe(text);
      await frame().locator('.dock-status', { hasText: 'Healthy' }).waitFor();
    }
  });

  await step('names each fault of kubectl, and repairs all of them with one click', async () => {
    const status = () => expect.poll(() => frame().locator('.dock-status').innerText());
    await run('rm ~/.kube/config');
    await status().toMatch(/^kubectl has no usable kubeconfig\s+Repair$/);
    await run('sudo rm $(which kubectl)');
    await status().toMatch(/^kubectl can’t run\s+Repair$/);
    await click('Repair');
    await status().not.toContain('kubectl');
    expect(await run('kubectl get deploy db')).toEqual(OK);
    expect(site.errors).toEqual([]);
  });
});
