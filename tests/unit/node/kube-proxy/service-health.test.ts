import { expect, it } from 'vitest';
import { createHttpClient } from '#host';
import { planHealthChecks, serveHealthChecks } from '../../../../src/node/kube-proxy/service-health.ts';
import { clientCluster } from '../../kubernetes/client/client-bench.ts';
import { endpoint, serviceOf, sliceOf } from './fixtures.ts';

const local = serviceOf({ healthCheckNodePort: 32000 });
const service = { namespace: 'default', name: 'web' };

it("counts a Service's distinct ready endpoints on this node", () => {
  const slice = sliceOf([
    endpoint('10.1.0.2', 'n1'),
    endpoint('10.1.0.3', 'n1', {}),
    endpoint('10.1.0.4', 'n1', { ready: false }),
    endpoint('10.2.0.2', 'n2'),
  ]);
  expect(planHealthChecks([local, serviceOf({}, 'plain')], () => [slice, slice], 'n1')).toEqual(
    new Map([[32000, { service, localEndpoints: 2 }]]),
  );
});

it('answers 200 only with a local endpoint and a healthy proxy, while the Service has the port', async () => {
  const {
    process: { network, clock, telemetry },
    settled,
    simulation,
  } = await clientCluster('health');
  let isHealthy = true;
  const errors: string[] = [];
  const update = serveHealthChecks(network, { ...telemetry, log: (_level, message) => void errors.push(message) }, () => isHealthy);
  const answerWith = async (localEndpoints?: number) => {
    update(new Map(localEndpoints === undefined ? [] : [[32000, { service, localEndpoints }]]));
    await simulation.run(10);
    const answer = await settled(
      createHttpClient(network, clock, { address: '127.0.0.1', port: 32000 }).request({ method: 'GET', path: '/', headers: [] }),
    );
    return [answer.status, JSON.parse(await settled(answer.text()))];
  };
  expect(await answerWith(2)).toEqual([200, { service, localEndpoints: 2, serviceProxyHealthy: true }]);
  expect((await answerWith(0))[0]).toBe(503);
  await expect(answerWith()).rejects.toThrow('refused');
  isHealthy = false;
  expect([(await answerWith(2))[0], errors]).toEqual([503, []]);
});
