/**
 * Derives the upstream ingress-nginx manifest for a provider, such as kind, from the lab's add-on. Like the upstream manifests, the result
 * has an admission webhook and no default IngressClass. Unlike most upstream manifests, it keeps the add-on's host ports and toleration, so
 * that the controller is reachable in every cluster topology.
 */
import ADMISSION from './ingress-nginx-admission.yaml?raw';

const HEADER = `# This is the lab's version of ingress-nginx's manifest. With every provider, it uses its node's ports 80 and 443 and can run on a
# control plane node. Of the upstream manifests, only kind's does that. It has no settings for a cloud's load balancer.
`;

const WEBHOOK_SETTINGS = `            - --configmap=$(POD_NAMESPACE)/ingress-nginx-controller
            - --validating-webhook=:8443
            - --validating-webhook-certificate=/usr/local/certificates/cert
            - --validating-webhook-key=/usr/local/certificates/key
          volumeMounts:
            - {name: webhook-cert, mountPath: /usr/local/certificates, readOnly: true}
`;

const WEBHOOK_VOLUME = `      volumes:
        - {name: webhook-cert, secret: {secretName: ingress-nginx-admission}}
`;

/** Returns the manifest at one of the upstream URLs. */
export function ingressNginxManifest(addon: string, { hostname, pathname }: URL): string {
  const provider = hostname.startsWith('kind.') ? 'kind' : /provider\/([^/]+)/.exec(pathname)?.[1];
  const ownVersion = /controller:(v\S+)/.exec(addon)![1]!;
  const version = /controller-v?(\d+\.\d+\.\d+)/.exec(pathname)?.[1]?.replace(/^/, 'v') ?? ownVersion;
  // Before ingress-nginx 1.0, the controller served an Ingress without a class on every provider.
  const isBeforeClasses = version.startsWith('v0.');
  const needsClass = provider !== 'kind' && !isBeforeClasses;
  let text = addon
    .replace(/^(#.*\n)+/, HEADER)
    .replace(/^ {2}annotations:\n.*\n.*is-default-class.*\n/m, '')
    .replace(ownVersion, isBeforeClasses ? 'v1.0.0' : version)
    .replace(/^ +env:\n/m, (line) => WEBHOOK_SETTINGS + line)
    .replace(/^ +containers:\n/m, (line) => WEBHOOK_VOLUME + line);
  if (needsClass) text = text.replace(/^.*--watch-ingress-without-class.*\n/m, '');
  if (provider === 'baremetal')
    text = text.replace(/#.*\n +type: LoadBalancer/, 'type: NodePort').replace(/^ +#.*\n.*--publish-service.*\n/m, '');
  if (provider === 'exoscale') text = text.replace('kind: Deployment', 'kind: DaemonSet').replace(/^ {2}strategy:\n( {4}.*\n)+/m, '');
  return `${text}---\n${ADMISSION}`;
}
