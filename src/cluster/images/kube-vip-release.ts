/** Simulates GitHub's list of kube-vip releases, which setup guides query. The latest is the one that was current with Kubernetes 1.35. */

export const KUBE_VIP_VERSION = 'v1.0.3';

export function kubeVipReleasePage({ hostname, pathname }: URL): string | undefined {
  const match = /^api\.github\.com\/repos\/kube-vip\/kube-vip\/releases(\/latest)?\/?$/.exec(hostname + pathname);
  const release = { tag_name: KUBE_VIP_VERSION, name: KUBE_VIP_VERSION, draft: false, prerelease: false };
  return match ? `${JSON.stringify(match[1] ? release : [release], undefined, 2)}\n` : undefined;
}
