/**
 * The Container Network Interface (CNI 1.0), through which containerd connects sandboxes to the pod network. src/node/cni implements it.
 */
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

/** The sandbox details that are passed to a CNI plugin (CNI_ARGS). */
export interface CniAttachment {
  /** Sandbox id. */
  readonly containerId: string;
  /** Network namespace to create and give an address. */
  readonly namespace: string;
  readonly podNamespace: string;
  readonly podName: string;
  /** The pod's host ports, which a real plugin gets through the CNI capability `portMappings`. */
  readonly portMappings?: readonly PortMapping[];
}

export interface Cni {
  /** STATUS: returns why there is no usable network configuration, or undefined if there is one. */
  configurationProblem(environment: CniEnvironment): string | undefined;
  /** ADD: creates the network namespace and returns its IP address. Throws the plugin's error. */
  add(environment: CniEnvironment, attachment: CniAttachment): { readonly address: string };
  /** DEL: frees the resources that ADD allocated. Idempotent. */
  remove(environment: CniEnvironment, attachment: CniAttachment): void;
}
