import { expect, it } from 'vitest';
import { createWorkbench } from '../../workbench.ts';

it.each([
  ['/%', '400 Bad Request'],
  ['/%ff', '404 Not Found'],
  ['/%61', '200 OK'],
])('answers %s with %s', async (path, status) => {
  const bench = await createWorkbench();
  const { stderr } = await bench.alone(`touch a; httpd -f -p 8080 & sleep 1; wget -S -O- http://127.0.0.1:8080${path}; kill $!`, 'busybox');
  expect(stderr).toContain(`HTTP/1.1 ${status}`);
});
