/**
 * The control loop that all controllers share. Watches add keys to a queue, workers pass them to `reconcile`, and failed keys are retried
 * with back-off. Each reconcile is traced as a span.
 */
import type { KubeObject } from '#apimachinery';
import { objectKey } from '#apimachinery';
import type { Clock, Crypto, Files, Process, Random, Telemetry, Checkpoint } from '#host';
import { errorMessage } from '#stdlib';
import type { Availability } from '#releases';
import type { EventRecorder } from './event-recorder.ts';
import type { Informer, InformerFactory } from './informer.ts';
import type { RestClient } from './rest-client.ts';
import { workQueue, type WorkQueue } from './work-queue.ts';

export interface ControllerContext<Settings = unknown> {
  readonly client: RestClient;
  readonly informers: InformerFactory;
  readonly events: EventRecorder;
  readonly clock: Clock;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly files: Files;
  readonly telemetry: Telemetry;
  readonly load: Process['load'];
  readonly settings: Settings;
  /** Preserves the controller's timers across a snapshot. */
  readonly checkpoint?: Checkpoint;
  /** Aborts when the process gives up leading. */
  readonly signal: AbortSignal;
}

/** Connects an informer to a controller's work queue. */
export interface Watch {
  readonly informer: Pick<Informer<KubeObject>, 'synced'>;
  /** Connects the informer with the queue; called once before the informers start. */
  readonly connect: (queue: WorkQueue) => void;
}

export interface ReconcileResult {
  readonly requeueAfterMs?: number;
}

export interface ControllerBody {
  readonly watches: readonly Watch[];
  /** Moves the key's object toward its desired state. A rejection requeues the key with back-off. */
  reconcile(key: string): Promise<ReconcileResult | void>;
  /** Called once after all watches have synced and before the workers start. Use it to schedule periodic work. */
  started?(queue: WorkQueue): void;
  /** Overrides the default retry back-off of 5 ms to 1,000 s. */
  readonly backOff?: { readonly baseDelayMs: number; readonly maxDelayMs: number };
}

/** A controller's definition, as listed in a controller manager's registry. */
export interface Controller<Settings = unknown> extends Availability {
  /** The name used in `--controllers`, such as `replicaset-controller`. */
  readonly name: string;
  /** The ServiceAccount's name, which defaults to `name`. With '', the controller uses the process's own credentials. */
  readonly account?: string;
  /** The source in its Events. Defaults to the account. */
  readonly eventSource?: string;
  /** The number of keys that are reconciled concurrently. */
  readonly workers: number;
  /** Whether `--controllers=*` leaves it off (bootstrap-signer, token-cleaner). */
  readonly disabledByDefault?: boolean;
  build(context: ControllerContext<Settings>): ControllerBody;
}

/** Checks and freezes a definition. Throws an Error for a definition without a worker. */
export function defineController<Settings = unknown>(definition: Controller<Settings>): Controller<Settings> {
  if (definition.workers < 1) throw new Error(`${definition.name} needs at least one worker`);
  return Object.freeze(definition);
}

/** Queues the keys that `keysOf` returns, `delayMs` after each change. By default, that's the changed object's own key. */
export function watchObjects<T extends KubeObject>(
  informer: Informer<T>,
  keysOf: (object: T, old?: T) => Iterable<string> = (object) => [objectKey(object)],
  delayMs = 0,
): Watch {
  return {
    informer,
    connect(queue) {
      const add = (object: T, old?: T): void => {
        for (const key of keysOf(object, old)) queue.addAfter(key, delayMs);
      };
      informer.addHandler({ added: (object) => add(object), updated: add, deleted: (object) => add(object) });
    },
  };
}

async function work(controller: Controller<never>, body: ControllerBody, queue: WorkQueue, telemetry: Telemetry): Promise<void> {
  for (let key = await queue.get(); key !== undefined; key = await queue.get()) {
    const span = telemetry.span('reconcile', { 'controller.name': controller.name, 'k8s.object.key': key });
    try {
      const result = await body.reconcile(key);
      queue.forget(key);
      if (result?.requeueAfterMs !== undefined) queue.addAfter(key, result.requeueAfterMs);
      span.end();
    } catch (error) {
      const text = errorMessage(error);
      telemetry.log(
        'error',
        `"Unhandled Error" err=${JSON.stringify(`error syncing '${key}': ${text}, requeuing`)} logger="${controller.name}"`,
      );
      queue.addRateLimited(key);
      span.end({ error: text });
    }
    queue.done(key);
  }
}

/** Builds a controller, connects its watches and starts its workers once these have synced. */
export function startController<Settings>(controller: Controller<Settings>, context: ControllerContext<Settings>): void {
  const { clock, telemetry, signal } = context;
  const body = controller.build(context);
  const queue = workQueue({ name: controller.name, clock, telemetry, ...(body.backOff ?? {}) });
  for (const watch of body.watches) watch.connect(queue);
  signal.addEventListener('abort', () => queue.shutDown(), { once: true });
  telemetry.log('info', `Starting controller controller="${controller.name}"`);
  void Promise.all(body.watches.map((watch) => watch.informer.synced())).then(() => {
    if (signal.aborted) return;
    body.started?.(queue);
    for (let worker = 0; worker < controller.workers; worker++) void work(controller as Controller<never>, body, queue, telemetry);
  });
}
