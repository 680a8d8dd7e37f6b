/**
 * Provides a machine's kubelet and containerd. A node boots with their code loaded. Any other machine loads it on first use, or to resume
 * its containers.
 */
import type { management } from '#contracts';
import { lazyProgram, type Machine, type Process, type Program } from '#host';
import { daemonPrograms, loadNodeDaemons } from '../shells/daemons.ts';
import type { NodeRuntime } from './node-runtime.ts';

export type RuntimeFactory = (boot: management.BootMessage, kubernetesVersion: string) => NodeRuntime;

/** Resumes the machine's containers, and returns its daemons by name. */
export async function machineDaemons(
  machine: Machine,
  init: Process,
  build: (factory: RuntimeFactory) => NodeRuntime,
  loaded?: RuntimeFactory,
): Promise<ReadonlyMap<string, Program>> {
  let runtime: NodeRuntime | undefined;
  const runtimeFrom = (factory: RuntimeFactory): NodeRuntime => {
    const built = (runtime ??= build(factory));
    machine.recorder.inspectors.set('containerd/detached', () => built.inspectSandboxes(init));
    return built;
  };
  const hasShims = init.kernel!.resumable('shim/').length > 0;
  if (loaded || hasShims) runtimeFrom(loaded ?? (await machine.loadModule(loadNodeDaemons)).nodeRuntime).resumeShims(init);
  const programOf = (name: 'kubelet' | 'containerd'): Program =>
    runtime?.[name] ?? lazyProgram(loadNodeDaemons, ({ nodeRuntime }) => runtimeFrom(nodeRuntime)[name]);
  return daemonPrograms(programOf('kubelet'), programOf('containerd'));
}
