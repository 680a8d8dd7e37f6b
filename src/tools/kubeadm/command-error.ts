/** An expected failure. kubeadm prints its message and exits with 1. */
export class CommandError extends Error {}

/** The systemd operations that kubeadm needs. The code that sets up the machine's shell provides them. */
export interface UnitControl {
  unit(name: string): { readonly isEnabled: boolean } | undefined;
  reload(): void;
  stop(name: string): Promise<boolean>;
  restart(name: string): Promise<boolean>;
}
