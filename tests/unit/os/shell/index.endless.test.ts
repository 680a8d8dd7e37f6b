/** Commands without end: lab time passes while they run, others get their turn, and a signal ends them. */
import { describe, expect, it } from 'vitest';
import { createWorkbench } from './workbench.ts';

describe('what never ends', () => {
  it.each([
    'while true; do :; done',
    'until false; do x=$((x+1)); done',
    'while true; do for i in 1 2; do ls > /dev/null; done; done',
    'yes > /dev/null',
    'yes | cat > /dev/null',
    'cat /dev/zero > /dev/null',
    'head -n 1 /dev/zero > /dev/null',
    'tail -f /dev/null',
    'touch f; tail -f f',
    'tail -F later',
    'seq 1 inf > /dev/null',
    "awk 'BEGIN {while (1);}'",
    "awk 'BEGIN {while (1) x = x + 1}'",
    "echo | sed ':a;ba'",
    'dd if=/dev/zero of=/dev/null',
    'grep -c x < /dev/urandom',
    'while true; do ls > /dev/null; done',
  ])('%s is ended by timeout', async (line) => {
    const bench = await createWorkbench();
    // tail checks its file once a second. The others compute all the time.
    const seconds = line.includes('tail') ? 2 : 0.5;
    const { stdout } = await bench.alone(`timeout ${seconds} bash -c '${line.replaceAll("'", "'\\''")}'; echo $?`);
    expect(stdout).toMatch(/124\n$/);
  });

  it.each([
    ['yes | head -n 1', 'y\n'],
    ['head -c 200000 /dev/zero | wc -c', '200000\n'],
    ['cat /dev/zero | head -c 3 | od -An -tx1', ' 00 00 00\n'],
    ['seq 1 inf | sed 3q', '1\n2\n3\n'],
  ])('%s ends with its reader', async (line, stdout) => {
    const bench = await createWorkbench();
    expect(await bench.alone(line)).toEqual({ stdout, stderr: '', code: 0 });
  });

  it.each([
    ['sort /dev/zero', 'sort: memory exhausted\n'],
    ['grep x /dev/zero', 'grep: memory exhausted\n'],
  ])('%s needs more than there is', async (line, stderr) => {
    const bench = await createWorkbench();
    expect(await bench.alone(line)).toEqual({ stdout: '', stderr, code: 2 });
  });

  it('does not slow down a loop through a list', async () => {
    const bench = await createWorkbench();
    expect((await bench.alone("timeout 0.2 bash -c 'for i in $(seq 1500); do ls; done'")).code).toBe(0);
  });

  it.each(['sed s/1/2/', "sed -e s/1/2/ -e s/3/4/ -e '/x/d'", 'grep . | cut -c1-3 | tr 1 2', "awk '{ n[$1]++; print $1 }'", 'jq .'])(
    'passes 50,000 lines through %s within a lab second',
    async (filter) => {
      const bench = await createWorkbench();
      const { stdout } = await bench.alone(`timeout 1 bash -c 'seq 50000 | ${filter.replaceAll("'", "'\\''")} | wc -l'`);
      expect(stdout).toBe('50000\n');
    },
  );

  it('ends a filter of jq that finds no result', async () => {
    const bench = await createWorkbench();
    expect((await bench.alone("jq -n '[range(infinite)]'")).stderr).toContain('steps without a result');
  });

  it('refuses a fork bomb what it has no room for', async () => {
    const bench = await createWorkbench();
    const { stderr } = await bench.alone('b() { b | b & }; b; wait');
    expect(stderr).toContain('Resource temporarily unavailable');
  });
});
