// @covers src/images/catalog/entries
// @covers src/images/facts
import { expect, it } from 'vitest';
import { createBench } from '../../node/containerd/machine.ts';
import { start } from '../start-image.ts';

it('http.server answers a stray percent sign with 404', async () => {
  const { sh } = await start(await createBench(), 'web', 'python:3.12', { command: ['python', '-m', 'http.server'] });
  expect(await sh('sleep 1; wget -qO- http://127.0.0.1:8000/%')).toContain('HTTP/1.1 404');
});
