/**
 * The `<tabernetes-lab>` element. It creates the lab's iframe from its attributes, resizes it, and dispatches its events as DOM events. It
 * runs under the host page's Content Security Policy, so it writes no HTML strings, style elements or globals.
 */
import { attributeSpellings, CLUSTER_ATTRIBUTES, LAB_ATTRIBUTES, PARAMETER_ATTRIBUTES } from '#course';
import { nameCluster, traitsOf } from './cluster-names.ts';
import { FIGURE_HEIGHT_PX } from './figures.ts';
import { frameNameFor } from './frame-name.ts';
import { isEnvelope, PROTOCOL, type FrameEvents } from './protocol.ts';
import { runParameter } from './run-attribute.ts';
import { siteTheme, watchSiteTheme } from './site-theme.ts';

const TAG = 'tabernetes-lab';
/**
 * The `cluster` value that selects the default cluster, which is also shown in the terminal panel (the dock) that `live.js` adds to a page.
 */
const DOCK = '@dock';
/** Attributes that a running lab can apply, and the method for each. Changing other parameters reloads the frame. */
const LIVE_ATTRIBUTES: Readonly<Record<string, string>> = { lang: 'setLang', lesson: 'load' };
/** The parameters that say where a frame's cluster comes from. An element with none of them gets a stored cluster of its own. */
const CLUSTER_SOURCES = ['cluster', 'ephemeral', 'figure', 'lesson', 'task'];
/** The attributes by which such an element is recognized at the next visit. The order is part of the stored hash. */
const TRAIT_ATTRIBUTES = ['src', 'title', 'panels', 'run', 'readonly', 'topology', 'control-planes', 'workers', 'addons'];
const FIRST_HEIGHT_PX = 560;
const HEIGHT_MAX_PX = 4000;

const valueOf = (element: Element, name: string): string | undefined =>
  attributeSpellings(name).flatMap((each) => element.getAttribute(each) ?? [])[0];

function needsClusterName(element: Element): boolean {
  const inSource = new URLSearchParams(/\?[^#]*/.exec(element.getAttribute('src') ?? '')?.[0]);
  return !CLUSTER_SOURCES.some((name) => element.hasAttribute(name) || inSource.has(name));
}

interface OpenCall {
  readonly message: object;
  resolve(result: unknown): void;
  reject(error: Error): void;
}

/** The element's base class. A subclass supplies the lab's default URL. */
export abstract class LabElement extends HTMLElement {
  static readonly observedAttributes = LAB_ATTRIBUTES;
  protected abstract readonly defaultSource: string;
  readonly #root = this.attachShadow({ mode: 'open' });
  readonly #calls = new Map<unknown, OpenCall>();
  #frame: HTMLIFrameElement | undefined;
  /** The `postMessage` target origin, known once the frame has sent `hello`. */
  #targetOrigin: string | undefined;
  #cluster: string | null = null;
  /** The height that the frame has asked for. */
  #heightPx: number | undefined;
  #ids = 0;
  #isInPage = false;
  #hasRun = false;
  /** Whether the frame opens only once the page has loaded, because its cluster's name depends on the elements below. */
  #isWaitingForPage = false;
  /** The cluster attributes, as JSON, at the time the frame was opened. They're compared later to see if the frame is outdated. */
  #openedAttributesJson = '';
  #themeInSource: string | null = null;
  #theme = '';
  #pageLanguage: string | undefined;
  #unwatchTheme: (() => void) | undefined;

  connectedCallback(): void {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(
      ':host(:not([hidden])){display:block}:host{border:1px solid #8886;border-radius:8px;overflow:hidden;break-inside:avoid}',
    );
    this.#root.adoptedStyleSheets = [sheet];
    this.#isInPage = true;
    addEventListener('message', this.#onMessage);
    this.#unwatchTheme = watchSiteTheme(this, () => {
      this.#followTheme();
      this.#followLanguage();
    });
    this.#open();
  }

  disconnectedCallback(): void {
    this.#isInPage = this.#isWaitingForPage = false;
    removeEventListener('message', this.#onMessage);
    this.#unwatchTheme?.();
    this.#end('the lab has left the page');
  }

  attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (!this.#isInPage || before === value) return;
    if (name === 'height' || name === 'title') return this.#applyTitleAndHeight();
    if (name === 'theme') return this.#followTheme();
    const method = LIVE_ATTRIBUTES[name];
    const isAlone = this.getAttribute('cluster') !== DOCK && this.#group().every((other) => other === this);
    const canFollow = name === 'lesson' ? this.#hasRun && isAlone && !this.hasAttribute('readonly') : this.#targetOrigin;
    if (method && value && canFollow) this.#send(method, value);
    else this.#open();
  }

  #send(method: string, value: string): void {
    this.call(method, value).catch(({ message }: Error) => this.#emit('error', { message }));
  }

  #wantedTheme(): string {
    return this.getAttribute('theme') ?? this.#themeInSource ?? siteTheme(this);
  }

  #followTheme(): void {
    const theme = this.#wantedTheme();
    if (this.#targetOrigin && theme !== this.#theme) this.#send('setTheme', (this.#theme = theme));
  }

  /** A figure is part of the page's text, so it has the language of the text around it. */
  #wantedPageLanguage(): string | undefined {
    if (!this.hasAttribute('figure') || this.hasAttribute('lang')) return undefined;
    return this.closest('[lang]')?.getAttribute('lang') || undefined;
  }

  #followLanguage(): void {
    const language = this.#wantedPageLanguage();
    if (!this.#targetOrigin || !language || language === this.#pageLanguage) return;
    this.#pageLanguage = language;
    this.#send('setLang', language);
  }

  /** Returns all lab elements with the same `cluster` attribute as this one, in document order. */
  #group(): Element[] {
    const cluster = this.getAttribute('cluster');
    const named = document.querySelectorAll(`${TAG}[cluster]:not([lesson],[task])`);
    return [...named].filter((other) => other.getAttribute('cluster') === cluster);
  }

  #clusterAttributesJson(): string {
    const specElement = this.#findSpecElement();
    return JSON.stringify(CLUSTER_ATTRIBUTES.map((name) => valueOf(specElement, name)));
  }

  #findSpecElement(): Element {
    const group = this.#group();
    const describes = (element: Element): boolean => CLUSTER_ATTRIBUTES.some((name) => valueOf(element, name) !== undefined);
    return (group.includes(this) && [this, ...group].find(describes)) || this;
  }

  /** Calls a lab method once the lab has started. Rejects if the method fails, or if the frame closes before it responds. */
  call(method: string, ...params: unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (!this.#frame && !this.#isWaitingForPage) throw new Error('the lab is not in the page');
      const id = ++this.#ids;
      // Clone the message now, so that an uncloneable argument rejects this call, instead of throwing later when queued calls are posted.
      const message = structuredClone({ tabernetes: PROTOCOL, id, method, params });
      this.#calls.set(id, { message, resolve, reject });
      this.#post(message);
    });
  }

  #address(ownCluster: string): string | undefined {
    const source = this.getAttribute('src') || this.defaultSource;
    // Parse the URL with a link element, because an old browser lacks `URL.canParse`. It should still load the frame, which then tells the
    // user that the browser is too old. An invalid URL gives the link no protocol.
    const link = Object.assign(document.createElement('a'), { href: source });
    // Allow only these protocols, because a `javascript:` URL would run in the host page.
    if (!/^(https?|file):$/.test(link.protocol)) return undefined;
    const address = new URL(link.href);
    const query = address.searchParams;
    query.set('embed', '');
    query.set('compat', '0');
    const specElement = this.#findSpecElement();
    this.#themeInSource = query.get('theme');
    for (const name of PARAMETER_ATTRIBUTES) {
      const value = valueOf(CLUSTER_ATTRIBUTES.includes(name) ? specElement : this, name);
      if (value !== undefined) query.set(name, name === 'run' ? runParameter(value) : value);
    }
    query.set('theme', this.#wantedTheme());
    this.#pageLanguage = this.#wantedPageLanguage();
    if (this.#pageLanguage && !query.has('lang')) query.set('lang', this.#pageLanguage);
    const terminals = this.#group().filter((other) => other.matches(':not([panels]),[panels*=terminal]'));
    if (terminals.indexOf(this) > 0) query.set('shell', String(terminals.indexOf(this) + 1));
    // Give an element without a `cluster` name a cluster of its own. A lesson or task creates its own cluster, so it needs no stored one.
    if (!query.has('cluster') && !query.has('ephemeral') && !query.has('figure')) {
      if (query.has('lesson') || query.has('task')) for (const flag of ['ephemeral', 'keepAttempts']) query.set(flag, '');
      else query.set('cluster', ownCluster);
    }
    this.#cluster = query.get('cluster');
    return address.href;
  }

  #nameCluster(): string | undefined {
    const all = [...new Set([...document.querySelectorAll(TAG), this])];
    const nameOf = (other: Element): string | undefined => (other !== this && #cluster in other && other.#cluster) || undefined;
    const unnamed = all.filter(needsClusterName);
    const seen = unnamed.map((each) => ({ ...traitsOf(each, TRAIT_ATTRIBUTES), name: nameOf(each) }));
    return nameCluster(
      seen,
      unnamed.indexOf(this),
      all.flatMap((each) => nameOf(each) ?? []),
    );
  }

  readonly #onPageLoaded = (): void => {
    if (this.#isWaitingForPage) this.#open();
  };

  /** Opens the lab in a new iframe. It never reuses the old one, because changing `src` would add an entry to the page's history. */
  #open(): void {
    const ownCluster = needsClusterName(this) ? this.#nameCluster() : '';
    this.#isWaitingForPage = ownCluster === undefined;
    if (ownCluster === undefined) return document.addEventListener('readystatechange', this.#onPageLoaded, { once: true });
    const address = this.#address(ownCluster);
    if (!address) {
      const message = `${TAG}: src is not an http or https URL`;
      this.#end(message);
      this.#root.append(Object.assign(document.createElement('p'), { textContent: message }));
      return this.#emit('error', { message });
    }
    if (this.#targetOrigin) this.#end('the lab has restarted');
    // Remove any earlier frame. If this element was cloned, it contains a clone of the original's frame.
    this.querySelector('iframe[slot=lab]')?.remove();
    const frame = (this.#frame = Object.assign(document.createElement('iframe'), { src: address, allow: 'clipboard-write; fullscreen' }));
    frame.name = frameNameFor(address);
    frame.style.cssText = 'display:block;width:100%;max-width:none;max-height:none;margin:0;border:0';
    this.#applyTitleAndHeight();
    if (this.#needsSlot(frame)) {
      frame.slot = 'lab';
      this.#root.replaceChildren(Object.assign(document.createElement('slot'), { name: frame.slot }));
      this.append(frame);
    } else this.#root.replaceChildren(frame);
    this.#openedAttributesJson = this.#clusterAttributesJson();
    for (const other of this.#group()) {
      if (!(#frame in other) || !other.#frame) continue;
      const isOutdated = other.#findSpecElement() === this && other.#openedAttributesJson !== this.#openedAttributesJson;
      if (isOutdated || (!other.#frame.slot && other.#needsSlot(other.#frame))) other.#open();
    }
  }

  /**
   * Whether the iframe must go in the light DOM. Cross-origin frames that share a cluster can't find each other inside shadow roots, and
   * nor can figures. Any other frame stays in the shadow root, where scripts expect it.
   */
  #needsSlot({ src }: HTMLIFrameElement): boolean {
    if (this.hasAttribute('figure')) return true;
    const group = this.#group();
    if (!group.includes(this) || new URL(src).origin === location.origin) return false;
    const plainFrame = document.querySelector(`iframe[src*="cluster=${CSS.escape(this.#cluster!)}"]:not([slot=lab])`);
    return this.#cluster === DOCK || group.length > 1 || plainFrame !== null;
  }

  #applyTitleAndHeight(): void {
    if (!this.#frame) return;
    const fixedPx = Number(this.getAttribute('height')?.replace(/px$/, ''));
    this.#frame.title = this.title || 'Tabernetes';
    const wantedPx = this.hasAttribute('figure') ? FIGURE_HEIGHT_PX : (this.#heightPx ?? FIRST_HEIGHT_PX);
    this.#frame.style.height = `${fixedPx > 0 ? fixedPx : wantedPx}px`;
  }

  #end(why: string): void {
    this.#rejectCalls(why);
    this.#frame?.remove();
    this.#frame = this.#targetOrigin = undefined;
    this.#hasRun = false;
    this.#root.replaceChildren();
  }

  #rejectCalls(why: string): void {
    for (const call of this.#calls.values()) call.reject(new Error(why));
    this.#calls.clear();
  }

  readonly #onMessage = ({ source, origin, data }: MessageEvent<unknown>): void => {
    if (!this.#frame || source !== this.#frame.contentWindow || !isEnvelope(data) || data.tabernetes !== PROTOCOL) return;
    // The frame's origin is opaque if it inherits the page's sandbox or loads from a file.
    const isOpaqueOrigin = this.#frame.src.startsWith('file:') || (origin === 'null' && window.origin === 'null');
    if (!isOpaqueOrigin && origin !== new URL(this.#frame.src).origin) return;
    if (data.event === 'hello') this.#onHello(isOpaqueOrigin ? '*' : origin, data.detail as FrameEvents['hello'] | undefined);
    if (data.event === 'ready') this.#hasRun = true;
    if (data.event === 'resize') {
      this.#heightPx = Math.min((data.detail as { height: number }).height, HEIGHT_MAX_PX);
      this.#applyTitleAndHeight();
    }
    if (typeof data.event === 'string') return this.#emit(data.event, data.detail);
    const call = this.#calls.get(data.id);
    this.#calls.delete(data.id);
    if ('error' in data) call?.reject(new Error(String(data.error)));
    else call?.resolve(data.result);
  };

  #onHello(origin: string, hello?: FrameEvents['hello']): void {
    const isFirst = !this.#targetOrigin;
    if (!isFirst && !hello?.keepsCalls) this.#rejectCalls('the lab has restarted');
    this.#targetOrigin = origin;
    // Send a harmless call, from which the frame learns this page's origin. Not every browser exposes the parent's origin to a frame.
    this.#post({ tabernetes: PROTOCOL, method: 'getProgress' });
    const waiting = isFirst ? [...this.#calls.values()] : [];
    // The frame starts with the theme in its URL. Send an update if the site's theme has changed since.
    this.#theme = new URL(this.#frame!.src).searchParams.get('theme')!;
    this.#followTheme();
    this.#followLanguage();
    for (const { message } of waiting) this.#post(message);
  }

  #post(message: object): void {
    if (this.#targetOrigin) this.#frame?.contentWindow?.postMessage(message, this.#targetOrigin);
  }

  /** Dispatches a DOM event. It doesn't bubble, because window listeners would mistake `resize` and `error` for the window's own events. */
  #emit(event: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(event, { detail }));
  }
}

/** Registers the element once. `defaultSource` is the lab URL for elements without `src`. */
export function defineLabElement(defaultSource: string): void {
  if (customElements.get(TAG)) return;
  customElements.define(
    TAG,
    class extends LabElement {
      protected readonly defaultSource = defaultSource;
    },
  );
}
