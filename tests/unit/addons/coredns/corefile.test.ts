import { expect, it } from 'vitest';
import { parseCorefile } from '../../../../src/addons/coredns/corefile.ts';

it('gives each zone of a block its plugins, and skips comments', () => {
  const plugins = [
    { name: 'forward', args: ['.', '10.9.9.9'], properties: [['max_concurrent', '10']] },
    { name: 'log', args: [], properties: [] },
  ];
  const text = 'a.test b.test:5353 {\n# errors\nforward . 10.9.9.9 { # the office\nmax_concurrent 10\n}\nlog\n}\n';
  expect(parseCorefile(text, 'Corefile')).toEqual([
    { zone: 'a.test', port: 53, plugins },
    { zone: 'b.test', port: 5353, plugins },
  ]);
});

it.each([
  ['.:53 {\nerrors\nfoward . 10.9.9.9\n}', "Corefile:3 - Error during parsing: Unknown directive 'foward'"],
  ['.:53 {\nerrors', 'Corefile:2 - Error during parsing'],
])('names the line of the mistake in %j', (text, message) => {
  expect(() => parseCorefile(text, 'Corefile')).toThrow(message);
});
