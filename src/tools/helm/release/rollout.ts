/** Brings a revision into the cluster. Installing, upgrading and rolling back all do that, and differ in what they make of a failure. */
import type { Session } from '#kubectl';
import { HelmError } from '../command.ts';
import { messageOf, wrapError } from '../errors.ts';
import { deleteResources } from '../kube/changes.ts';
import type { Resource } from '../kube/resources.ts';
import { WAITERS } from '../kube/wait.ts';
import { CanceledError } from './deploy.ts';
import { runHooks } from './hooks.ts';
import type { ApplyOptions } from './options.ts';
import type { Release } from './record.ts';

export interface Rollout {
  readonly operation: 'install' | 'upgrade' | 'rollback';
  readonly release: Release;
  readonly options: ApplyOptions;
  /** The revision's objects, which --wait waits for. */
  readonly targets: readonly Resource[];
  /** Writes the objects to the cluster, and adds those that it creates to `created`. */
  write(session: Session, created: Resource[]): Promise<unknown>;
}

const STAGES = ['pre', 'write', 'wait', 'post'] as const;
/** `pre` and `post` are the operation's hooks. */
export type Stage = (typeof STAGES)[number];

export interface Failure {
  readonly stage: Stage;
  readonly error: unknown;
  readonly created: readonly Resource[];
}

/** Runs a task with a session. It may give up on the task, as Ctrl-C does. */
type Runner = (task: (session: Session) => Promise<void>) => Promise<void>;

/** What each operation puts before a hook's error. */
const HOOK_CONTEXTS = {
  install: { pre: 'failed pre-install', post: 'failed post-install' },
  upgrade: { pre: 'pre-upgrade hooks failed', post: 'post-upgrade hooks failed' },
  rollback: {},
} satisfies Record<Rollout['operation'], object>;

async function runStage(session: Session, stage: Stage, rollout: Rollout, created: Resource[]): Promise<void> {
  const { operation, release, options, targets } = rollout;
  if (stage === 'write') await rollout.write(session, created);
  else if (stage !== 'wait') await runHooks(session, release, `${stage}-${operation}`, options);
  else
    await WAITERS[options.waitStrategy].untilReady(
      session,
      targets.filter(({ object }) => object.metadata.name),
      options.timeoutMs,
      options.waitsForJobs,
    );
}

/** Runs the stages in order. Returns how far it got if one fails, and otherwise undefined. */
export async function rollOut(run: Runner, rollout: Rollout): Promise<Failure | undefined> {
  const created: Resource[] = [];
  let stage: Stage = 'pre';
  try {
    await run(async (session) => {
      for (stage of STAGES) await runStage(session, stage, rollout, created);
    });
    return undefined;
  } catch (error) {
    const contexts: Partial<Record<Stage, string>> = HOOK_CONTEXTS[rollout.operation];
    const context = error instanceof CanceledError ? undefined : contexts[stage];
    return { stage, created, error: context ? wrapError(context, error) : error };
  }
}

/** Introduces a failure in the message of a later one. */
export const originalError = (operation: Rollout['operation'], { error }: Failure): string =>
  `original ${operation} error: ${messageOf(error)}`;

/** Deletes the objects that a failed rollout created, for --cleanup-on-fail. */
export async function cleanUp(session: Session, operation: Rollout['operation'], failure: Failure): Promise<void> {
  const messages = await deleteResources(session, failure.created);
  if (messages.length === 0) return;
  const cause = `unable to cleanup resources: ${messages.join(', ')}`;
  throw new HelmError(`an error occurred while cleaning up resources. ${originalError(operation, failure)}: ${cause}`);
}
