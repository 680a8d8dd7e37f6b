/** ss, netstat and lsof on a node. */
import { expect, it } from 'vitest';
import { rootShell } from '../../../../cluster/shells/root-shell-bench.ts';

it('names the process that listens on a port', async () => {
  const site = await rootShell();
  site.machine.spawn(
    async ({ network, clock }) => {
      await network.listen(10_259, { address: '127.0.0.1' }, () => undefined);
      await clock.sleep(60_000);
      return 0;
    },
    { name: 'kube-scheduler' },
  );
  expect(await site.run('sleep 1; ss -tlnp | grep 10259')).toMatch(
    /^LISTEN 0 +4096 +127\.0\.0\.1:10259 .*users:\(\("kube-scheduler",pid=\d+/,
  );
  expect(await site.run('netstat -nplt | grep scheduler')).toMatch(/127\.0\.0\.1:10259 .* LISTEN +\d+\/kube-scheduler\n$/);
  expect(await site.run('lsof -i :10259')).toMatch(/^COMMAND .*\nkube-sche .*TCP 127\.0\.0\.1:10259 \(LISTEN\)\n$/);
});
