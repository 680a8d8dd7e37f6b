/** gzip files against zlib, and the programs that make and read them; pipelines whose reader has gone. */
// @covers src/os/shell/programs/files/compression.ts
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { gunzip, gzip } from '../../../../src/os/shell/gzip.ts';
import { createWorkbench } from './workbench.ts';

describe('gzip files', () => {
  it.each(['', 'hello', 'abc'.repeat(50_000), Array.from({ length: 9_000 }, (_, at) => String(Math.sin(at))).join(' ')])(
    'are read and written as zlib does (%#)',
    (text) => {
      const bytes = new TextEncoder().encode(text);
      expect(new TextDecoder().decode(gunzip(new Uint8Array(gzipSync(bytes)))) === text).toBe(true);
      expect(gunzipSync(gzip(bytes)).toString() === text).toBe(true);
    },
  );

  const text = (bytes: Uint8Array) => new TextDecoder().decode(bytes);
  const numbers = Buffer.from(Array.from({ length: 20_000 }, (_, at) => at).join('\n'));

  it('are read as version 0.1.0 wrote them, without compression', () => {
    const stored = Buffer.from('H4sIAAAAAAAAAwEbAOT/cGFja2VkIHdpdGhvdXQgY29tcHJlc3Npb24Kip3D0xsAAAA=', 'base64');
    expect(text(gunzip(stored))).toBe('packed without compression\n');
    expect(gunzip(Buffer.from('H4sIAAAAAAAAAwEAAP//AAAAAAAAAAA=', 'base64'))).toHaveLength(0);
    expect(numbers.equals(gunzip(gzipSync(numbers, { level: 0 })))).toBe(true);
  });

  it('may have several members and padding', () => {
    expect(text(gunzip(Buffer.concat([gzipSync('one '), gzipSync('two')])))).toBe('one two');
    for (const padding of [1, 3, 4, 512, 10_000]) expect(text(gunzip(Buffer.concat([gzipSync('one'), Buffer.alloc(padding)])))).toBe('one');
  });

  it('are refused when they are cut off or damaged', () => {
    const whole = gzipSync(numbers);
    for (const length of [2, 5, 10, 11, 100, 4_096, 5_000, whole.length - 9])
      expect(() => gunzip(whole.subarray(0, length)), `${length} bytes`).toThrow('unexpected end of file');
    expect(() => gunzip(whole.with(10, 0xff))).toThrow('invalid compressed data--format violated');
    expect(() => gunzip(whole.with(2, 7))).toThrow('invalid compressed data--format violated');
  });

  it('are smaller than their content, and depend on the level', async () => {
    const bench = await createWorkbench();
    const { stdout } = await bench.alone(
      "seq 3000 | sed 's/.*/pod-& is Running on worker-&/' > f; wc -c < f; gzip -1 < f | wc -c; gzip -9 < f | wc -c",
    );
    const [plain, fast, best] = stdout.split('\n').map(Number);
    expect(fast).toBeLessThan(plain! / 3);
    expect(best).toBeLessThan(plain! / 3);
    expect(best).not.toBe(fast);
  });

  it('make tar fail as GNU tar does when they are damaged', async () => {
    const bench = await createWorkbench();
    expect(await bench.alone('echo hi > a.tgz; tar xzf a.tgz')).toEqual({
      stdout: '',
      stderr: '\ngzip: stdin: not in gzip format\ntar: Child returned status 1\ntar: Error is not recoverable: exiting now\n',
      code: 2,
    });
  });

  it('are made by gzip and tar, and refused where they are none', async () => {
    const bench = await createWorkbench();
    const line =
      'mkdir d; echo one > d/f; tar czf d.tgz d; rm -r d; tar xf d.tgz; cat d/f; gzip d/f; ls d; zcat d/f.gz; gunzip d/f.gz; ls d; echo x | gunzip';
    expect(await bench.alone(line)).toEqual({
      stdout: 'one\nf.gz\none\nf\n',
      stderr: 'gunzip: stdin: not in gzip format\n',
      code: 1,
    });
  });
});

describe('a pipeline whose reader has gone', () => {
  it('ends the loop that writes to it', async () => {
    const bench = await createWorkbench();
    expect(await bench.alone('while true; do echo ok; done | head -2; echo ${PIPESTATUS[0]}')).toEqual({
      stdout: 'ok\nok\n141\n',
      stderr: '',
      code: 0,
    });
  });
});
