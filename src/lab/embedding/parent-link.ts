/**
 * The frame's end of the protocol: answers the direct parent and tells it of events. Any parent may choose looks and lesson and hears size
 * and progress; the cluster is only for listed origins, and for the lab's own, which could reach into the frame anyway.
 */
import { argumentsFor, methodNamed } from '#lab/bridge';
import { errorMessage } from '#stdlib';
import { methods, OPEN_METHODS, type Frame, type FramedPage } from './methods.ts';
import { platformMessages } from './platforms.ts';
import { isEnvelope, PROTOCOL, type Envelope, type FrameEvents } from './protocol.ts';
import { RunOrder } from './run-order.ts';

/** What any parent hears. */
const OPEN_EVENTS: readonly string[] = [
  'hello',
  'ready',
  'resize',
  'progress',
  'stepChanged',
  'needsFocus',
  'check',
  'lesson',
  'lessonCompleted',
  'taskGraded',
];
/** Events of the lab that are too many to send unasked. */
const ASKED_EVENTS = [
  'machine',
  'raft',
  'span',
  'log',
  'traffic',
  'time',
  'notice',
  'cluster',
  'faults',
  'change',
  'snapshots',
  'restore',
] as const;
const OPEN_CALLS_MAX = 64;
const ARGUMENTS_MAX = 64;

/** What a link is made from. */
export interface LinkOptions {
  readonly page: FramedPage;
  readonly parent: { postMessage(message: unknown, targetOrigin: string): void };
  /** Where the browser tells it; else the parent's first call does. */
  readonly parentOrigin: string | undefined;
  readonly ownOrigin: string;
  readonly isReadonly: boolean;
  readonly speaksToPlatforms: boolean;
  allowedOrigins(): Promise<readonly string[]>;
}

/** Sandboxed pages and files all have the same origin by name, so it says nothing of them. */
const isNamed = (origin: string | undefined): origin is string => /^https?:/.test(origin ?? '');

/** The link of one page to its parent. */
export class ParentLink implements Frame {
  readonly page: FramedPage;
  readonly runOrder = new RunOrder();
  readonly #options: LinkOptions;
  readonly #passedOn = new Map<string, () => void>();
  #origin: string | undefined;
  /** The list, or why there is none. */
  #allowed: Promise<readonly string[] | string> | undefined;
  /** Each open call has the function that answers it. */
  readonly #openCalls = new Set<(outcome: object) => void>();

  constructor(options: LinkOptions) {
    this.#options = options;
    this.page = options.page;
    this.#origin = options.parentOrigin;
  }

  /** Takes any message of the window. Resolves when it is answered, or was not for the lab. */
  async handleMessage({
    source,
    origin,
    data,
  }: {
    readonly source: unknown;
    readonly origin: string;
    readonly data: unknown;
  }): Promise<void> {
    // Answers and events get no answer: a parent that echoes would never end.
    if (source !== this.#options.parent || !isEnvelope(data) || !('method' in data)) return;
    this.#origin = origin;
    const id = typeof data.id === 'string' || typeof data.id === 'number' ? data.id : null;
    const answer = (outcome: object): void => {
      if (this.#openCalls.has(answer)) this.#post({ tabernetes: PROTOCOL, id, ...outcome });
      this.#openCalls.delete(answer);
    };
    try {
      if (this.#openCalls.add(answer).size > OPEN_CALLS_MAX) throw new Error(`${OPEN_CALLS_MAX} calls are already waiting for a response`);
      answer({ result: (await this.#call(data)) ?? null });
    } catch (error) {
      answer({ error: errorMessage(error) });
    }
  }

  /** Tells the parent, if it may hear that. */
  emit<Name extends keyof FrameEvents>(event: Name, detail: FrameEvents[Name]): void {
    const message = { tabernetes: PROTOCOL, event, detail };
    if (OPEN_EVENTS.includes(event)) this.#post(message);
    else void this.#whyNotTrusted().then((why) => why ?? this.#post(message));
    if (this.#options.speaksToPlatforms) for (const other of platformMessages(event, detail)) this.#post(other);
  }

  async passOn(name: string, isWanted: boolean): Promise<void> {
    const event = ASKED_EVENTS.find((each) => each === name);
    if (!event) throw new Error(`you can subscribe to ${ASKED_EVENTS.join(', ')}`);
    const lab = await this.page.lab();
    this.#passedOn.get(event)?.();
    if (isWanted)
      this.#passedOn.set(
        event,
        lab.on(event, (detail) => this.emit(event, detail)),
      );
  }

  /** Lets go of the lab. */
  close(): void {
    for (const end of this.#passedOn.values()) end();
    for (const answer of this.#openCalls) answer({ error: 'the lab has restarted' });
  }

  async #call({ tabernetes, method: asked, params = [] }: Envelope): Promise<unknown> {
    if (tabernetes !== PROTOCOL) throw new Error(`this lab speaks version ${PROTOCOL} of the protocol`);
    if (typeof asked !== 'string') throw new Error('"method" is the name of a method');
    const given: readonly unknown[] = Array.isArray(params) ? params : [params];
    if (given.length > ARGUMENTS_MAX) throw new Error(`no method takes more than ${ARGUMENTS_MAX} arguments`);
    // With a file it is `lab.load`, and needs the rights of that.
    const name = asked === 'load' && given[0] instanceof Blob ? 'setState' : asked;
    const method = methodNamed(methods, name);
    if (method.changesCluster && this.#options.isReadonly) throw new Error(`${name} is refused: this lab is readonly`);
    const why = OPEN_METHODS.includes(name) ? undefined : await this.#whyNotTrusted();
    if (why) throw new Error(`${name} is refused: ${why}`);
    return method.call(this, ...argumentsFor(name, method.takes, given));
  }

  async #whyNotTrusted(): Promise<string | undefined> {
    const origin = this.#origin;
    if (!isNamed(origin)) return 'a file or a sandboxed page has no origin that embed.json could list';
    if (origin === this.#options.ownOrigin) return undefined;
    const allowed = await (this.#allowed ??= this.#options.allowedOrigins().catch(errorMessage));
    if (typeof allowed === 'string') {
      // The network may be back next time.
      this.#allowed = undefined;
      return `embed.json cannot be read: ${allowed}`;
    }
    return allowed.includes(origin) ? undefined : `${origin} is not among "allowedOrigins" in embed.json, beside the lab's index.html`;
  }

  #post(message: unknown): void {
    this.#options.parent.postMessage(message, isNamed(this.#origin) ? this.#origin : '*');
  }
}
