import { describe, expect, it } from 'vitest';
import { kubeProxyConfiguration } from '../../../../../src/tools/kubeadm/addons/kube-proxy.ts';
import { defaultClusterConfiguration } from '../../../../../src/tools/kubeadm/index.ts';

describe('the configuration of kube-proxy', () => {
  it('has the fields that load balancers without a cloud change', () => {
    const { ipvs, nftables } = kubeProxyConfiguration(defaultClusterConfiguration) as Record<string, object>;
    expect(ipvs).toMatchObject({ strictARP: false, scheduler: '' });
    expect(nftables).toMatchObject({ masqueradeAll: false });
  });
});
