import { beforeEach, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab, type ApiResponse } from '../lab/server.ts';

const post = (lab: Lab, path: string, body: object): Promise<ApiResponse> => lab.ask({ method: 'POST', path, body });

describe('classes', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithAccount();
  });

  it('give an Ingress without a class the default one', async () => {
    await post(lab, '/apis/networking.k8s.io/v1/ingressclasses', {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'IngressClass',
      metadata: { name: 'nginx', annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' } },
      spec: { controller: 'k8s.io/ingress-nginx' },
    });
    const defaultBackend = { service: { name: 'web', port: { number: 80 } } };
    const { json } = await post(lab, '/apis/networking.k8s.io/v1/namespaces/default/ingresses', {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name: 'web' },
      spec: { defaultBackend },
    });
    expect(json.spec.ingressClassName).toBe('nginx');
  });
});
