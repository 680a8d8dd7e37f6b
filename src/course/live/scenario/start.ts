/**
 * The entry of scenario.js, which live.js loads for the pages of a Killercoda or Katacoda scenario. It adds the setup's status, the
 * Check button and the ticks. The scripts themselves run in the lab (src/ui/app/dock/scenario-player.ts).
 */
import { siteTheme, type ScenarioSetup } from '#embedding';
import type { Verdict } from '#scenarios';
import { inLanguage } from '#texts/bundled.ts';
import { SCENARIO_TEXTS, type ScenarioTexts } from '#texts/en/scenario.ts';
import { readAppearance } from '../appearance.ts';
import { create, createSheet, setVariables } from '../elements.ts';
import { scenarioPage } from '../page-code.ts';
import type { ScenarioLink } from '../scenario-link.ts';
import shadowCss from '../shadow.css?inline';
import { addAction, highlightLines } from './code-actions.ts';
import { Panel, type Status } from './panel.ts';
import panelCss from './panel.css?inline';
import { passedSteps, tickContents } from './ticks.ts';

/** The addresses of the scenario's machines, as in `HOSTS`. */
const HOST_LINK = /^https?:\/\/172\.30\.[12]\.2[:/]/;

type Update = (passed: ReadonlySet<string>) => void;

function setupStatus(setup: ScenarioSetup | undefined, texts: ScenarioTexts): Status {
  if (!setup) return { tone: 'new', text: texts.starting };
  const { state, output } = setup;
  if (state === 'running') return { tone: 'running', text: texts.running };
  if (state === 'ready') return { tone: 'new', text: texts.ready };
  if (state === 'failed') return { tone: 'failed', text: texts.setupFailed, output: output || texts.noOutput };
  if (state === 'failed-in-terminal')
    return { tone: 'failed', text: `${texts.setupFailed} ${texts.seeTerminal}`, output: output || undefined };
  return { tone: state === 'unfinished' ? 'empty' : 'failed', text: texts[state], output: output || undefined };
}

function createCheck(page: HTMLElement, link: ScenarioLink, texts: ScenarioTexts, sheet: CSSStyleSheet): Panel {
  const panel: Panel = new Panel('check', texts.check, texts, sheet, async () => {
    panel.show({ tone: 'running', text: texts.checking });
    const { result, error } = await link.call('scenario.verify', [Number(page.dataset['tabernetesPage'])]);
    const verdict = result as Verdict | undefined;
    if (!verdict) return panel.show({ tone: 'failed', text: `${texts.notChecked} ${error ?? texts.tryAgain}` });
    panel.show({
      tone: verdict.state === 'passed' ? 'done' : 'empty',
      text: texts[verdict.state],
      output: verdict.output || texts.noOutput,
    });
  });
  (page.querySelector('article') ?? page).append(panel.host);
  return panel;
}

/** Adds the controls to a page. Returns a function that updates them. */
function enhance(page: HTMLElement, link: ScenarioLink, sheet: CSSStyleSheet): Update {
  const texts = inLanguage(SCENARIO_TEXTS, link.language());
  const check = 'tabernetesVerify' in page.dataset ? createCheck(page, link, texts, sheet) : undefined;
  let wasPassed: boolean | undefined;
  const setup = new Panel('setup', texts.startOver, texts, sheet, async () => {
    const { result, error } = await link.call('scenario.startOver', []);
    if (error) setup.show({ tone: 'failed', text: `${texts.error}: ${error}` });
    if (result !== true) return;
    wasPassed = undefined;
    // Use a link, so that the site turns the page in place.
    const first = page.appendChild(create('a', { href: page.dataset['tabernetesFirst'] ?? '' }));
    first.click();
    first.remove();
  });
  const handIn = setup.addButton(texts.handIn, async () => {
    const { error } = await link.call('scenario.handIn', []);
    if (error) setup.show({ tone: 'failed', text: `${texts.error}: ${error}` });
  });
  page.prepend(setup.host);
  page.querySelectorAll<HTMLElement>('pre[data-tabernetes-lines]').forEach(highlightLines);
  const actions = [...page.querySelectorAll<HTMLElement>('[data-tabernetes-action]')].flatMap((code) =>
    addAction(code, link, texts, sheet),
  );
  let shown: ScenarioSetup | undefined | null = null;
  return (passed) => {
    const isPassed = passed.has(page.dataset['tabernetesVerify'] ?? '');
    if (isPassed !== wasPassed && !(isPassed && wasPassed === false && check?.hasVerdict))
      check?.show(isPassed ? { tone: 'done', text: texts.passedEarlier } : { tone: 'new', text: '' });
    wasPassed = isPassed;
    handIn.hidden = passed.size === 0;
    if (shown !== link.setup()) {
      shown = link.setup();
      setup.show(setupStatus(shown, texts));
    }
    const { font, background, text, accent } = readAppearance();
    for (const host of [setup.host, ...(check ? [check.host] : []), ...actions]) {
      setVariables(host, { font, background, text, accent });
      host.dataset['on'] = siteTheme(page);
    }
  };
}

function browseInLab(event: MouseEvent, link: ScenarioLink): void {
  const anchor = (event.target as Element).closest?.('a');
  if (!event.isTrusted || !anchor || !scenarioPage()?.contains(anchor) || !HOST_LINK.test(anchor.href)) return;
  event.preventDefault();
  void link.call('focus', [anchor.href], anchor).then(({ error }) => error && reportError(new Error(error)));
}

export function startScenarios(link: ScenarioLink): void {
  const sheet = createSheet(shadowCss + panelCss);
  const updates = new WeakMap<HTMLElement, Update>();
  link.render = () => {
    const passed = passedSteps(link.folder);
    tickContents(passed, inLanguage(SCENARIO_TEXTS, link.language()).passed);
    const page = scenarioPage();
    if (!page) return;
    if (!updates.has(page)) updates.set(page, enhance(page, link, sheet));
    updates.get(page)!(passed);
  };
  addEventListener('click', (event) => browseInLab(event, link), true);
  addEventListener('storage', link.render);
  link.render();
}
