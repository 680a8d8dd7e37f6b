import { expect, it } from 'vitest';
import { createBench } from '../../../node/containerd/machine.ts';
import { start } from '../../start-image.ts';

it('Apache answers a stray percent sign with 400', async () => {
  const { sh } = await start(await createBench(), 'web', 'httpd:2.4');
  expect(await sh('sleep 1; wget -qO- http://127.0.0.1:80/%')).toContain('HTTP/1.1 400');
});
