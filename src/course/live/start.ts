/**
 * `live.js` adds Run buttons to the code in a course's own pages, and a dock with the lab at the first click. It's a separate bundle, and this
 * is its entry, so start reading here.
 */
import { watchSiteTheme } from '#embedding';
import { trackControls } from './controls.ts';
import { Dock } from './dock.ts';
import { create, createSheet } from './elements.ts';
import pageCss from './page.css?inline';
import { followScenarios } from './scenario-link.ts';
import shadowCss from './shadow.css?inline';
import { createTexts, type CourseTexts } from './texts.ts';
import { Values } from './values.ts';

const REFRESH_DELAY_MS = 50;
/** The longest wait for the site's framework to hydrate. If the site's own script fails, the buttons still appear after this time. */
const HYDRATION_LIMIT_MS = 20_000;

/** Whether Vue or React has yet to hydrate the page. Adding elements before that would cause a mismatch with what they render. */
function isHydrating(): boolean {
  const vueRoot = document.querySelector(':root:has(meta[name=generator]:is([content^=VitePress],[content^="VuePress 2"])) #app,#__nuxt');
  const waitsForVue = vueRoot !== null && !('__vue_app__' in vueRoot) && document.querySelector('script[type=module]') !== null;
  return waitsForVue || document.documentElement.dataset['hasHydrated'] === 'false';
}

/**
 * Hides the inputs and inline buttons until the next paint. Despite `user-select`, browsers would copy their values and extra line breaks.
 */
function hideWhileCopying(sheet: CSSStyleSheet): void {
  const index = sheet.insertRule('input:not(:focus),:host([data-place=inline]) .bar{display:none!important}');
  requestAnimationFrame(() => sheet.deleteRule(index));
}

/** Opens a clicked localhost link in the lab's browser, because in a course, localhost means the simulated workstation. */
function browseInLab(event: MouseEvent, dock: Dock): void {
  const link = (event.target as Element).closest?.('a');
  if (!event.isTrusted || !link || link.origin === origin || !/^https?:..(localhost|127\.0\.0\.1)[:/]/.test(link.href)) return;
  event.preventDefault();
  dock.show(link, false);
  dock.link.call('focus', [link.href]);
}

function enhancePage(scriptUrl: string, course: CourseTexts): void {
  const texts = createTexts(course, () => document.documentElement.lang);
  const sheet = createSheet(shadowCss);
  const labUrl = new URL('index.html', scriptUrl);
  const values = new Values(labUrl, course.values, schedule);
  const dock = new Dock(labUrl, texts, sheet, values);
  const updateControls = trackControls({ dock, texts, sheet, values, onResize: schedule });
  const updateScenario = followScenarios(scriptUrl, dock, texts);
  const figureScript = create('script');
  const changes = new MutationObserver(schedule);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let stopWatching: (() => void) | undefined;

  function schedule(): void {
    timer ??= setTimeout(refresh, REFRESH_DELAY_MS);
  }

  function refresh(): void {
    timer = undefined;
    stopWatching?.();
    updateControls();
    dock.update();
    updateScenario();
    if (!figureScript.src && document.querySelector('tabernetes-lab:not(:defined)'))
      document.head.append(Object.assign(figureScript, { src: new URL('tabernetes-lab.js', scriptUrl).href }));
    // Discard the mutations made above. Watch the theme again, because a router may have replaced the body.
    changes.takeRecords();
    stopWatching = watchSiteTheme(document.body, schedule);
  }

  document.adoptedStyleSheets.push(createSheet(pageCss));
  changes.observe(document.documentElement, { childList: true, characterData: true, subtree: true });
  addEventListener('click', (event) => browseInLab(event, dock), true);
  addEventListener('resize', schedule);
  addEventListener('copy', () => hideWhileCopying(sheet), true);
  addEventListener('toggle', schedule, true);
  // Unload the dock when the page enters the back/forward cache, so that the next page can open the cluster.
  addEventListener('pagehide', ({ persisted }) => persisted && dock.unload());
  addEventListener('pageshow', ({ persisted }) => persisted && dock.restore());
  refresh();
  dock.restore();
}

/** Starts `live.js`. Only the first call in a page has an effect, because some routers run a page's scripts again. */
export function startLive(scriptUrl: string, course: CourseTexts): void {
  if (customElements.get('tabernetes-dock')) return;
  customElements.define('tabernetes-dock', class extends HTMLElement {});
  function startWhenReady(waitedMs: number): void {
    if (document.readyState === 'loading' || (isHydrating() && waitedMs < HYDRATION_LIMIT_MS))
      setTimeout(startWhenReady, REFRESH_DELAY_MS, waitedMs + REFRESH_DELAY_MS);
    else enhancePage(scriptUrl, course);
  }
  startWhenReady(0);
}
