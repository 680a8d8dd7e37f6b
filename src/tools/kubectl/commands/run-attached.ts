/**
 * `kubectl run -i` and `--attach` create a pod and attach to it, or print its log if it has finished. kubectl then exits with the
 * container's exit code.
 */
import type { Pod } from '#api';
import type { KubeObject } from '#apimachinery';
import { isPodReady, isPodTerminal } from '#rules';
import type { Invocation } from '../command.ts';
import { isNotFound, pathOf, type ApiResource } from '../discovery.ts';
import { CommandError, RemoteExitError } from '../errors.ts';
import { toJson } from '../printers/json.ts';
import type { Session } from '../session.ts';
import { waitFor } from '../waiting.ts';
import { attachOrPrintLog, printEarlierLog } from './attach.ts';
import { fromNamespace, type DeleteOptions } from '../deletion.ts';

interface CreatedPod {
  readonly resource: ApiResource;
  readonly namespace: string;
  readonly name: string;
}

const isReady = (pod: Pod): boolean => pod.status?.phase === 'Running' && isPodReady(pod);

/** Waits until the pod satisfies `accept`. Throws CommandError after `timeoutMs`, or NotFound if the pod is deleted. */
async function waitForPod(session: Session, createdPod: CreatedPod, timeoutMs: number, accept: (pod: Pod) => boolean): Promise<Pod> {
  let pod: Pod | undefined;
  const check = (object: KubeObject | undefined): boolean => {
    pod = object as Pod | undefined;
    return pod === undefined || accept(pod);
  };
  if (!(await waitFor(session, createdPod, timeoutMs, check))) throw new CommandError('timed out waiting for the condition');
  return pod ?? session.json<Pod>({ method: 'GET', path: pathOf(createdPod.resource, createdPod.namespace, createdPod.name) });
}

/** Waits for the pod to finish. If it failed, throws RemoteExitError with the container's exit code. */
async function awaitExit(session: Session, createdPod: CreatedPod, timeoutMs: number, accept: (pod: Pod) => boolean): Promise<void> {
  const { metadata, status } = await waitForPod(session, createdPod, timeoutMs, accept);
  if (status?.phase === 'Succeeded') return;
  const terminated = status?.containerStatuses?.[0]?.state?.terminated;
  const which = `pod ${metadata.namespace}/${metadata.name}`;
  if (!terminated?.exitCode) throw new CommandError(`${which} failed with unknown exit code`);
  throw new RemoteExitError(`${which} terminated (${terminated.reason ?? ''})\n${terminated.message ?? ''}`, terminated.exitCode);
}

async function remove({ session, flags }: Invocation, { resource, namespace, name }: CreatedPod, options: DeleteOptions): Promise<void> {
  try {
    await session.json({
      method: 'DELETE',
      path: pathOf(resource, namespace, name),
      contentType: 'application/json',
      body: { kind: 'DeleteOptions', apiVersion: 'v1', ...options },
    });
  } catch (error) {
    if (isNotFound(error)) return;
    throw error;
  }
  if (!flags.on('quiet')) await session.out(`pod "${name}" deleted${fromNamespace(session, resource, namespace)}\n`);
}

/** Creates the pod, waits until it's running, and attaches. With --rm, the pod is deleted before any failure is printed. */
export async function attachToNew(invocation: Invocation, wanted: KubeObject, deleteOptions: DeleteOptions): Promise<void> {
  const { session, flags } = invocation;
  const resource = await session.discovery.resourceOf('pods');
  const { namespace } = session;
  const { metadata } = await session.json<Pod>({
    method: 'POST',
    path: pathOf(resource, namespace),
    query: { fieldManager: flags.text('field-manager') },
    contentType: 'application/json',
    body: toJson({ ...wanted, metadata: { ...wanted.metadata, namespace } }, 0),
  });
  const createdPod: CreatedPod = { resource, namespace, name: metadata.name };
  const timeoutMs = flags.durationMs('pod-running-timeout');
  const restart = flags.text('restart');
  try {
    const pod = await waitForPod(session, createdPod, timeoutMs, (one) => isReady(one) || isPodTerminal(one));
    const [container, hasEnded] = [pod.spec!.containers[0]!.name, isPodTerminal(pod)];
    const sinceTime = !hasEnded && session.release.has('runPrintsEarlierLog') ? await printEarlierLog(session, pod, container) : undefined;
    await attachOrPrintLog(invocation, pod, container, hasEnded, sinceTime);
    if (restart === 'Always' || flags.on('leave-stdin-open')) return;
    // With OnFailure, a failed container restarts, so only success ends the wait.
    await awaitExit(session, createdPod, timeoutMs, restart === 'Never' ? isPodTerminal : ({ status }) => status?.phase === 'Succeeded');
  } finally {
    if (flags.on('rm')) await remove(invocation, createdPod, deleteOptions);
  }
}
