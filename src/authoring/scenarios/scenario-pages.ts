/** Turns a scenario into pages of the course's site. Their attributes tell live.js and scenario.js what to add. */
import { posix } from 'node:path';
import { attributesText, type Attributes } from '../pages/html.ts';
import type { Page } from '../pages/page.ts';
import { replaceCode, type MarkedCode } from './marked-code.ts';
import type { FolderScenario, ScenarioPage } from './read-scenario.ts';

/** Escapes text so that neither Markdown nor HTML finds any markup in it. */
const literal = (text: string): string => text.replace(/[!-/:-@[-`{-~\n\t]|^ /g, (character) => `&#${character.charCodeAt(0)};`);

function attributesOf({ action }: MarkedCode): Attributes {
  if (action.kind === 'unmarked') return {};
  if (action.kind === 'run') return { 'data-tabernetes-exec': action.target };
  const skip = { 'data-tabernetes': 'skip' };
  if (action.kind === 'none') return skip;
  const own = { ...skip, 'data-tabernetes-action': action.kind };
  if (action.kind === 'open') return { ...own, 'data-tabernetes-path': action.path };
  if (action.kind === 'keys')
    return { ...own, 'data-tabernetes-keys': encodeURIComponent(action.keys), 'data-tabernetes-target': action.target };
  if (action.kind !== 'edit') return own;
  const { path, mode, marker } = action.edit;
  return { ...own, 'data-tabernetes-path': path, 'data-tabernetes-mode': mode, 'data-tabernetes-marker': marker };
}

/** Rewrites a page as regular Markdown. Each fence gets a number as its marker, which `readMarker` looks up. */
function normalized(markdown: string, editorFolder: string): Pick<Page, 'text' | 'readMarker'> {
  const fences: Attributes[] = [];
  const text = replaceCode(markdown, editorFolder, (code) => {
    // Inline code becomes HTML, because Markdown wouldn't be read in the line after a <br> or <summary>.
    if (code.isInline) return `<code${attributesText(attributesOf(code))}>${literal(code.text)}</code>`;
    const number = fences.push({ ...attributesOf(code), 'data-tabernetes-lines': /\{([\d, -]+)\}/.exec(code.info)?.[1] }) - 1;
    const fence = '`'.repeat((code.text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length + 1), 3));
    const info = code.action.kind === 'edit' ? `title="${posix.basename(code.action.edit.path)}"` : code.info;
    return `${fence}${info.replace(/[`\n]/g, '')}\n${code.text}\n${fence}{{#${number}}}`;
  });
  return { text, readMarker: (marker) => (/^#\d+$/.test(marker) ? fences[Number(marker.slice(1))] : undefined) };
}

export function scenarioPages(scenario: FolderScenario, titleOf: (path: string, text: string) => string): Page[] {
  const folder = posix.dirname(scenario.path);
  // The course's own first page keeps its URL.
  const pathOf = ({ name }: ScenarioPage, at: number): string => posix.join(folder, at === 0 && folder !== '.' ? 'index.md' : `${name}.md`);
  const isOnePageOfCourse = scenario.pages.length === 1 && scenario.groups.length > 0;
  return scenario.pages.map((page, at) => {
    const path = pathOf(page, at);
    const isIntro = page.name === 'intro';
    const { text, readMarker } = normalized(page.text, scenario.editorFolder);
    return {
      path,
      source: page.files.text ?? scenario.path,
      title: isIntro ? scenario.title : (page.title ?? titleOf(`${page.name}.md`, text)),
      group: [...scenario.groups, scenario.title].join(' / '),
      entry: isOnePageOfCourse ? { title: scenario.title, group: scenario.groups.join(' / ') } : undefined,
      text: isIntro && text.trim() === '' ? literal(scenario.description ?? '') : text,
      readMarker,
      attributes: {
        'data-tabernetes-scenario': scenario.key,
        'data-tabernetes-page': String(at),
        'data-tabernetes-first': folder === '.' ? `${scenario.pages[0]!.name}.html` : './',
        'data-tabernetes-verify': page.verify === undefined ? undefined : `${folder}/${page.name}`,
      },
    };
  });
}
