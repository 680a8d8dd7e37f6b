/** A control plane node, real or simulated, on which nothing restarts a component that exits. */
import type { Change, Component } from './state.ts';

/** A copy of admin.conf, which no state changes. */
export const ADMIN_KUBECONFIG = '/root/admin.conf';

export interface Result {
  readonly code: number;
  readonly output: string;
}

export interface Site {
  now(): number;
  sleep(ms: number): Promise<void>;
  /** Runs a program on the node. */
  run(words: readonly string[]): Promise<Result>;
  read(path: string): Promise<string>;
  write(path: string, text: string): Promise<void>;
  remove(path: string): Promise<void>;
  fillDisk(): Promise<void>;
  kill(component: Component): Promise<void>;
  /** Starts a component with kubeadm's flags and these changes, and with an empty log. */
  start(component: Component, flags: Change['flags']): Promise<void>;
  /** It's undefined while the component runs. */
  exitCodeOf(component: Component): Promise<number | undefined>;
  logOf(component: Component): Promise<string>;
}

export const kubectlWords = (line: string): string[] => ['kubectl', `--kubeconfig=${ADMIN_KUBECONFIG}`, ...line.split(' ')];

export async function mustRun(site: Site, words: readonly string[]): Promise<void> {
  const { code, output } = await site.run(words);
  if (code !== 0) throw new Error(`${words.join(' ')}: ${output}`);
}

export function argumentsOf(flags: NonNullable<Change['flags']>): string[] {
  return Object.entries(flags).flatMap(([name, value]) => (value === null ? [] : `--${name}=${value}`));
}
