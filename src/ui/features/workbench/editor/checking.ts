/** Decides when an editor's text is checked, and does it in short slices so that a large file doesn't block the page. */
/* eslint-disable no-restricted-globals -- the editor follows the user's typing in wall time, also while the lab is paused */
import type { EditorView, ViewUpdate } from '@codemirror/view';
import type { Lab } from '#lab';
import { FileChecker, type CheckedDocument } from './check/file.ts';
import { SchemaCatalog } from './schema/catalog.ts';
import type { EditorLanguage } from './status.ts';

const TYPING_PAUSE_MS = 350;
const SLICE_MS = 12;
/** While the user types, the editor checks this often whether the cluster's schemas have changed. */
const REFRESH_MS = 10_000;
/** A missing schema is requested again after each of these pauses, and then only when the editor is used. */
const RETRIES_MS = [2000, 3000, 5000, 10_000, 10_000, 30_000, 60_000] as const;
/** Matches a line with only one word, which is taken to be a field name that is still being typed. */
const HALF_TYPED = /^( *(?:- +)*)[\w./-]+ *$/;

export interface CheckSettings {
  readonly language: EditorLanguage;
  readonly label: string;
  readonly hasApi: boolean;
}

export class Checking {
  readonly catalog: SchemaCatalog;
  readonly #onResult: (documents: readonly CheckedDocument[]) => void;
  #view: EditorView | undefined;
  #settings: CheckSettings | undefined;
  #checker: FileChecker | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;
  #retries = 0;
  #refreshedMs = performance.now();
  #wantsSchema = false;
  #typedLine: number | undefined;

  constructor(fetch: Lab['fetch'], onResult: (documents: readonly CheckedDocument[]) => void) {
    this.catalog = new SchemaCatalog(fetch, () => this.#restart());
    this.#onResult = onResult;
  }

  configure(view: EditorView, settings: CheckSettings): void {
    [this.#view, this.#settings] = [view, settings];
    this.#restart();
  }

  update({ view, state, docChanged, focusChanged, transactions }: ViewUpdate): void {
    const line = state.doc.lineAt(state.selection.main.head).number;
    const wasTyping = this.#typedLine !== undefined;
    if (docChanged)
      this.#typedLine = transactions.some((each) => each.isUserEvent('input') || each.isUserEvent('delete')) ? line : undefined;
    if (line !== this.#typedLine || !view.hasFocus) this.#typedLine = undefined;
    if (docChanged || (wasTyping && this.#typedLine === undefined)) this.#schedule(TYPING_PAUSE_MS);
    // Also refresh the schemas on focus, because the user may just have installed a CRD in the terminal.
    if ((focusChanged && view.hasFocus) || (docChanged && performance.now() - this.#refreshedMs > REFRESH_MS)) {
      this.#retries = 0;
      this.#refresh();
    }
  }

  stop(): void {
    this.#view = undefined;
    clearTimeout(this.#timer);
    clearTimeout(this.#retryTimer);
  }

  #refresh(): void {
    if (!this.#wantsSchema) return;
    this.#refreshedMs = performance.now();
    this.catalog.refresh();
  }

  #restart(): void {
    if (!this.#view || !this.#settings) return;
    const { language, label, hasApi } = this.#settings;
    const options = { isJson: language === 'json', isPatch: /(?<![a-z])patch/i.test(label), schemas: hasApi ? this.catalog : undefined };
    this.#checker = language === 'yaml' || language === 'json' ? new FileChecker(options) : undefined;
    this.#schedule(0);
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#run(this.#checker?.check(this.#textToCheck()) ?? [].values(), []), delayMs);
  }

  /** Returns the text with the half-typed word blanked out, so that all offsets stay the same. */
  #textToCheck(): string {
    const { doc } = this.#view!.state;
    const text = doc.toString();
    const line = this.#typedLine === undefined || this.#settings?.language !== 'yaml' ? undefined : doc.line(this.#typedLine);
    const kept = line && !line.text.startsWith('---') ? HALF_TYPED.exec(line.text)?.[1] : undefined;
    return line && kept !== undefined ? text.slice(0, line.from) + kept.padEnd(line.length) + text.slice(line.to) : text;
  }

  #run(remaining: Iterator<CheckedDocument>, documents: CheckedDocument[]): void {
    const endMs = performance.now() + SLICE_MS;
    for (let next = remaining.next(); !next.done; next = remaining.next()) {
      documents.push(next.value);
      if (performance.now() < endMs) continue;
      this.#timer = setTimeout(() => this.#run(remaining, documents));
      return;
    }
    const notes = new Set(documents.map(({ note }) => note?.[0]));
    // Also retry after a refusal, because an API server that is starting refuses requests until it has read its RBAC rules.
    const lacksSchema = notes.has('unknown') || notes.has('unavailable') || notes.has('refused');
    this.#wantsSchema = lacksSchema || notes.has('found') || notes.has('loading');
    this.#onResult(documents);
    clearTimeout(this.#retryTimer);
    if (lacksSchema) this.#retryLater();
  }

  #retryLater(): void {
    const delayMs = RETRIES_MS[this.#retries];
    if (delayMs === undefined) return;
    this.#retryTimer = setTimeout(() => {
      this.#retries++;
      this.#refresh();
      this.#retryLater();
    }, delayMs);
  }
}
