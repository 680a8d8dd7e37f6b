import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import { createGeneratorBench } from '../commands/generator-bench.ts';

let bench: Workbench;
beforeEach(async () => {
  ({ bench } = await createGeneratorBench());
});

describe('YAML', () => {
  it('breaks long plain and quoted lines at the first space beyond column 80, and leaves long words alone', async () => {
    const words = 'word '.repeat(30).trim();
    const { stdout } = await bench.run(
      `kubectl create cm long --dry-run=client -o yaml --from-literal=plain='${words}' --from-literal=single='${words}: x' --from-literal=long=${'x'.repeat(120)}`,
    );
    expect(stdout).toContain(`  long: ${'x'.repeat(120)}\n`);
    const half = 'word '.repeat(15).trim();
    expect(stdout).toContain(`  plain: ${half}\n    ${half}\n`);
    expect(stdout).toMatch(/ {2}single: '(word )+word\n {4}word/);
  });
});
