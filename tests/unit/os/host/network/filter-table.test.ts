import { expect, test } from 'vitest';
import { traverse, type FilterCondition, type FilteredPacket, type FilterRule, type FilterTable } from '#host';

const PACKET: FilteredPacket = {
  protocol: 'tcp',
  source: { address: '10.0.0.2', port: 40_000 },
  destination: { address: '10.0.0.1', port: 443 },
  state: 'NEW',
  inDevice: 'eth0',
  outDevice: '',
  isMarked: false,
  bytes: 60,
};
const rule = (chain: string, target: string, ...conditions: FilterCondition[]): FilterRule => ({ chain, target, conditions });
const tableOf = (...rules: FilterRule[]): FilterTable => ({ chains: [{ name: 'INPUT', policy: 'DROP' }, { name: 'WEB' }], rules });

test.each<[FilterCondition, boolean]>([
  [['s', '10.0.0.0/24'], true],
  [['d', '10.0.0.2/32'], false],
  [['i', 'eth+'], true],
  [['o', 'eth0'], false],
  [['p', 'udp'], false],
  [['p', 'udp', true], true],
  [['sport', '443'], false],
  [['dport', '400:443'], true],
  [['dports', '80,444:500'], false],
  [['ports', '22,40000'], true],
  [['ctstate', 'RELATED,ESTABLISHED'], false],
  [['syn', ''], true],
  [['comment', 'any text'], true],
])('whether %j matches a new HTTPS connection is %s', (condition, matches) => {
  expect(traverse(tableOf(rule('INPUT', 'ACCEPT', condition)), 'INPUT', PACKET)).toBe(matches ? 'accept' : 'drop');
});

test.each([
  ['tcp-reset', 'reset'],
  ['icmp-port-unreachable', 'refuse'],
  ['icmp-host-prohibited', 'unreachable'],
])('REJECT with %s gives the verdict %s', (rejectWith, verdict) => {
  expect(traverse(tableOf({ ...rule('INPUT', 'REJECT'), rejectWith }), 'INPUT', PACKET)).toBe(verdict);
});

test('RETURN continues after the jump, and only the rules that matched count the packet', () => {
  const table = tableOf(rule('INPUT', 'WEB'), rule('WEB', 'RETURN'), rule('WEB', 'DROP'), rule('INPUT', 'ACCEPT'));
  expect(traverse(table, 'INPUT', PACKET)).toBe('accept');
  expect(table.rules.map(({ bytes }) => bytes)).toEqual([60, 60, undefined, 60]);
});
