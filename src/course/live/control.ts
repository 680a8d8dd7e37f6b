/** The Run button and status text that `live.js` adds to one code block or piece of inline code. */
import { fillPlaceholders, placeholdersIn, type Block } from '#code-blocks';
import { siteBackground, siteTheme, type TerminalRun } from '#embedding';
import type { Dock } from './dock.ts';
import { create, createButton, createHost, setText, setVariables } from './elements.ts';
import { addFields, labelOf, type Field } from './fields.ts';
import { isUnderway } from './frame-link.ts';
import type { Appearance } from './appearance.ts';
import { boxOf, pageOf, wrappersOf } from './page-code.ts';
import { placeBeside } from './placement.ts';
import type { Texts } from './texts.ts';
import type { Values } from './values.ts';

export interface ControlOptions {
  readonly code: HTMLElement;
  readonly text: string;
  readonly block: Exclude<Block, { kind: 'text' }> | { readonly kind: 'url'; readonly name: string };
  readonly isMeantToFail: boolean;
  readonly dock: Dock;
  readonly texts: Texts;
  readonly values: Values;
  readonly sheet: CSSStyleSheet;
  onResize(): void;
}

const ACTIONS = { queued: 'cancel', running: 'stop', paused: 'stop', done: 'runAgain', failed: 'runAgain', stopped: 'runAgain' } as const;
/** The most characters of a command in its button's accessible name. */
const NAME_LENGTH = 80;

export class Control {
  readonly host: HTMLElement;
  readonly #options: ControlOptions;
  readonly #fields: readonly Field[];
  readonly #status = create('span', { role: 'status' });
  // Ignore the second click of a double click, which would stop the command that the first one started.
  readonly #button = createButton(({ detail }) => detail < 2 && this.#activate());
  readonly #jump = createButton(() => this.#options.dock.show(this.#button, true), 'jump');
  readonly #bar = create('span', { className: 'bar' }, this.#status, this.#button, this.#jump);
  #state: TerminalRun['state'] | undefined;
  /** The error of a failed run, or the placeholder that a paused one is asking for. */
  #detail: string | undefined;
  #stop: (() => void) | undefined;

  constructor(options: ControlOptions) {
    const { code, block, sheet } = (this.#options = options);
    this.host = createHost('tabernetes-control', sheet, this.#bar);
    this.host.dataset['place'] = code.matches('pre') ? 'beside' : 'inline';
    boxOf(code).after(this.host);
    this.#fields = block.kind === 'commands' ? addFields(code, block, sheet) : [];
    for (const field of this.#fields) this.#listenTo(field);
    this.#render();
  }

  /** Whether the control's elements are still in the page. A syntax highlighter that runs later can detach them. */
  get isIntact(): boolean {
    return [this, ...this.#fields].every(({ host }) => host.isConnected);
  }

  remove(): void {
    this.host.remove();
    for (const { host } of this.#fields) host.replaceWith(...host.childNodes);
  }

  /** Reads the layout, and returns a function that positions the control. With all reads before all writes, the page is laid out once. */
  measure(appearance: Appearance): () => void {
    const { code } = this.#options;
    const inner = wrappersOf(code)[0]!;
    const theme = siteTheme(inner);
    const isBlock = code.matches('pre');
    const beside = isBlock && placeBeside(code, this.host, this.#bar.offsetWidth);
    const { marginBottom, marginLeft, marginRight } = getComputedStyle(boxOf(code));
    const variables = {
      font: appearance.font,
      background: appearance.background,
      text: appearance.text,
      accent: theme === appearance.theme ? appearance.accent : 'var(--done)',
      code: siteBackground(inner) ?? 'none',
      margin: `calc(-1 * ${marginBottom}) ${marginRight} ${marginBottom} ${marginLeft}`,
      inset: beside ? `${beside.top}px ${beside.right}px auto auto` : 'auto',
    };
    return () => {
      setVariables(this.host, variables);
      if (isBlock) this.host.dataset['place'] = beside ? 'beside' : 'below';
      for (const { host } of [this, ...this.#fields]) host.dataset['on'] = theme;
      this.#render();
    };
  }

  /**
   * The empty field that keeps the block from starting. The lab asks for the later ones when it gets there, and for a generated pod name,
   * because it can suggest one.
   */
  #emptyField(): Field | undefined {
    const { block } = this.#options;
    if (isUnderway(this.#state) || block.kind !== 'commands' || this.#fields.length === 0) return undefined;
    const needed = placeholdersIn(block.commands[0]!.text).filter((placeholder) => !/^[a-z]/.test(placeholder));
    return this.#fields.find(({ placeholder, input }) => needed.includes(placeholder) && !input.value.trim());
  }

  /** The field that the paused block is asking for, if the reader has filled it in on the page. */
  #answer(): Field | undefined {
    return this.#fields.find(({ placeholder, input }) => placeholder === this.#detail && input.value.trim());
  }

  #listenTo({ placeholder, input }: Field): void {
    input.oninput = () => {
      this.#options.values.set(placeholder, input.value);
      this.#render();
    };
    // Keep these events from the site, because some themes move the focus when a code block is clicked or a key is pressed.
    input.onclick = input.onkeypress = input.onkeyup = (event: Event) => event.stopPropagation();
    input.onkeydown = (event) => {
      // Keep the key from the site's shortcuts, such as / and n. The site can't see that an input in a shadow root has the focus.
      event.stopPropagation();
      if (event.key === 'Enter' && event.isTrusted && !event.isComposing && (!isUnderway(this.#state) || this.#answer())) this.#activate();
    };
  }

  #activate(): void {
    const { block, code, dock, text } = this.#options;
    const answer = this.#answer();
    if (answer) return void dock.link.call('terminal.fill', [answer.placeholder, answer.input.value.trim()]);
    if (isUnderway(this.#state)) return this.#stop?.();
    const empty = this.#emptyField();
    if (empty) return empty.input.focus();
    dock.show(this.#button, block.kind !== 'commands');
    if (block.kind === 'url') return void dock.link.call('focus', [block.name]);
    const page = pageOf(code);
    if (block.kind !== 'commands') {
      const params = [block.name, { text: `${text.trimEnd()}\n`, replaces: true, page }];
      dock.link.call('files.open', params, ({ error }) => this.#setState(error ? 'failed' : undefined, error));
      return;
    }
    const values = new Map(
      this.#fields.flatMap(({ placeholder, input }) => (input.value.trim() ? [[placeholder, input.value.trim()]] : [])),
    );
    const commands = block.commands.map((command) => fillPlaceholders(command.text, values));
    const asks = block.placeholders.filter((placeholder) => !values.has(placeholder));
    this.#stop = dock.link.run(commands, { asks, page, target: code.dataset['tabernetesExec'] }, (state, detail) =>
      this.#setState(state, detail),
    );
  }

  #setState(state: TerminalRun['state'] | undefined, detail?: string): void {
    [this.#state, this.#detail] = [state, detail];
    this.#options.code.toggleAttribute('data-tabernetes-running', state === 'running');
    this.#render();
    this.#options.onResize();
  }

  #describe(): readonly [state: string, text: string] {
    const { block, texts, isMeantToFail } = this.#options;
    const empty = this.#emptyField();
    if (empty) return ['empty', texts.get('fillIn', labelOf(empty.placeholder))];
    if (this.#state === 'paused') return ['paused', this.#detail ? texts.get('fillIn', labelOf(this.#detail)) : texts.get('paused')];
    if (this.#detail) return ['failed', `${texts.get('failed')}: ${this.#detail}`];
    if (block.kind !== 'commands') return ['file', block.kind === 'url' ? '' : block.name];
    if (this.#state === 'failed' && isMeantToFail) return ['done', texts.get('failedAsExpected')];
    return this.#state ? [this.#state, texts.get(this.#state)] : ['new', ''];
  }

  #action(): Parameters<Texts['get']>[0] {
    if (this.#options.block.kind === 'url') return 'openInBrowser';
    if (this.#options.block.kind !== 'commands') return 'openInEditor';
    if (this.#answer()) return 'proceed';
    return this.#state ? ACTIONS[this.#state] : 'run';
  }

  #render(): void {
    const { block, texts, values } = this.#options;
    for (const { placeholder, input, host } of this.#fields) {
      if (input.value !== values.get(placeholder)) input.value = values.get(placeholder);
      setVariables(host, { length: `${input.value.length}ch` });
    }
    const [state, description] = this.#describe();
    const action = this.#action();
    const subject = block.kind !== 'commands' ? block.name : block.commands[0]!.text.slice(0, NAME_LENGTH);
    this.#status.className = state;
    setText(this.#status, description);
    setText(this.#button, texts.get(action));
    Object.assign(this.#button, { className: action, ariaLabel: `${texts.get(action)}: ${subject}`, ariaDisabled: `${state === 'empty'}` });
    setText(this.#jump, texts.get('goToLab'));
    this.#jump.hidden = !this.#state;
  }
}
