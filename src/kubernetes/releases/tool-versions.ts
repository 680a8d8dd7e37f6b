/** The versions of the tools that don't follow a release of Kubernetes. Their downloads and their own output have to agree. */
export const CONTAINERD_VERSION = '2.1.1';
export const HELM_RELEASE = '4.2.0';
export const CILIUM_CLI_VERSION = '0.18.9';
export const CALICOCTL_VERSION = '3.32.1';
