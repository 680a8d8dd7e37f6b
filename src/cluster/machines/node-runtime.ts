/** A machine's kubelet and containerd, and the shims that outlive containerd. */
import { bridgeNetwork } from '#cni';
import { containerd, inspectSandboxes, resumeShims } from '#containerd';
import type { management } from '#contracts';
import type { Process, Program } from '#host';
import { courseStandInHooks, standInHooks } from '#images';
import { kubelet } from '#kubelet';
import type { Provisioning } from '#provisioning';
import type { ControlPlanePrograms } from '../images/control-plane-programs.ts';
import { builtImageNotice, imageSources } from '../images/image-sources.ts';
import { nodeCatalog } from '../images/node-images.ts';

export interface NodeRuntime {
  readonly kubelet: Program;
  readonly containerd: Program;
  resumeShims(init: Process): void;
  inspectSandboxes(init: Process): unknown;
}

export function nodeRuntime(boot: management.BootMessage, kubernetesVersion: string, controlPlane?: ControlPlanePrograms): NodeRuntime {
  const { spec } = boot.provisioning as unknown as Provisioning;
  const catalog = nodeCatalog(kubernetesVersion, controlPlane, imageSources(boot));
  const hooks = { ...(boot.provisioning.course ? courseStandInHooks : standInHooks), noticeOf: builtImageNotice(boot) };
  const program: Program = (process) => kubelet(process, hooks);
  return {
    kubelet: program,
    containerd: containerd(catalog, bridgeNetwork, spec.podStartMs),
    resumeShims: ({ kernel }) => resumeShims(kernel!, catalog),
    inspectSandboxes,
  };
}
