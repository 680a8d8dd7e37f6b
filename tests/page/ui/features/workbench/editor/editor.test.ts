/** The code editor in Chromium, Firefox and WebKit, under the strict policy that the docs give to hosts. */
// @covers src/ui/features/inspect/dashboard/states/broken.svelte
import { readFileSync } from 'node:fs';
import type { BrowserContext, Page } from 'playwright';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { createProfile, SKIP_PREFETCH, type Profile } from '../../../../chromium.ts';
import { editorText } from '../../editor-text.ts';
import { firefoxPath, launchFirefox, newTab } from '../../../../firefox.ts';
import { SMALL, until } from '../../../../lab-page.ts';
import { refuseOfflineCopy, serveLab } from '../../../../serve.ts';
import { ENTER, launchWebKit, webKitPaths } from '../../../../webkit.ts';

const POLICY = readFileSync('examples/strict-csp/lab-policy.txt', 'utf8').trim();
const START = `${SMALL}#dashboard/configmaps/default`;
const EDITOR = `document.querySelector('[data-editor]')?.shadowRoot`;
/** CodeMirror ignores Enter for 75 ms after the list of suggestions opens. */
const LIST_DELAY_MS = 100;
const WEBDRIVER_KEYS = { Enter: ENTER, ArrowUp: '\uE013', F8: '\uE038', Delete: '\uE017' } as const;

/** What the drivers of all three browsers can do. */
interface Tab {
  evaluate(expression: string): Promise<unknown>;
  click(selector: string): Promise<void>;
  type(text: string): Promise<void>;
  press(key: keyof typeof WEBDRIVER_KEYS): Promise<void>;
}

let server: Awaited<ReturnType<typeof serveLab>>;
beforeAll(async () => {
  server = await serveLab(undefined, undefined, (request, response) =>
    refuseOfflineCopy(request, response.setHeader('content-security-policy', POLICY)),
  );
});
afterAll(() => server.close());

async function createWithSuggestionAndFix(tab: Tab): Promise<void> {
  const textOf = (selector: string, root = 'document') =>
    expect.poll(() => tab.evaluate(`${root}?.querySelector('${selector}')?.textContent ?? ''`));
  await until('there is a lab', () => tab.evaluate(`typeof window.lab?.run === 'function'`));
  await tab.evaluate('lab.ready');
  await tab.click('.tools button[aria-pressed]');
  await textOf('.status-line').toContain('Schema: v1 ConfigMap');
  expect(await tab.evaluate(`getComputedStyle(${EDITOR}.querySelector('.cm-scroller')).display`)).toBe('flex');
  // CodeMirror clears its live region after 200 ms.
  await tab.evaluate(`new MutationObserver((records) => records.forEach(({ addedNodes: [node] }) => node?.tagName && (window.announced = node.textContent)))
    .observe(${EDITOR}.querySelector('[aria-live]'), { childList: true })`);
  const announced = () => expect.poll(() => tab.evaluate('window.announced'));
  await tab.press('Enter');
  await tab.press('ArrowUp');
  await tab.type('imm');
  await textOf('[role=option][aria-selected=true]', EDITOR).toBe('immutableboolean');
  await textOf('.cm-completionInfo', EDITOR).toContain('cannot be updated');
  await tab.evaluate(`new Promise((resolve) => setTimeout(resolve, ${LIST_DELAY_MS}))`);
  await tab.press('Enter');
  await tab.type('xtrue');
  await tab.press('Enter');
  await textOf('.cm-problemLine', EDITOR).toBe('immutable: xtrue✕ "immutable" must be true or false.');
  await announced().toBe('Error on line 1: "immutable" must be true or false.');
  await tab.press('F8');
  await textOf('.status-line').toMatch(/1 error, line 1.*Line 1, column 12/s);
  await tab.press('Delete');
  await announced().toBe('No errors.');
  await tab.click('.yaml-editor .primary');
  await textOf('.yaml-editor').toContain('+ immutable: true');
  await tab.click('.yaml-editor .primary');
  await textOf('.object').toContain('Created ConfigMap default/example.');
  expect(await tab.evaluate(`lab.run('kubectl get cm example -o jsonpath={.immutable}').then(({ stdout }) => stdout)`)).toBe('true');
}

describe('the editor in Chromium', () => {
  let profile: Profile;
  let context: BrowserContext;
  let page: Page;
  const textbox = () => page.getByRole('textbox', { name: 'YAML' });

  async function openList(resource: string): Promise<void> {
    await page.evaluate((name) => void (location.hash = `#dashboard/${name}/default`), resource);
    if ((await textbox().count()) > 0) await page.getByRole('button', { name: 'Cancel' }).click();
  }

  async function openEditor(text: string): Promise<void> {
    await openList('pods');
    await page.getByRole('button', { name: 'Create…' }).click();
    await textbox().press('ControlOrMeta+a');
    await textbox().evaluate((element, pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', pasted);
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    }, text);
  }

  beforeAll(async () => {
    profile = await createProfile();
    ({ context, page } = await profile.launch());
    await page.goto(server.url + START);
    await page.waitForFunction(() => typeof window.lab?.run === 'function');
    await page.evaluate(() => lab.ready);
  });

  afterAll(() => context.close().then(profile.remove));

  test('suggests a field, announces an error, and creates the fixed object', async () => {
    await openList('configmaps');
    await createWithSuggestionAndFix({
      evaluate: (expression) => page.evaluate(expression),
      click: (selector) => page.click(selector),
      type: (text) => page.keyboard.type(text),
      press: (key) => page.keyboard.press(key),
    });
  });

  test('indents, waits for a half-typed field, passes axe, and lets the keyboard leave', async () => {
    const refused: string[] = [];
    page.on('console', (message) => message.text().includes('Content Security Policy') && refused.push(message.text()));
    await openEditor('apiVersion: v1\r\nkind: Pod\r\nspek: 1\r\n');
    await page.keyboard.type('spec:\ncontainers:\n- name: a/b\nre');
    await page.getByRole('option', { name: /readinessProbe/ }).waitFor();
    await page.getByRole('button', { name: '1 error, line 3' }).waitFor();
    expect(await seriousViolations(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    await page.locator('.status-line button:focus', { hasText: '2 errors' }).waitFor();
    expect(await editorText(textbox())).toBe('apiVersion: v1\nkind: Pod\nspek: 1\nspec:\n  containers:\n    - name: a/b\n      re');
    await page.keyboard.press('F6');
    expect(await page.locator('.dashboard :focus').count()).toBe(0);
    expect(refused).toEqual([]);
  });

  test('checks a large file to its end, and draws only the visible lines', async () => {
    const documents = Array.from({ length: 5000 }, (_, index) => `apiVersion: v1\nkind: Pod\nmetadata:\n  name: p${index}\n`);
    await openEditor(`${documents.join('---\n')}spek: 1\n`);
    await page.getByRole('button', { name: '1 error, line 25000' }).waitFor();
    expect(await page.locator('.cm-line').count()).toBeLessThan(500);
  });

  test('edits without an API server, and says that it has no schema', async () => {
    await page.evaluate(() => lab.machines.powerOff('control-plane'));
    await openEditor('apiVersion: v1\nkind: Pod\nkind: Pod\n');
    await page.getByText('✕ Duplicate key "kind".').waitFor();
    await page.getByText('No schema: the API server isn’t responding').waitFor();
    await page.evaluate(() => lab.machines.powerOn('control-plane'));
    await expect.poll(() => page.locator('.status-line').textContent()).toContain('Schema: v1 Pod');
  });
});

test.skipIf(!firefoxPath)('the editor in Firefox suggests a field, announces an error, and creates the fixed object', async () => {
  const browser = await launchFirefox();
  onTestFinished(() => browser.close());
  const page = await newTab(browser);
  await page.setViewport({ width: 1280, height: 720 });
  await page.evaluateOnNewDocument(SKIP_PREFETCH);
  await page.goto(server.url + START);
  await createWithSuggestionAndFix({
    evaluate: (expression) => page.evaluate(expression),
    click: (selector) => page.locator(selector).click(),
    type: (text) => page.keyboard.type(text),
    press: (key) => page.keyboard.press(key),
  });
});

test.skipIf(!webKitPaths)('the editor in WebKit suggests a field, announces an error, and creates the fixed object', async () => {
  const browser = await launchWebKit();
  onTestFinished(() => browser.close());
  await browser.send('POST', 'window/rect', { width: 1280, height: 900 });
  await browser.goto(server.url + START);
  async function type(text: string): Promise<void> {
    const actions = [...text].flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })));
    await browser.send('POST', 'actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  }
  await createWithSuggestionAndFix({
    evaluate: (expression) => browser.evaluate(expression),
    click: (selector) => browser.click(selector),
    type,
    press: (key) => type(WEBDRIVER_KEYS[key]),
  });
});
