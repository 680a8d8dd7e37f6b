/** The supported Kubernetes releases, oldest first. `changes/` lists their differences. */

export interface ReleaseRow {
  /** The patch version that a new cluster runs. */
  readonly patch: number;
  /** The newest patch version that has packages and images, so that a new cluster can be upgraded. */
  readonly newestPatch: number;
  /** The day on which upstream support ends, from kubernetes.io/releases. */
  readonly endOfLife: string;
  readonly go: string;
  /** The version of kubernetes-cni in the package repository. */
  readonly cniPlugins: string;
  /** The Go version and commit that CoreDNS prints. */
  readonly coreDnsBuild: string;
  /** The version of Kustomize that kubectl includes. */
  readonly kustomize: string;
  /** The image tags that kubeadm deploys. */
  readonly images: { readonly etcd: string; readonly coredns: string; readonly pause: string };
  readonly etcdBuild: { readonly commit: string; readonly go: string };
}

export const RELEASES = {
  '1.33': {
    patch: 13,
    newestPatch: 14,
    endOfLife: '2026-06-28',
    go: 'go1.24.9',
    cniPlugins: '1.6.0',
    coreDnsBuild: 'go1.23.3, 51e11f1',
    kustomize: 'v5.6.0',
    images: { etcd: '3.5.21-0', coredns: 'v1.12.0', pause: '3.10' },
    etcdBuild: { commit: 'a17edfd', go: 'go1.23.7' },
  },
  '1.34': {
    patch: 3,
    newestPatch: 10,
    endOfLife: '2026-10-27',
    go: 'go1.24.11',
    cniPlugins: '1.7.1',
    coreDnsBuild: 'go1.24.1, 707c7c1',
    kustomize: 'v5.7.1',
    images: { etcd: '3.6.5-0', coredns: 'v1.12.1', pause: '3.10.1' },
    etcdBuild: { commit: 'a061450', go: 'go1.24.7' },
  },
  '1.35': {
    patch: 6,
    newestPatch: 7,
    endOfLife: '2027-02-28',
    go: 'go1.25.11',
    cniPlugins: '1.8.0',
    coreDnsBuild: 'go1.25.2, 1db4568',
    kustomize: 'v5.7.1',
    images: { etcd: '3.6.6-0', coredns: 'v1.13.1', pause: '3.10.1' },
    etcdBuild: { commit: 'd2809cf', go: 'go1.24.10' },
  },
  '1.36': {
    patch: 2,
    newestPatch: 3,
    endOfLife: '2027-06-28',
    go: 'go1.26.4',
    cniPlugins: '1.9.1',
    coreDnsBuild: 'go1.26.1, dd1df4f',
    kustomize: 'v5.8.1',
    images: { etcd: '3.6.8-0', coredns: 'v1.14.2', pause: '3.10.2' },
    etcdBuild: { commit: '4e814e2', go: 'go1.24.13' },
  },
  '1.37': {
    patch: 2,
    newestPatch: 3,
    endOfLife: '2027-10-28',
    go: 'go1.26.10',
    cniPlugins: '1.9.1',
    coreDnsBuild: 'go1.26.5, 424d125',
    kustomize: 'v5.8.1',
    images: { etcd: '3.7.0-0', coredns: 'v1.14.6', pause: '3.10.2' },
    etcdBuild: { commit: '4d71f7c', go: 'go1.26.5' },
  },
} as const satisfies Record<string, ReleaseRow>;

export type Minor = keyof typeof RELEASES;
export const MINORS = Object.keys(RELEASES) as Minor[];

/** The release of anything that was stored without a version. It must never change. */
export const UNVERSIONED: Minor = '1.33';
/** The release of every new cluster that names none, however the lab is opened. */
export const CURRENT: Minor = '1.37';

/** Maps each change to the first release that has it. */
export type Changes = Readonly<Record<string, Minor>>;
