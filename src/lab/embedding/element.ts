/**
 * `<tabernetes-lab>`: makes the lab's iframe from its attributes, gives it the height it wants, and tells its events as DOM events.
 * It runs in other people's pages, under their policy: it writes no HTML, no style element and no global.
 */
import { isEnvelope, PROTOCOL } from './protocol.ts';

const TAG = 'tabernetes-lab';
/** Attributes that are parameters of the lab's address, where `control-planes` is `controlPlanes`. */
const PARAMETERS: readonly string[] = [
  ...['lesson', 'step', 'task', 'panels', 'theme', 'looks', 'lang', 'readonly', 'start', 'paused', 'speed', 'run', 'embed'],
  ...[
    'kubernetesVersion',
    'topology',
    'controlPlanes',
    'workers',
    'etcdMembers',
    'addons',
    'proxyMode',
    'cloudProvider',
    'zones',
    'seed',
    'cluster',
    'ephemeral',
    'resume',
  ],
];
/** Attributes that a running lab follows, by these methods. Any other starts it anew. */
const LIVE: Readonly<Record<string, string>> = { theme: 'setTheme', lang: 'setLang', lesson: 'load' };
const FIRST_HEIGHT_PX = 560;
const HEIGHT_MAX_PX = 4000;

const spellings = (name: string): string[] => [name.replace(/[A-Z]/, '-$&').toLowerCase(), name.toLowerCase()];

/** A call without its answer. */
interface OpenCall {
  readonly message: object;
  resolve(result: unknown): void;
  reject(error: Error): void;
}

/** The element, but for where its lab is. */
export abstract class LabElement extends HTMLElement {
  static readonly observedAttributes = ['src', 'height', 'title', ...PARAMETERS.flatMap(spellings)];
  protected abstract readonly defaultSource: string;
  readonly #root = this.attachShadow({ mode: 'open' });
  readonly #calls = new Map<unknown, OpenCall>();
  #frame: HTMLIFrameElement | undefined;
  /** Where calls go, once the lab has said hello. */
  #targetOrigin: string | undefined;
  #cluster: string | null = null;
  #heightPx = FIRST_HEIGHT_PX;
  #ids = 0;
  #isInPage = false;
  #hasRun = false;

  connectedCallback(): void {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(
      ':host(:not([hidden])),iframe{display:block}:host{border:1px solid #8886;border-radius:8px;overflow:hidden}iframe{width:100%;border:0}',
    );
    this.#root.adoptedStyleSheets = [sheet];
    this.#isInPage = true;
    addEventListener('message', this.#hear);
    this.#open();
  }

  disconnectedCallback(): void {
    this.#isInPage = false;
    removeEventListener('message', this.#hear);
    this.#end('the lab has left the page');
  }

  attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (!this.#isInPage || before === value) return;
    if (name === 'height' || name === 'title') return this.#dress();
    const method = LIVE[name];
    const wanted = name === 'theme' ? (value ?? 'auto') : value;
    const canFollow = name === 'lesson' ? this.#hasRun && !this.hasAttribute('readonly') : this.#targetOrigin;
    if (!method || !wanted || !canFollow) return this.#open();
    this.call(method, wanted).catch(({ message }: Error) => this.#emit('error', { message }));
  }

  /** Calls a method of the lab, as soon as that has started. Rejects with its sentence, and when the lab ends before it has answered. */
  call(method: string, ...params: unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (!this.#frame) throw new Error('the lab is not in the page');
      const id = ++this.#ids;
      // Cloned now, so that what cannot be sent fails this call and no other.
      const message = structuredClone({ tabernetes: PROTOCOL, id, method, params });
      this.#calls.set(id, { message, resolve, reject });
      this.#post(message);
    });
  }

  #address(): string | undefined {
    const source = this.getAttribute('src') || this.defaultSource;
    // A browser without `URL.canParse` has to reach the frame, which says that it's too old. An invalid link has no protocol.
    const link = Object.assign(document.createElement('a'), { href: source });
    // A `javascript:` address would run in the page around the lab.
    if (!/^(https?|file):$/.test(link.protocol)) return undefined;
    const address = new URL(link.href);
    const query = address.searchParams;
    query.set('embed', '');
    query.set('compat', '0');
    for (const name of PARAMETERS) {
      const spelled = spellings(name).find((each) => this.hasAttribute(each));
      if (spelled) query.set(name, this.getAttribute(spelled)!);
    }
    // A stored cluster runs in one frame at a time. A lesson or task brings its own, and so needs none.
    if (!query.has('cluster') && !query.has('ephemeral')) {
      if (query.has('lesson') || query.has('task')) for (const flag of ['ephemeral', 'keepAttempts']) query.set(flag, '');
      else query.set('cluster', this.#freeCluster());
    }
    this.#cluster = query.get('cluster');
    return address.href;
  }

  #freeCluster(): string {
    const taken = [...document.querySelectorAll(TAG)].map((other) => other !== this && #cluster in other && other.#cluster);
    let number = 1;
    while (taken.includes(`lab-${number}`)) number++;
    return `lab-${number}`;
  }

  /** Always a new frame: another address in the old one would be a step in the page's history. */
  #open(): void {
    const address = this.#address();
    if (!address) {
      const message = `${TAG}: src is not an http or https URL`;
      this.#end(message);
      this.#root.append(Object.assign(document.createElement('p'), { textContent: message }));
      return this.#emit('error', { message });
    }
    if (this.#targetOrigin) this.#end('the lab has restarted');
    this.#frame = Object.assign(document.createElement('iframe'), { src: address, allow: 'clipboard-write; fullscreen' });
    this.#dress();
    this.#root.replaceChildren(this.#frame);
  }

  #dress(): void {
    if (!this.#frame) return;
    const fixedPx = Number(this.getAttribute('height')?.replace(/px$/, ''));
    this.#frame.title = this.title || 'Tabernetes';
    this.#frame.style.height = `${fixedPx > 0 ? fixedPx : this.#heightPx}px`;
  }

  #end(why: string): void {
    this.#rejectCalls(why);
    this.#frame = this.#targetOrigin = undefined;
    this.#hasRun = false;
    this.#root.replaceChildren();
  }

  #rejectCalls(why: string): void {
    for (const call of this.#calls.values()) call.reject(new Error(why));
    this.#calls.clear();
  }

  readonly #hear = ({ source, origin, data }: MessageEvent<unknown>): void => {
    if (!this.#frame || source !== this.#frame.contentWindow || !isEnvelope(data) || data.tabernetes !== PROTOCOL) return;
    // A frame inherits the sandbox of its page, and has no origin then; nor has a file.
    const isNameless = this.#frame.src.startsWith('file:') || (origin === 'null' && window.origin === 'null');
    if (!isNameless && origin !== new URL(this.#frame.src).origin) return;
    if (data.event === 'hello') this.#greet(isNameless ? '*' : origin);
    if (data.event === 'ready') this.#hasRun = true;
    if (data.event === 'resize') {
      this.#heightPx = Math.min((data.detail as { height: number }).height, HEIGHT_MAX_PX);
      this.#dress();
    }
    if (typeof data.event === 'string') return this.#emit(data.event, data.detail);
    const call = this.#calls.get(data.id);
    this.#calls.delete(data.id);
    if ('error' in data) call?.reject(new Error(String(data.error)));
    else call?.resolve(data.result);
  };

  #greet(origin: string): void {
    if (this.#targetOrigin) this.#rejectCalls('the lab has restarted');
    this.#targetOrigin = origin;
    // Any call tells the lab whose frame it is, which not every browser does.
    this.#post({ tabernetes: PROTOCOL, method: 'getProgress' });
    for (const { message } of this.#calls.values()) this.#post(message);
  }

  #post(message: object): void {
    if (this.#targetOrigin) this.#frame?.contentWindow?.postMessage(message, this.#targetOrigin);
  }

  /** Events do not bubble: the window would take `resize` and `error` for its own. */
  #emit(event: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(event, { detail }));
  }
}

/** Defines the element, unless that is done. `defaultSource` is the lab of those without `src`. */
export function defineLabElement(defaultSource: string): void {
  if (customElements.get(TAG)) return;
  customElements.define(
    TAG,
    class extends LabElement {
      protected readonly defaultSource = defaultSource;
    },
  );
}
