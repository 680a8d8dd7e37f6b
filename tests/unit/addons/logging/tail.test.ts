import { describe, expect, it } from 'vitest';
import { Archive } from '../../../../src/addons/logging/archive.ts';
import { LINKS, Tail } from '../../../../src/addons/logging/tail.ts';
import { createFileTree } from '../../../../src/os/host/storage/file-tree.ts';

const DIRECTORY = '/var/log/pods/default_web_1/app';
const LOG = `${DIRECTORY}/0.log`;
const LINK = `${LINKS}/web_default_app-abc.log`;

function node() {
  const files = createFileTree({ nowMs: () => 0 });
  for (const path of [DIRECTORY, LINKS]) files.makeDirectory(path, { recursive: true });
  files.write(LOG, '');
  files.symlink(LOG, LINK);
  const losses: string[] = [];
  const tail = new Tail(files, 'n', 70, { onChange: () => undefined, onLoss: (text) => void losses.push(text) });
  tail.start({});
  const archive = new Archive(files, '/data', 4_096, 0);
  const write = (...texts: string[]): void => files.append(LOG, texts.map((text) => `2026-01-01T00:00:00Z stdout F ${text}\n`).join(''));
  const ship = (isAcknowledged = true): string => {
    const batch = tail.batch();
    archive.add({ node: 'n', chunks: batch.chunks, gaps: [] });
    if (isAcknowledged) batch.commit();
    return archive.lines.map(({ text }) => text).join('');
  };
  const rotate = (text: string): void => {
    files.rename(LOG, `${LOG}.1`);
    write(text);
  };
  write('a');
  ship();
  return { files, tail, archive, losses, write, ship, rotate };
}

describe('shipping', () => {
  it('sends only what is new, and stores once what is sent twice', () => {
    const { tail, write, ship } = node();
    expect(tail.batch().chunks).toEqual([]);
    write('b');
    ship(false);
    write('c');
    expect(ship()).toBe('abc');
  });

  it('reads a rotated file to its end, and says when it was too late for that', () => {
    const { write, ship, rotate, losses } = node();
    write('b');
    rotate('c');
    ship();
    expect([ship(), losses]).toEqual(['abc', []]);
    rotate('d');
    rotate('e');
    ship();
    expect([ship(), losses]).toEqual(['abcde', [expect.stringContaining('rotated away')]]);
  });

  it('keeps the last lines of a removed log that fit, and counts the others', () => {
    const { files, tail, write, ship, losses } = node();
    write(...'bcdef');
    for (const path of [DIRECTORY, LINK]) files.remove(path, { recursive: true });
    ship(false);
    expect([ship(), losses, tail.positions]).toEqual(['aef', ['the buffer was full: 3 lines of default/web (app) are lost'], {}]);
  });

  it('drops the oldest lines of a full store, on its disk too', () => {
    const { files, archive, write, ship } = node();
    for (let count = 1; count < 100; count++) {
      write(String(count));
      ship();
    }
    expect(archive.bytes).toBeLessThanOrEqual(4_096);
    expect(archive.lines[0]!.text).toBe(String(archive.history.dropped));
    expect(new Archive(files, '/data', 1e6, 1).lines).toEqual(archive.lines);
  });
});
