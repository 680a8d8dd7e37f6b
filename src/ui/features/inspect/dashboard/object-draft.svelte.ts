/** An object's YAML while it's being edited. Until the user changes it, it follows the object in the cluster. */
import { Refusal } from '../../../state/lab/refusal.ts';
import { Task } from '../../../components/task.svelte.ts';
import { runApiTask, type Client } from './api-task.ts';
import type { Api } from './api.svelte.ts';
import { withoutManagedFields } from './yaml-text.ts';

const YAML = 'application/yaml';

export interface DraftTarget {
  /** The object as it is now, or the skeleton of a new one. */
  readonly original: string;
  /** The object's path, or that of the list to create it in. */
  readonly path: string;
  readonly isNew?: boolean;
  /** The equivalent kubectl command. */
  readonly line: string;
}

export class ObjectDraft {
  readonly task = new Task();
  /** The result of a successful dry run. Saving sends exactly the request that was checked. */
  preview = $state.raw<{ readonly before: string; readonly after: string; readonly body: string; readonly path: string }>();
  #edited = $state<string>();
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
    this.#edited = text === this.#target().original ? undefined : text;
  }

  get isChanged(): boolean {
    return this.#edited !== undefined;
  }

  get isConflict(): boolean {
    return !this.#target().isNew && this.task.error instanceof Refusal && this.task.error.code === 409;
  }

  discard(): void {
    this.#edited = undefined;
    this.task.reset();
  }

  check(): Promise<void> {
    const { original, path, isNew } = this.#target();
    const body = this.text;
    return this.task.run(async () => {
      const after = withoutManagedFields(await this.#send(this.#api, `${path}?fieldValidation=Strict&dryRun=All`, body));
      if (body === this.text) this.preview = { before: isNew ? '' : original, after, body, path };
    });
  }

  /** Returns the saved object's YAML, or undefined if the task has an error. */
  async save(): Promise<string | undefined> {
    const { preview } = this;
    if (!preview || this.task.isBusy) return undefined;
    let answer: string | undefined;
    await runApiTask(this.task, this.#api, this.#target().line, async (client) => {
      answer = await this.#send(client, `${preview.path}?fieldValidation=Strict`, preview.body);
    });
    this.preview = undefined;
    return answer;
  }

  #send(client: Client, path: string, body: string): Promise<string> {
    return client.send({ method: this.#target().isNew ? 'POST' : 'PUT', path, body, type: YAML, accept: YAML });
  }
}
