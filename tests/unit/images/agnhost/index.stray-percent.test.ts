// @covers src/images/catalog/entries
import { expect, it } from 'vitest';
import { createBench } from '../../node/containerd/machine.ts';
import { start } from '../start-image.ts';

it('test-webserver answers a stray percent sign with 400', async () => {
  const { sh } = await start(await createBench(), 'web', 'registry.k8s.io/e2e-test-images/agnhost:2.39', { args: ['test-webserver'] });
  expect(await sh('sleep 1; wget -qO- http://127.0.0.1:80/%')).toContain('HTTP/1.1 400');
});
