/** Runs the blocks that a reader has clicked, and connects their questions and hints to the page. */
import type { Emit, TerminalRunOptions } from '#embedding';
import { succeedsWithin } from '#loader';
import { splitAfterMissing, type CdFor, type TrackedCommand } from '#runner';
import { ignoreFailure } from '#stdlib';
import type { Views } from '../../../state/context.ts';
import type { CommandQueue } from '../../../state/terminals/command-queue.ts';
import { coursePage } from '../../../state/page-directory.ts';
import type { BlockQuestion } from '../../../state/terminals/terminals.svelte.ts';
import { ReaderGuide } from './block-guide.ts';
import { hintFor } from './failure-hints.ts';
import { readAddresses, type Addresses } from './own-address.ts';
import { freePortsFor } from './port-forwards.ts';

/** The longest wait for the cluster's addresses. The API server may be down on purpose. */
const ADDRESSES_LIMIT_MS = 3_000;

interface Host {
  readonly emit: Emit;
  readonly reveal: (() => void) | undefined;
  showTerminal(views: Views): void;
  /** Queues a block that the host page didn't send. */
  run(commands: readonly string[]): void;
}

export class GuidedRuns {
  readonly #guides = new Map<ReaderGuide, string>();
  #lastId = 0;
  #withdrawHint: (() => void) | undefined;

  constructor(
    private readonly views: Views,
    private readonly queue: CommandQueue,
    private readonly host: Host,
  ) {}

  add(
    commands: readonly string[],
    prepare: () => Promise<void>,
    { id = `guided-${++this.#lastId}`, asks = [], page }: TerminalRunOptions,
    cdFor: CdFor | undefined,
  ): ReturnType<CommandQueue['add']> {
    this.#withdrawHint?.();
    const guide: ReaderGuide = new ReaderGuide({
      asks,
      hasPod: (name) => this.views.lab.pods.all.some(({ metadata }) => metadata.name === name),
      show: (question) => this.#show(question, this.#guides.get(guide)),
      stop: () => this.queue.runner.interrupt(id),
      readFile: (path) => ignoreFailure(this.#readFile(path), "the command reports a file that can't be read"),
      readAddresses: () => this.#readAddresses(),
      onLine: (line) => freePortsFor(line, this.views.terminals),
      onValue: (placeholder, value) => this.host.emit('value', { placeholder, value }),
      onFailure: (command) => void ignoreFailure(this.#offerHint(command, page), "the terminal shows the command's own error"),
    });
    const running = this.queue.add(commands.flatMap(splitAfterMissing), prepare, id, guide, cdFor);
    this.#guides.set(guide, id);
    return running.finally(() => {
      this.#guides.delete(guide);
      guide.close();
    });
  }

  fill(placeholder: string, value: string): void {
    if (!value.trim() || /\p{Cc}/u.test(value)) throw new Error('the value must be one line of text');
    for (const guide of this.#guides.keys()) guide.fill(placeholder, value);
  }

  /** Shows or withdraws a block's question. `id` is undefined if the block has ended. */
  #show(question: BlockQuestion | undefined, id: string | undefined): void {
    this.views.terminals.ask(question);
    if (question) {
      this.host.reveal?.();
      this.host.showTerminal(this.views);
    }
    if (id === undefined) return;
    const placeholder = question?.kind === 'value' && { placeholder: question.subject };
    this.host.emit('terminal', { id, state: question ? 'paused' : 'running', ...placeholder });
  }

  async #readFile(path: string): Promise<string | undefined> {
    const { lab, terminals } = this.views;
    if (terminals.front?.tracker?.status === 'login') return undefined;
    return lab.lab?.files.readText(/^~?\//.test(path) ? path : `${(await terminals.front?.directory()) ?? '~'}/${path}`);
  }

  async #readAddresses(): Promise<Addresses | undefined> {
    const reading = ignoreFailure(readAddresses(this.views), 'the command then runs as the page has it');
    return (await succeedsWithin(reading, ADDRESSES_LIMIT_MS)) ? reading : undefined;
  }

  async #offerHint(command: TrackedCommand, page: string | undefined): Promise<void> {
    const hint = await hintFor(this.views, command, coursePage(page));
    if (!hint) return;
    const { notices } = this.views.lab;
    const { message, action } = hint;
    this.#withdrawHint?.();
    this.#withdrawHint = () => notices.dismiss(message());
    notices.add(message, 'plain', action && { label: action.label, run: () => this.host.run(action.commands) });
  }
}
