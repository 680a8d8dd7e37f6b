/** How a broken state is described. Both sides have kubeadm's files and flags on one node, whose address is 10.0.0.11. */

export const RELEASE = '1.33';
export const NODE_ADDRESS = '10.0.0.11';
export const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'] as const;
export type Component = (typeof COMPONENTS)[number];

/** The new text, `null` to delete the file or folder, another file's text, or one replacement in its own. */
export type FileChange = string | null | { readonly copyOf: string } | { readonly replace: string | RegExp; readonly with: string };

/** What differs from kubeadm's certificate. */
export interface CertificateChange {
  /** The signer, such as `pki/front-proxy-ca`. */
  readonly ca?: string;
  /** Such as `/O=system:masters/CN=alice`. */
  readonly subject?: string;
  /** Such as `DNS:localhost,IP:127.0.0.1`. */
  readonly names?: string;
  /** Such as `serverAuth,clientAuth`. */
  readonly usages?: string;
  readonly isExpired?: boolean;
}

/** A path is relative to /etc/kubernetes unless it's absolute. Put a new file in `pki` (for etcd, `pki/etcd`), which the pod mounts. */
export interface Change {
  /** Flags of the state's component, without dashes in front. `null` removes one. Paths in flags are absolute. */
  readonly flags?: Readonly<Record<string, string | null>>;
  readonly files?: Readonly<Record<string, FileChange>>;
  /** Issues a new key and certificate for a pair such as `pki/apiserver`, or a kubeconfig. certificates.ts lists them. */
  readonly certificates?: Readonly<Record<string, CertificateChange>>;
}

export interface State extends Change {
  readonly id: string;
  /** The row's name in the manual. */
  readonly title: string;
  /** The component that is restarted with the change, and then observed. */
  readonly component: Component;
  /** An earlier change, with which the component must still get healthy. */
  readonly setup?: Change;
  /** kubectl's arguments, split at spaces. These commands run after `setup` and before the change, and must succeed. */
  readonly before?: readonly string[];
  /** Other components, which are killed and stay down. */
  readonly stopped?: readonly Component[];
  /** Fills the disk that holds etcd's data. */
  readonly isDiskFull?: boolean;
  /** The component isn't restarted, so it meets the change while it runs. */
  readonly keepsRunning?: boolean;
  /** More time before the observations, for a consequence that takes over five seconds. */
  readonly waitS?: number;
  /** More kubectl commands whose results are compared. Choose ones whose output has no age or random name. */
  readonly kubectl?: readonly string[];
}

export const absolute = (path: string): string => (path.startsWith('/') ? path : `/etc/kubernetes/${path}`);

export const isManager = (component: Component): boolean => component === 'kube-scheduler' || component === 'kube-controller-manager';

/** The component at the other end of the most important connection. Its log is compared too. */
export const peerOf = (component: Component): Component => (component === 'kube-apiserver' ? 'etcd' : 'kube-apiserver');

/** What a component logs in this state doesn't count as an error in the others. */
export const healthyState = (component: Component): State => ({ id: `healthy-${component}`, title: 'Nothing is broken', component });
