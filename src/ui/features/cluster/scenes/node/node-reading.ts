/**
 * Reads what really runs on a node. It inspects the machine directly instead of calling the Kubernetes API, so neither a lesson's checks
 * nor the undo history notice it.
 */
import type { Lab, Lifecycle, nodeInside } from '#lab';
import type { PodObject } from '../../../../model/objects.ts';

/** A container as its pod's spec describes it. */
export interface ContainerSpec {
  readonly name: string;
  readonly image?: string;
  readonly restartPolicy?: string;
  readonly startupProbe?: object;
  readonly readinessProbe?: object;
  readonly livenessProbe?: object;
  readonly volumeMounts?: readonly { readonly name: string; readonly mountPath: string }[];
}

/** A pod with the parts of its spec that the Node scene draws. */
export interface SpecifiedPod extends PodObject {
  readonly spec: PodObject['spec'] & {
    readonly containers: readonly ContainerSpec[];
    readonly initContainers?: readonly ContainerSpec[];
    readonly volumes?: readonly { readonly name: string }[];
  };
}

/** The result of inspecting a node. `runtime` and `kubelet` are undefined if those processes don't exist. */
export interface NodeReading {
  readonly sandboxes: readonly nodeInside.Sandbox[];
  readonly runtime: nodeInside.Runtime | undefined;
  readonly kubelet: nodeInside.Kubelet<SpecifiedPod> | undefined;
  readonly lifecycles: readonly Lifecycle[];
}

/** Reads a node's sandboxes, runtime, kubelet and lifecycles. The machine must be running or frozen. */
export async function readNode({ machines }: Pick<Lab, 'machines'>, node: string): Promise<NodeReading> {
  const [sandboxes = [], runtime, kubelet, lifecycles] = await Promise.all([
    machines.inspect(node, 'containerd/detached'),
    machines.inspect(node, 'containerd'),
    machines.inspect(node, 'kubelet'),
    machines.lifecycles(node),
  ]);
  return { sandboxes, runtime, kubelet, lifecycles } as NodeReading;
}
