/**
 * The cluster version is the minor version that every member runs. During a rolling upgrade it stays behind until the last member is
 * upgraded, and after that an older etcd refuses to run. A real leader polls its peers for their versions. Here each member publishes its
 * version through the log when it starts. A member that runs etcd 3.5 publishes no version, so existing 3.5 data needs no migration.
 */
import { etcdVersionOf, releaseNamed } from '#releases';
import type { Membership } from './membership.ts';

export interface ClusterVersionImage {
  readonly agreed: string | undefined;
  readonly published: readonly (readonly [memberId: string, minor: string])[];
}

/** Tracks each member's version and the cluster version that they agree on. It's part of the replicated state. */
export class ClusterVersion {
  readonly #membership: Membership;
  #published = new Map<string, string>();
  #agreed: string | undefined;

  constructor(membership: Membership) {
    this.#membership = membership;
  }

  /** The version that the database records, such as `3.6.0`. It's undefined while the cluster still uses etcd 3.5's format. */
  get stored(): string | undefined {
    return this.#agreed && `${this.#agreed}.0`;
  }

  /** The effective version, such as `3.6`. A new cluster has none until its members have started. */
  get minor(): string | undefined {
    const hasOldMember = this.#membership.list().some(({ id, clientUrls }) => clientUrls.length > 0 && !this.#published.has(id));
    return this.#agreed ?? (hasOldMember ? etcdVersionOf(releaseNamed()).minor : undefined);
  }

  /** Records a member's version. `minor` is undefined for a member that runs etcd 3.5 or was removed. */
  publish(memberId: string, minor: string | undefined): void {
    if (minor === undefined) this.#published.delete(memberId);
    else this.#published.set(memberId, minor);
    const [first, ...others] = this.#membership.list().map(({ id }) => this.#published.get(id));
    if (first !== undefined && others.every((other) => other === first)) this.#agreed = first;
  }

  image(): ClusterVersionImage | undefined {
    return this.#agreed || this.#published.size > 0 ? { agreed: this.#agreed, published: [...this.#published] } : undefined;
  }

  restore({ agreed, published }: ClusterVersionImage): void {
    this.#agreed = agreed;
    this.#published = new Map(published);
  }
}
