/** One CodeMirror editor. It lives in a shadow root, where CodeMirror uses constructed style sheets, which `style-src 'self'` allows. */
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { search, searchKeymap } from '@codemirror/search';
import { Compartment, EditorState, type ChangeSpec, type Extension } from '@codemirror/state';
import { EditorView, highlightActiveLine, highlightSpecialChars, keymap, lineNumbers, type ViewUpdate } from '@codemirror/view';
import type { Lab } from '#lab';
import type { EditorTexts } from '../language/en/editor.ts';
import { languageSupport } from './languages.ts';
import type { EditorLanguage, EditorStatus } from './status.ts';
import { editorTheme } from './theme.ts';

/** What can change while an editor is open. */
export interface EditorSettings {
  readonly label: string;
  readonly language: EditorLanguage;
  readonly isReadOnly: boolean;
  readonly hasApi: boolean;
  readonly texts: EditorTexts;
}

/** How an editor reaches the page around it. */
export interface EditorHost {
  readonly fetch: Lab['fetch'];
  onChange(text: string): void;
  onSave(): void;
  onStatus(status: EditorStatus): void;
}

/** Replaces only the part that differs, so that the cursor and the scroll position stay. */
function smallestChange(before: string, after: string): ChangeSpec {
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) start++;
  while (end < shorter - start && before[before.length - 1 - end] === after[after.length - 1 - end]) end++;
  return { from: start, to: before.length - end, insert: after.slice(start, after.length - end) };
}

export class Editor {
  readonly #view: EditorView;
  readonly #host: EditorHost;
  readonly #configurable = new Compartment();
  readonly #keysHint = Object.assign(document.createElement('p'), { id: 'keys', hidden: true });
  #settings: EditorSettings;
  #text: string;

  constructor(element: HTMLElement, text: string, settings: EditorSettings, host: EditorHost) {
    const root = element.attachShadow({ mode: 'open' });
    [this.#host, this.#settings, this.#text] = [host, settings, text];
    const extensions = [
      EditorState.lineSeparator.of('\n'),
      EditorView.clipboardInputFilter.of((pasted) => pasted.replace(/\r\n?/g, '\n')),
      this.#configurable.of(this.#configured()),
      lineNumbers(),
      highlightActiveLine(),
      highlightSpecialChars(),
      history(),
      search({ top: true }),
      editorTheme(),
      keymap.of([{ key: 'Mod-s', scope: 'editor search-panel', run: () => (host.onSave(), true) }]),
      keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap, indentWithTab]),
      EditorView.updateListener.of((update) => this.#onUpdate(update)),
    ];
    this.#view = new EditorView({ doc: text, root, parent: root, extensions });
    root.append(this.#keysHint);
    // F6 focuses the host. A tabindex would take its shadow tree out of the tab order.
    element.focus = () => this.focus();
    this.#report();
  }

  focus(): void {
    this.#view.focus();
  }

  setText(text: string): void {
    if (text === this.#text) return;
    const changes = smallestChange(this.#text, text);
    this.#text = text;
    this.#view.dispatch({ changes });
  }

  configure(settings: EditorSettings): void {
    if (settings === this.#settings) return;
    this.#settings = settings;
    this.#view.dispatch({ effects: this.#configurable.reconfigure(this.#configured()) });
  }

  showNextProblem(): void {
    this.focus();
  }

  destroy(): void {
    this.#view.destroy();
  }

  #configured(): Extension {
    const { label, language, isReadOnly, texts } = this.#settings;
    this.#keysHint.textContent = texts.keys;
    return [
      languageSupport(language),
      EditorState.readOnly.of(isReadOnly),
      EditorState.phrases.of(texts.phrases),
      EditorView.contentAttributes.of({ 'aria-label': label, 'aria-describedby': this.#keysHint.id, tabindex: '0' }),
    ];
  }

  #onUpdate({ docChanged, selectionSet, state }: ViewUpdate): void {
    if (docChanged) {
      const text = state.doc.toString();
      if (text !== this.#text) this.#host.onChange((this.#text = text));
    }
    if (docChanged || selectionSet) this.#report();
  }

  #report(): void {
    const { doc, selection } = this.#view.state;
    const line = doc.lineAt(selection.main.head);
    this.#host.onStatus({ problems: [], line: line.number, column: selection.main.head - line.from + 1, schema: '' });
  }
}
