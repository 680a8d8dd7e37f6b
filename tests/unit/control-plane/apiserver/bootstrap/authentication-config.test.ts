import { expect, it } from 'vitest';
import { authenticationConfig } from '../../../../../src/control-plane/apiserver/bootstrap/authentication-config.ts';
import { post } from '../lab/requests.ts';
import { startBareLab } from '../lab/server.ts';

it("publishes the current CAs, and the front proxy's headers only with its CA", async () => {
  const lab = await startBareLab({ config: { clientCaPem: 'client' } });
  const { core } = lab.server;
  await post(lab, '/api/v1/namespaces', { metadata: { name: 'kube-system' } });
  async function publish(): Promise<object> {
    await authenticationConfig(core);
    return (await lab.ask({ path: '/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication' })).json.data;
  }
  expect(await publish()).toEqual({ 'client-ca-file': 'client' });
  core.config.requestHeaderCaPem = 'proxy';
  expect(await publish()).toMatchObject({
    'client-ca-file': 'client',
    'requestheader-client-ca-file': 'proxy',
    'requestheader-allowed-names': '[]',
  });
});
