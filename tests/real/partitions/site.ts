/** A few hosts whose links can be cut, which are either simulated or network namespaces. Clients run on another host that reaches all. */

export const HOSTS = [1, 2, 3, 4] as const;
export const CLIENT_ADDRESS = '10.0.0.9';
export const addressOf = (host: number): string => `10.0.0.${10 + host}`;

export type Daemon = 'etcd' | 'kube-apiserver' | 'kube-scheduler';
export type Tool = 'etcdctl' | 'etcdutl' | 'kubectl';

export interface Running {
  /** Resolves to the exit code. */
  readonly exit: Promise<number>;
  /** Everything that it has printed so far. */
  output(): string;
  kill(signal: 'TERM' | 'KILL'): void;
}

/** Paths are relative. Real hosts share one folder, so each host needs its own names. */
export interface Site {
  /** Runs a program on a host, or without one on the clients' host. */
  spawn(program: Daemon | Tool, args: readonly string[], host?: number): Running;
  /** Silently drops the packets from one host to another, or lets them through again. */
  setLink(from: number, to: number, isCut: boolean): void;
  write(path: string, text: string, host?: number): void;
  remove(path: string, host: number): void;
  /** Returns a new private key in PEM. */
  generateKey(): string;
  sleep(ms: number): Promise<void>;
}
