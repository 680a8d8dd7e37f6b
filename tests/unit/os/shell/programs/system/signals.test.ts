import { beforeAll, describe, expect, it } from 'vitest';
import { curlWith, wgetWith } from '#shell';
import { apt } from '../../../../../../src/os/shell/programs/system/apt.ts';
import { createWorkbench, type Workbench } from '../../workbench.ts';

let bench: Workbench;

beforeAll(async () => {
  const pages = (_process: unknown, url: URL): Promise<string> => Promise.resolve(`${url.pathname}${url.search}\n`);
  bench = await createWorkbench({ curl: curlWith(pages), wget: wgetWith(pages), 'apt-get': apt });
});

describe('programs that send signals', () => {
  it.each([
    ['pkill ""', 'the pattern may not be empty', 2],
    ['pkill -f "$UNSET"', 'the pattern may not be empty', 2],
    ['pkill --dry-run sleep', "unrecognized option '--dry-run'", 2],
    ['pkill sleep 1000', 'only one pattern can be provided', 2],
    ['pkill -BOGUS sleep', "invalid signal 'BOGUS'", 2],
    ['pkill -x slee', '', 2],
    ['pkill -u nobody sleep', '', 2],
    ['pkill -P 99999 sleep', '', 2],
    ['pkill -0 sleep', '', 2],
    ['pkill -n sleep', '', 1],
    ['kill $(pgrep -o sleep)', '', 1],
    ['pkill -9 -f "^sleep 1001"', '', 1],
    ['pkill sleep --signal KILL', '', 0],
    ['killall ""', ': no process found', 2],
    ['killall sleep --bogus', "unrecognized option '--bogus'", 2],
    ['killall -u nobody sleep', 'no process found', 2],
    ['echo y | killall -i sleep', '? (y/N)', 1],
    ['killall -s KILL sleep', '', 0],
    ['kill ""', "`': not a pid or valid job spec", 2],
    ['kill $! --bogus', '--bogus: arguments must be process or job IDs', 2],
    ['env kill $! ""', "failed to parse argument: ''", 2],
    ['env kill -0 $!', '', 2],
  ])('%s', async (line, error, survivors) => {
    const { stdout, stderr } = await bench.alone(
      `sleep 1000 & sleep 1001 & sleep 1; ${line}; sleep 1; pgrep -c sleep; killall -q -9 sleep`,
    );
    expect(stdout).toBe(`${survivors}\n`);
    if (error) expect(stderr).toContain(error);
    else expect(stderr).toBe('');
  });
});
