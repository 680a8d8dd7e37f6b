import { expect, it } from 'vitest';
import { A, B, C, machines } from './network-bench.ts';

it('restores what it saved, and nothing of a text with an error', async () => {
  const { run, reach } = await machines();
  for (const rule of ['-N own', '-A INPUT -j own', `-A own -s ${C} -j RETURN`, '-A own -p tcp --syn -m comment --comment a"b -j REJECT'])
    await run(B, `iptables ${rule}`);
  expect(await run(B, 'iptables -A own -j own')).toContain('Too many links');
  const [saved, listed] = [await run(B, 'iptables-save'), await run(B, 'iptables -S')];
  expect(await run(B, 'iptables-restore', '*filter\n-A none -j DROP\nCOMMIT')).toContain('line 2 failed');
  expect([await reach(A, B), await reach(C, B)]).toEqual(['ECONNREFUSED', B]);
  expect(await run(A, 'iptables-restore', saved)).toBe('');
  expect(await run(A, 'iptables -S')).toBe(listed);
});
