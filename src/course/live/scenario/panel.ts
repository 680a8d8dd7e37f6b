/** A row with a status and a button, and a script's output below it. It shows both the setup and the check. */
import type { ScenarioTexts } from '#texts/en/scenario.ts';
import { create, createButton, createHost, setText } from '../elements.ts';

export interface Status {
  readonly tone: 'new' | 'running' | 'done' | 'empty' | 'failed';
  readonly text: string;
  /** Without it, there's no output to ask for. */
  readonly output?: string | undefined;
}

/** Matches the escape sequences with which scripts color their output. */
// eslint-disable-next-line no-control-regex -- terminals use control characters
const COLORS = /\x1b\[[\d;?]*[A-Za-z]/g;

function createAction(label: string, onClick: () => Promise<void>): HTMLButtonElement {
  const button = createButton(() => {
    if (button.ariaDisabled === 'true') return;
    // Don't use `disabled`, which would drop the keyboard focus.
    button.ariaDisabled = 'true';
    onClick()
      .catch(reportError)
      .finally(() => (button.ariaDisabled = null));
  });
  button.textContent = label;
  return button;
}

export class Panel {
  readonly host: HTMLElement;
  readonly #status = create('span', { role: 'status' });
  readonly #output = create('pre', { tabIndex: 0 });
  readonly #details: HTMLDetailsElement;

  constructor(kind: 'setup' | 'check', label: string, texts: ScenarioTexts, sheet: CSSStyleSheet, onClick: () => Promise<void>) {
    const button = createAction(label, onClick);
    this.#details = create('details', { hidden: true }, create('summary', { textContent: texts.output }), this.#output);
    const row = kind === 'check' ? [button, this.#status] : [this.#status, button];
    this.host = createHost(`tabernetes-${kind}`, sheet, create('div', { className: `panel ${kind}` }, ...row, this.#details));
  }

  /** Whether it shows a check that is running, or one that has just passed. */
  get hasVerdict(): boolean {
    return ['running', 'done'].includes(this.#status.className);
  }

  addButton(label: string, onClick: () => Promise<void>): HTMLButtonElement {
    const button = createAction(label, onClick);
    this.#details.before(button);
    return button;
  }

  show({ tone, text, output }: Status): void {
    this.#status.className = tone;
    setText(this.#status, text);
    this.#details.hidden = output === undefined;
    setText(this.#output, output?.replace(COLORS, '') ?? '');
  }
}
