import { expect, it } from 'vitest';
import { createShopBench } from './shop-bench.ts';

it.each([
  ['db 8080', ['127.0.0.1:8080 -> 8080']],
  ['deploy/web 9000:http 9001:81', ['127.0.0.1:9000 -> 8080', '127.0.0.1:9001 -> 81']],
  ['svc/web 9000:80', ['127.0.0.1:9000 -> 8080']],
  ['svc/web 9090', ['127.0.0.1:9090 -> 9100']],
  ['svc/web 9000:metrics', ['127.0.0.1:9000 -> 9100']],
  ['db --address 0.0.0.0 9000:80', ['0.0.0.0:9000 -> 80']],
])('port-forward %s forwards from %j', async (args, forwards) => {
  const { bench, put } = await createShopBench();
  const ports = [
    { name: 'page', port: 80, targetPort: 'http' },
    { name: 'metrics', port: 9090, targetPort: 9100 },
  ];
  put('services', 'Service', { name: 'web' }, { spec: { selector: { app: 'web' }, ports } });
  const { stdout } = await bench.run(`kubectl port-forward -n shop ${args} > out 2>&1 & sleep 2; cat out`);
  expect(stdout).toBe(forwards.map((forward) => `Forwarding from ${forward}\n`).join(''));
});

it('port-forward refuses a pod that is not running', async () => {
  const { kubectl } = await createShopBench();
  expect(await kubectl('port-forward web-1 80')).toBe('error: unable to forward port because pod is not running. Current status=Pending\n');
});
