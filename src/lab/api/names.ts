/** Types that let the compiler catch a misspelled version, add-on or fault. A test keeps their lists complete. */
import type { Minor } from '#releases';
import type { ClusterSpec } from '#spec';

/** Makes a string literal that isn't one of `Names` a compile error. A plain `string` is accepted, and checked at run time instead. */
export type Known<Given extends string, Names extends string> =
  Record<never, never> extends Record<Given, true> ? Given : Given extends Names ? Given : Names;

export type AddonName = 'metrics-server' | 'monitoring' | 'ingress' | 'gateway' | 'logging' | 'dashboard' | 'storage' | 'disks';

export type FaultName =
  | 'power-off'
  | 'cut-all-power'
  | 'freeze-machine'
  | 'kill'
  | 'stop'
  | 'freeze'
  | 'isolate'
  | 'cut-one-way'
  | 'slow-links'
  | 'lossy-links'
  | 'slow-disk'
  | 'full-disk'
  | 'read-only-disk'
  | 'damaged-disk'
  | 'skew-clock'
  | 'expire-control-plane-certificates'
  | 'expire-certificates'
  | 'noisy-client';

/** The spec of a new cluster. Every field is optional. */
export interface NewClusterSpec<Version extends string = string, Addon extends string = string> extends Partial<ClusterSpec> {
  readonly kubernetesVersion?: Known<Version, Minor>;
  readonly addons?: readonly Known<Addon, AddonName>[];
}
