/** The container network interface as the runtime uses it (CNI 1.0): plug-ins attach and detach sandboxes. src/node/cni implements it. */
import type { cri } from '#contracts';
import type { Files, Kernel } from '#host';

type PortMapping = cri.PortMapping;

/** The parts of the runtime's process and configuration that a plugin can use. */
export interface CniEnvironment {
  readonly files: Files;
  readonly kernel: Kernel;
  /** The directories to search for plugin binaries (CNI_PATH). */
  readonly binaryDirectories: readonly string[];
  readonly configurationDirectory: string;
}

/** CNI_ARGS of a sandbox. */
export interface CniAttachment {
  /** Sandbox id. */
  readonly containerId: string;
  /** Network namespace to create and give an address. */
  readonly namespace: string;
  readonly podNamespace: string;
  readonly podName: string;
  /** The capability `portMappings`. */
  readonly portMappings?: readonly PortMapping[];
}

export interface Cni {
  /** Why there is no usable configuration, if there is none (STATUS). */
  configurationProblem(environment: CniEnvironment): string | undefined;
  /** ADD: creates the network namespace and returns its IP address. Throws the plugin's error. */
  add(environment: CniEnvironment, attachment: CniAttachment): { readonly address: string };
  /** DEL: frees the resources that ADD allocated. Idempotent. */
  remove(environment: CniEnvironment, attachment: CniAttachment): void;
}
