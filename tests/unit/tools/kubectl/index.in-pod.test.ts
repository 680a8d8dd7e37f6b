/** kubectl in a pod: the cluster and the account it takes where no kubeconfig names any. */
import { expect, it } from 'vitest';
import { inClusterConfig } from '../../../../src/tools/kubectl/kubeconfig-files.ts';

const SECRETS = '/var/run/secrets/kubernetes.io/serviceaccount';
const service = { KUBERNETES_SERVICE_HOST: '10.96.0.1', KUBERNETES_SERVICE_PORT: '443' };

const pod = (env: Readonly<Record<string, string>>, texts: Readonly<Record<string, string>>) =>
  ({ env, files: { stat: (path: string) => (path in texts ? {} : undefined), readText: (path: string) => texts[path] } }) as never;

it("takes the API server's Service, and the token and namespace of the service account", () => {
  const config = inClusterConfig(pod(service, { [`${SECRETS}/token`]: 'secret', [`${SECRETS}/namespace`]: 'shop' }));
  expect(config?.clusters?.[0]?.cluster).toEqual({ server: 'https://10.96.0.1:443', 'certificate-authority': `${SECRETS}/ca.crt` });
  expect(config?.users?.[0]?.user).toEqual({ tokenFile: `${SECRETS}/token` });
  expect(config?.contexts?.[0]?.context?.namespace).toBe('shop');
});

it('takes nothing outside of a pod, or where no token is mounted', () => {
  expect(inClusterConfig(pod({}, { [`${SECRETS}/token`]: 'secret' }))).toBeUndefined();
  expect(inClusterConfig(pod(service, {}))).toBeUndefined();
});
