/** Records an Event at each step of an in-place resize, in the Kubernetes releases that do so. */
import type { Container, Pod } from '#api';
import type { KubeletContext } from './context.ts';
import type { ResizePlan, ResizeProblem } from './resize.ts';

function summaryOf({ spec }: Pod, more: object): string {
  const listed = (containers?: readonly Container[]) => containers?.map(({ name, resources = {} }) => ({ name, resources }));
  return JSON.stringify({ initContainers: listed(spec?.initContainers), containers: listed(spec?.containers), ...more });
}

/** Records the Events for a resize plan. `before` is the previous sync's problem, which has already been reported. */
export function recordResize({ recorder, settings }: KubeletContext, pod: Pod, plan: ResizePlan, before: ResizeProblem | undefined): void {
  const { problem, toUpdate, toRestart, updatesPod } = plan;
  const reportsProgress = settings.release.has('resizeProgressEvents');
  const summary = (): string => summaryOf(pod, reportsProgress ? { generation: pod.metadata.generation, error: problem?.message } : {});
  if (reportsProgress && problem && problem.message !== before?.message)
    recorder.event(pod, 'Warning', `Resize${problem.reason}`, `Pod resize ${problem.reason}: ${summary()}`);
  if (toUpdate.length + toRestart.length === 0 && !updatesPod) return;
  if (reportsProgress) recorder.event(pod, 'Normal', 'ResizeStarted', `Pod resize started: ${summary()}`);
  if (settings.release.has('resizeCompletedEvent')) recorder.event(pod, 'Normal', 'ResizeCompleted', `Pod resize completed: ${summary()}`);
}
