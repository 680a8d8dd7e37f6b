/** An exam candidate's work in the terminal, in Chromium and Firefox, with the browser's clipboard. Screenshots go to test-results/terminal. */
import { mkdirSync } from 'node:fs';
import puppeteer, { type Browser, type KeyInput, type Page } from 'puppeteer-core';
import { expect, onTestFinished, test } from 'vitest';
import { chromiumArgs } from '../../../../../../scripts/chromium.mjs';
import { browserPath, ENGINE_ARGS, lightPath, SKIP_PREFETCH } from '../../../../chromium.ts';
import { firefoxPath, launchFirefox, newTab } from '../../../../firefox.ts';
import { PATIENCE_MS, SMALL } from '../../../../lab-page.ts';
import { refuseOfflineCopy, serveLab } from '../../../../serve.ts';

const SCREENSHOTS = 'test-results/terminal';
/** The last two lines lack two spaces of indentation. */
const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web # pasted
spec:
  replicas: 1
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
      - name: web
      image: busybox:1.36
      command: [sleep, "3600"]`;

const launchChromium = (): Promise<Browser> =>
  puppeteer.launch({
    executablePath: lightPath!,
    headless: 'shell',
    timeout: PATIENCE_MS,
    args: [...chromiumArgs, ...ENGINE_ARGS, '--no-sandbox', '--force-prefers-reduced-motion'],
  });

async function pressWithControl({ keyboard }: Page, key: KeyInput): Promise<void> {
  await keyboard.down('Control');
  await keyboard.press(key);
  await keyboard.up('Control');
}

/** Copies the manifest from another page, and then opens the lab. */
async function copyAndOpen(browser: Browser): Promise<Page> {
  onTestFinished(() => browser.close());
  const server = await serveLab(undefined, undefined, refuseOfflineCopy);
  onTestFinished(() => server.close());
  const page = await newTab(browser);
  await page.setViewport({ width: 1280, height: 720 });
  await page.setContent(`<textarea>${DEPLOYMENT}</textarea>`);
  await page.click('textarea');
  for (const key of ['a', 'c'] as const) await pressWithControl(page, key);
  await page.evaluateOnNewDocument(SKIP_PREFETCH);
  await page.goto(server.url + SMALL);
  await page.waitForFunction(() => typeof window.lab?.run === 'function');
  await page.evaluate(() => lab.ready);
  await page.locator('.xterm').click();
  return page;
}

test.for([
  { name: 'chromium', path: browserPath, launch: launchChromium },
  { name: 'firefox', path: firefoxPath, launch: launchFirefox },
])('a candidate pastes, applies, edits and inspects a Deployment in $name', async ({ name, path, launch }, { skip }) => {
  skip(!path);
  const page = await copyAndOpen(await launch());
  const text = () =>
    page.$$eval('.xterm-rows > div', (rows) => rows.map((row) => row.textContent.replace(/\s/g, ' ').trimEnd()).join('\n'));
  const shows = (wanted: RegExp | string) => expect.poll(async () => (await text()).trimEnd()).toMatch(wanted);
  const type = (keys: string, wanted: RegExp | string) => page.keyboard.type(keys).then(() => shows(wanted));
  const screenshot = (step: string) => page.screenshot({ path: `${SCREENSHOTS}/${name}-${step}.png` });
  mkdirSync(SCREENSHOTS, { recursive: true });

  await type('vim web.yaml\n', '"web.yaml"');
  await type(':set ai et sw=2\ni', 'INSERT');
  await pressWithControl(page, 'v');
  await shows(DEPLOYMENT);
  await page.keyboard.press('Escape');
  await type('Vk', 'VISUAL LINE');
  await screenshot('1-pasted');
  await type('>', /\n {8}image: .*\n {8}command/);
  await type(':wq\n', /\$$/);
  await type('kubectl apply -f web.yaml\n', 'deployment.apps/web created');
  await type('kubectl rollout status deployment web\n', 'successfully rolled out');

  await type('kubectl edit deployment web\n', 'Please edit the object below');
  await type('/^  replicas: 1\n$r2', '\n  replicas: 2');
  await screenshot('2-edit');
  await type(':wq\n', 'deployment.apps/web edited');
  await type(`kubectl get deployment web -o jsonpath='{.spec.replicas}'\n`, /\n2student@\S+\$$/);
  await type('kubectl create secret generic db --from-literal=password=s3cret\n', 'secret/db created');
  await type(`kubectl get secret db -o jsonpath='{.data.password}' | base64 -d\n`, /\ns3cretstudent@\S+\$$/);
  await screenshot('3-fields');

  await type('kubectl exec -it deploy/web -- ping 127.0.0.1\n', 'seq=1');
  await pressWithControl(page, 'c');
  await shows(/\^C[^]*student@\S+\$$/);
  await screenshot('4-ping');
});
