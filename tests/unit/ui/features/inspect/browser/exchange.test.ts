import { expect, test } from 'vitest';
import { curlLine } from '../../../../../../src/ui/features/inspect/browser/exchange.ts';

test.each([
  ['direct', 'web:8080', 'http://web:8080/a?b=1', `curl -i 'http://web:8080/a?b=1'`],
  ['direct', 'web', 'http://me:secret@web/', `curl -i -u 'me:secret' 'http://web/'`],
  ['nodePort', '10.0.0.21:30080', 'http://web/a', `curl -i 'http://10.0.0.21:30080/a'`],
  ['loadBalancer', '10.0.101.1:80', 'http://web/a', `curl -i 'http://10.0.101.1:80/a'`],
  ['ingress', '10.0.0.21', 'https://shop.test/', `curl -i --resolve 'shop.test:443:10.0.0.21' 'https://shop.test/'`],
  ['proxy', '/proxy', 'http://web/a?b=1', `kubectl proxy & sleep 1; curl -i 'localhost:8001/proxy/a?b=1'; kill $!`],
] as const)('by %s at %s, %s is shown as %s', (by, at, url, line) => {
  expect(curlLine({ url: new URL(url) }, { by, at })).toBe(line);
});
