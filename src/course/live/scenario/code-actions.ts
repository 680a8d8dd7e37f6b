/** Adds the buttons for `{{copy}}`, `{{open}}`, keystrokes and file edits, and highlights the lines that a fence names. */
import type { ScenarioTexts } from '#texts/en/scenario.ts';
import { create, createButton, createHost, setText } from '../elements.ts';
import type { Reply } from '../frame-link.ts';
import type { ScenarioLink } from '../scenario-link.ts';

const ACTIONS = ['copy', 'open', 'edit', 'keys'] as const;
const NAME_LENGTH = 80;
const RANGES_MAX = 100;

const textIn = (code: HTMLElement): string => code.textContent.replace(/\n$/, '');

async function copy(code: HTMLElement, texts: ScenarioTexts): Promise<string> {
  try {
    await navigator.clipboard.writeText(textIn(code));
    return texts.copied;
  } catch (error) {
    // The browser may refuse, and a page without HTTPS has no clipboard.
    if (!(error instanceof DOMException || error instanceof TypeError)) throw error;
    getSelection()?.selectAllChildren(code);
    return texts.notCopied;
  }
}

async function callLab(action: 'open' | 'edit' | 'keys', code: HTMLElement, button: HTMLElement, link: ScenarioLink): Promise<Reply> {
  const { tabernetesPath: path, tabernetesMode: mode, tabernetesMarker: marker, tabernetesKeys, tabernetesTarget = '' } = code.dataset;
  if (action === 'keys') return link.call('scenario.sendKeys', [decodeURIComponent(tabernetesKeys ?? ''), tabernetesTarget], button);
  const edited = action === 'edit' ? await link.call('scenario.edit', [path, textIn(code), mode, marker], button) : {};
  return edited.error ? edited : link.call('files.open', [path], button);
}

export function addAction(code: HTMLElement, link: ScenarioLink, texts: ScenarioTexts, sheet: CSSStyleSheet): HTMLElement[] {
  const action = ACTIONS.find((each) => each === code.dataset['tabernetesAction']);
  if (!action) return [];
  const status = create('span', { role: 'status' });
  const act = async (): Promise<void> => {
    setText(status, '');
    if (action === 'copy') return setText(status, await copy(code, texts));
    const { error } = await callLab(action, code, button, link);
    status.className = error ? 'failed' : 'done';
    setText(status, error ? `${texts.error}: ${error}` : texts.done);
  };
  const button = createButton(({ detail }) => detail < 2 && void act().catch(reportError));
  Object.assign(button, { textContent: texts[action], ariaLabel: `${texts[action]}: ${textIn(code).slice(0, NAME_LENGTH)}` });
  const host = createHost('tabernetes-action', sheet, create('span', { className: 'bar' }, status, button));
  host.dataset['place'] = code.matches('pre') ? 'block' : 'inline';
  code.after(host);
  return [host];
}

/** Tints each named line, and draws a bar before it. It uses backgrounds, so that the code's own markup stays as it is. */
export function highlightLines(pre: HTMLElement): void {
  const ranges = [...(pre.dataset['tabernetesLines'] ?? '').matchAll(/(\d+)(?: *- *(\d+))?/g)].slice(0, RANGES_MAX);
  const layers = ranges.flatMap(([, first, last = first]) => {
    const [top, height] = [Number(first) - 1, Math.max(1, Number(last) - Number(first) + 1)];
    const layer = (color: string, width: string): string =>
      `linear-gradient(${color}, ${color}) 0 ${top}lh / ${width} ${height}lh no-repeat`;
    return [layer('#c98a00', '3px'), layer('#c98a0030', '100%')];
  });
  const style = { display: 'block', width: 'max-content', minWidth: '100%', marginLeft: '-8px', paddingLeft: '8px' };
  Object.assign(pre.querySelector('code')?.style ?? {}, style, { background: layers.join() });
}
