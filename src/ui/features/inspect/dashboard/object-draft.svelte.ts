/** An object's YAML while it's being edited. Until the user changes it, it follows the object in the cluster. */
import { Task } from '../../../components/task.svelte.ts';
import { runApiTask } from './api-task.ts';
import type { Api } from './api.svelte.ts';
import { Creation } from './create-objects.ts';
import type { Plan, Saved } from './plan.ts';
import { checkUpdate } from './update-object.ts';

export interface DraftTarget {
  /** The object as it is now, or the skeleton of a new one. */
  readonly original: string;
  /** The object's path, or that of the list to create it in. */
  readonly path: string;
  /** Set for new objects: the namespace for those that name none. */
  readonly createsIn?: string;
  /** The equivalent kubectl command. */
  readonly line: string;
}

export class ObjectDraft {
  readonly task = new Task();
  /** The result of the dry run. Saving sends the text that was checked. */
  preview = $state.raw<Plan>();
  #edited = $state<string>();
  /** The object's text when the user began to change it. */
  #base = '';
  readonly #creation = new Creation();
  readonly #api: Api;
  readonly #target: () => DraftTarget;

  constructor(api: Api, target: () => DraftTarget) {
    this.#api = api;
    this.#target = target;
  }

  get text(): string {
    return this.#edited ?? this.#target().original;
  }

  set text(text: string) {
    const { original } = this.#target();
    if (this.#edited === undefined) this.#base = original;
    this.#edited = text === original ? undefined : text;
  }

  get isChanged(): boolean {
    return this.#edited !== undefined;
  }

  discard(): void {
    this.#edited = undefined;
    this.task.reset();
  }

  check(): Promise<void> {
    const { path, createsIn } = this.#target();
    const [text, edited] = [this.text, this.#edited];
    return this.task.run(async () => {
      const plan = await (createsIn === undefined
        ? checkUpdate(this.#api, path, this.isChanged ? this.#base : text, text)
        : this.#creation.check(this.#api, text, createsIn));
      if (edited === this.#edited) this.preview = plan;
    });
  }

  /** Resolves to undefined if the task has an error. */
  async save(): Promise<Saved | undefined> {
    const { preview } = this;
    if (!preview || this.task.isBusy) return undefined;
    let saved: Saved | undefined;
    await runApiTask(this.task, this.#api, this.#target().line, async (client) => {
      saved = await preview.save(client);
    });
    this.preview = undefined;
    return saved;
  }
}
