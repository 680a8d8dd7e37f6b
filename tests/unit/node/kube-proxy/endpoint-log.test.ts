import { expect, it } from 'vitest';
import type { Telemetry } from '#host';
import { endpointLog } from '../../../../src/node/kube-proxy/endpoint-log.ts';
import { planServiceRules } from '../../../../src/node/kube-proxy/rules.ts';
import { endpoint, serviceOf, sliceOf } from './fixtures.ts';

it("logs a Service port's endpoints once, and again when they change", () => {
  const lines: string[] = [];
  const log = endpointLog({ log: (_level: string, line: string) => lines.push(line) } as unknown as Telemetry);
  const service = serviceOf({ externalIPs: ['10.0.0.9'], ports: [{ name: 'http', port: 80, nodePort: 30080 }] });
  for (const addresses of [[], ['10.1.0.2'], ['10.1.0.2'], ['10.1.0.3']])
    log(planServiceRules([service], () => [sliceOf(addresses.map((address) => endpoint(address, 'n')))], 'n'));
  expect(lines).toEqual(
    [2, 3].map((host) => `"Setting endpoints for service port name" portName="default/web:http" endpoints=["10.1.0.${host}:8080"]`),
  );
});
