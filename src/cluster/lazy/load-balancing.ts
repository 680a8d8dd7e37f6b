/** Lazy code: HAProxy, keepalived and kube-vip. A machine loads them on first use. */
export { haproxy, keepalived, kubeVip } from '#load-balancing';
