import { beforeAll, describe, expect, it } from 'vitest';
import { curlWith, wgetWith } from '#shell';
import { apt } from '../../../../../../src/os/shell/programs/system/apt.ts';
import { createWorkbench, type Workbench } from '../../workbench.ts';

it.each([
  [
    'apt-get -qq update; apt-get -qqy install bc; apt-get -qqy install --only-upgrade jq; apt-get -qqy remove --no-remove bc; ls /usr/bin',
    'bc\n',
    0,
  ],
])('`%s` limits its changes', async (line, stdout, code) => {
  const bench = await createWorkbench();
  expect(await bench.alone(line)).toMatchObject({ stdout, code });
});

describe('apt-get in a container', () => {
  let bench: Workbench;

  beforeAll(async () => {
    const pages = (_process: unknown, url: URL): Promise<string> => Promise.resolve(`${url.pathname}${url.search}\n`);
    bench = await createWorkbench({ curl: curlWith(pages), wget: wgetWith(pages), 'apt-get': apt });
  });

  beforeAll(() => bench.alone('apt-get update; apt-get install -y jq'));

  it.each([
    ['apt-get -sy remove jq', 'Remv jq'],
    ['apt-get remove -y jq --dry-run', 'Remv jq'],
    ['apt-get remove -y jq -o APT::Get::Simulate=true', 'Remv jq'],
    ['apt-get remove -y jq --assume-no', 'Abort.'],
    ['apt-get remove -y jq --help', 'Usage:'],
    ['apt-get remove -yZ jq', "E: Command line option 'Z' [from -yZ] is not understood in combination with the other options."],
    ['apt-get install -sy nano', 'Inst nano'],
    ['apt-get install -dy nano', 'download only mode'],
  ])('%s changes nothing', async (line, text) => {
    expect((await bench.alone(`${line} 2>&1`)).stdout).toContain(text);
    expect(bench.machine.files.list('/usr/bin')).toEqual(['jq']);
  });
});
