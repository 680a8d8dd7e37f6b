/** A learner's own units and components on a blank machine. */
// @covers src/cluster/units/persistent-ssh-sessions.ts
// @covers src/cluster/units/system-units.ts
// @covers src/tools/node-tools/systemctl
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { openTerminal, travelerAt, type Traveler } from '../../lab/snapshots/resumed.ts';
import { bootedCluster, hereDocument } from '../../student.ts';
import { step } from '../../step.ts';

let student: Traveler;
const run = (script: string): Promise<string> => student.out(`ssh box bash <<'SCRIPT'\n${script}\nSCRIPT`);
const write = (name: string, ...lines: string[]): Promise<string> =>
  run(hereDocument(`/etc/systemd/system/${name}.service`, ['[Install]', 'WantedBy=multi-user.target', '[Service]', ...lines].join('\n')));
const SLEEP = 'ExecStart=/bin/sleep 9999';

async function reboot(): Promise<void> {
  await run('sync');
  await student.settle(student.lab.machines.restart('box'));
  await student.simulation.run(5_000);
}

beforeAll(async () => {
  student = travelerAt(await bootedCluster('units', { controlPlanes: 0, workers: 0, hosts: ['box'] }));
});
afterEach(() => expect(student.errors.splice(0)).toEqual([]));

describe('a unit', () => {
  beforeAll(() => write('broken', 'Type=exec', 'ExecStart=/etc/passwd'));

  it('runs its commands in order, with its user, directory and environment', async () => {
    const steps = ['StartPost', 'Reload', 'Stop', 'StopPost'].map((step) => `Exec${step}=echo ${step}`);
    await write(
      'steps',
      'User=nobody',
      'WorkingDirectory=/etc',
      'Environment=A=1',
      'ExecStartPre=-false',
      'ExecStartPre=sh -c "id -u; pwd; echo $A"',
      SLEEP,
      ...steps,
    );
    expect(await run('for v in start reload stop; do systemctl $v steps; done; journalctl -u steps -t sh -t echo -o cat')).toBe(
      '65534\n/etc\n1\nStartPost\nReload\nStop\nStopPost\n',
    );
  });

  it.each([
    ['missing', ['ExecStart=/opt/none'], /^0\n[^]*status=203\/EXEC[^]*Unable to locate executable '\/opt\/none': No such/],
    ['mode', ['Type=exec', 'ExecStart=/etc/passwd'], /^Job for mode.service failed because the control[^]*Permission denied/],
    ['user', ['User=none', SLEEP], /status=217\/USER/],
    ['directory', ['WorkingDirectory=/none', SLEEP], /status=200\/CHDIR/],
    ['environment', ['EnvironmentFile=/none', SLEEP], /unavailable resources[^]*Failed to load environment files/],
    ['twice', [SLEEP, SLEEP], /has a bad unit file setting[^]*more than one ExecStart=/],
    ['silent', ['Type=notify', 'TimeoutStartSec=2', SLEEP], /a timeout was exceeded/],
    ['loop', ['Restart=always', 'ExecStart=false'], /Active: failed[^]*counter is at 5[^]*repeated too quickly/],
    ['needy', [SLEEP, '[Unit]', 'Requires=none.service'], /Unit none.service not found.\n5/],
    ['dependent', [SLEEP, '[Unit]', 'Requires=broken.service', 'After=broken.service'], /^A dependency job/],
    ['skipped', [SLEEP, '[Unit]', 'ConditionPathExists=!/etc'], /^0\n[^]*inactive[^]*ConditionPathExists=!\/etc was not met/],
  ])('explains why %s does not run', async (name, lines, expected) => {
    await write(name, ...lines);
    expect(await run(`systemctl start ${name}; echo $?; sleep 1; systemctl status ${name}`)).toMatch(expected);
  });

  it('restarts after RestartSec when it is killed, and the journal tells its processes apart', async () => {
    await write('killed', 'ExecStart=sh -c "echo hello >&2; sleep 9999"', 'Restart=always', 'RestartSec=1min 5s');
    const PID = 'systemctl show -P MainPID killed';
    const pids = await run(`systemctl start killed; sleep 1; ${PID}; systemctl kill -s KILL killed; sleep 64.9; ${PID}; sleep 0.2; ${PID}`);
    const [first, between, second] = pids.split('\n');
    expect(between).toBe('0');
    expect(second).not.toBe(first);
    expect((await run('systemctl stop killed; journalctl -u killed')).match(/(?<= box ).*/g)).toEqual([
      'systemd[1]: Started killed.service.',
      `sh[${first}]: hello`,
      'systemd[1]: killed.service: Main process exited, code=killed, status=9/KILL',
      "systemd[1]: killed.service: Failed with result 'signal'.",
      'systemd[1]: killed.service: Scheduled restart job, restart counter is at 1.',
      'systemd[1]: Started killed.service.',
      `sh[${second}]: hello`,
      'systemd[1]: Stopping killed.service...',
      'systemd[1]: killed.service: Deactivated successfully.',
      'systemd[1]: Stopped killed.service.',
    ]);
  });

  it('runs a oneshot command until it succeeds, and not again', async () => {
    await write('retried', 'Type=oneshot', 'Restart=on-failure', 'ExecStart=sh -c "echo >> /tmp/runs; test $(wc -l < /tmp/runs) -ge 3"');
    expect(await run('systemctl start --no-block retried; sleep 10; wc -l < /tmp/runs')).toBe('3\n');
  });

  it('prefers the file in /etc, and takes drop-ins from both places', async () => {
    await write('layers', 'Type=oneshot', 'ExecStart=echo mine $A $B', '[Unit]', 'Description=Mine');
    await run(`cd /lib/systemd/system; mkdir {.,/etc/systemd/system}/layers.service.d; echo B=two > /tmp/env
      printf '[Service]\\nExecStart=echo vendor' > layers.service
      printf '[Service]\\nEnvironment=A=one' > layers.service.d/a.conf
      printf '[Service]\\nEnvironmentFile=-/none\\nEnvironmentFile=-/tmp/env' > /etc/systemd/system/layers.service.d/b.conf`);
    expect(await run('systemctl start layers; systemctl status -o cat layers')).toMatch(
      /loaded \(\/etc\/systemd\/system\/layers.service[^]*a.conf[^]*b.conf[^]*\nmine one two\nFinished layers.service - Mine/,
    );
  });

  it.each([
    ['sudo -u nobody systemctl stop ssh', 'Failed to stop ssh.service: Access denied'],
    ['systemctl stop --job-mode=ignore-dependencies ssh', "systemctl: the lab doesn't support the job mode 'ignore-dependencies'"],
  ])('keeps running after %s', async (line, message) => {
    expect(await run(`${line}; sudo -u nobody systemctl is-active ssh`)).toBe(`${message}\nactive\n`);
  });

  it('forgets failures, and can be masked', async () => {
    expect(await run('systemctl start broken 2>/dev/null; systemctl is-system-running')).toBe('degraded\n');
    expect(await run('systemctl reset-failed; systemctl is-system-running')).toBe('running\n');
    expect(await run('for v in mask start unmask restart is-active; do systemctl $v systemd-hostnamed; done')).toMatch(
      /null.\n.*is masked.\nRemoved.*\nactive\n$/,
    );
  });

  it('waits for what it requires, across a snapshot and a reboot, and stops with it', async () => {
    await write('first', 'Type=oneshot', 'RemainAfterExit=yes', 'ExecStart=sleep 2', 'ExecStart=touch /run/first');
    await write('after', 'ExecStartPre=test -e /run/first', SLEEP, '[Unit]', 'Requires=first.service', 'After=first.service');
    await run('systemctl enable --now --no-block after');
    await student.resume();
    expect(await run('systemctl is-active after; sleep 3; systemctl is-active after')).toBe('inactive\nactive\n');
    await reboot();
    expect(
      await run('for v in restart stop; do systemctl is-active after; systemctl $v first; sleep 1; done; systemctl is-active after'),
    ).toBe('active\nactive\ninactive\n');
    await run('systemctl disable after');
  });

  it('isn’t loaded when the lab asks for its problems', async () => {
    await write('asked', SLEEP);
    await run('systemctl enable asked');
    expect(await student.settle(student.lab.machines.inspect('box', 'units'))).toContainEqual(
      expect.objectContaining({ is: 'not-started', unit: 'asked' }),
    );
    await write('asked', 'ExecStart=/bin/sleep 66');
    expect(await run('systemctl start asked; pgrep -a sleep; systemctl -q disable --now asked')).toMatch(/^\d+ sleep 66\n$/);
  });

  it('counts as a copy only with the same command and environment', async () => {
    await write('sleep', SLEEP);
    await write('twin', SLEEP);
    await write('variable', SLEEP, 'Environment=A=1');
    await write('file', SLEEP, 'EnvironmentFile=-/etc/default/file');
    await run('systemctl enable sleep twin variable file');
    const problems = (await student.settle(student.lab.machines.inspect('box', 'units'))) as { is: string; unit: string }[];
    await run('systemctl disable sleep twin variable file');
    const kinds = Object.fromEntries(problems.map(({ unit, is }) => [unit, is]));
    expect(kinds).toMatchObject({ twin: 'copied', variable: 'not-started', file: 'not-started' });
  });

  it('takes a drop-in only after daemon-reload', async () => {
    await write('edited', SLEEP);
    await run(
      'systemctl enable --now edited; mkdir /etc/systemd/system/edited.service.d; printf "[Service]\\nExecStart=\\nExecStart=sleep 77" > $_/a.conf',
    );
    expect(await run('systemctl restart edited; pgrep -a sleep')).toMatch(/changed on disk[^]*9999/);
    expect(await run('systemctl daemon-reload; systemctl restart edited; pgrep -a sleep; systemctl -q disable --now edited')).toMatch(
      /^\d+ sleep 77\n$/,
    );
  });

  it.each([
    ['control-group', 0],
    ['mixed', 0],
    ['process', 1],
  ])('with KillMode=%s leaves %i forked processes', async (mode, count) => {
    await write(mode, 'Type=forking', `KillMode=${mode}`, 'ExecStart=sh -c "sleep 500 & sleep 501 &"');
    await run(`systemctl start ${mode}`);
    await student.resume();
    expect(await run(`sleep 1; systemctl is-active ${mode}; systemctl stop ${mode}; pgrep -c sleep; systemctl kill ${mode}`)).toBe(
      `active\n${count}\n`,
    );
  });

  it('lets time pass while it restarts itself', async () => {
    await write('again', 'StartLimitInterval=0', 'ExecStart=systemctl restart again');
    expect(await run('systemctl start again; sleep 0.2; systemctl stop again; sleep 3; systemctl is-active again')).toBe('inactive\n');
  });

  it('stays under the limits for processes and output', async () => {
    // After a reboot, the journal has exactly one start of sshd.
    await reboot();
    await write(
      'many',
      'ExecStart=bash -c "for i in 1 2 3 4 5 6; do bash -c \'for j in $(seq 200); do sleep 500 & done; wait\' & done; sleep 500; wait"',
    );
    await write('loud', 'ExecStart=yes');
    const count = Number(await run('systemctl start many loud; sleep 3; pgrep -c sleep'));
    expect(count).toBeGreaterThan(500);
    expect(count).toBeLessThanOrEqual(1_024);
    expect(await run('systemctl stop many loud; pgrep -c sleep; journalctl -u loud | wc -l; journalctl -u ssh | grep -c Started')).toBe(
      '0\n500\n1\n',
    );
  });
});

describe('the system units', () => {
  it('keep a login while sshd restarts or reloads', async () => {
    for (const verb of ['restart', 'reload'])
      expect(await run(`systemctl ${verb} sshd; sleep 1; systemctl is-active ssh`)).toBe('active\n');
    expect(await run('pgrep -c sshd')).toBe('2\n');
  });

  it('have no start limit, and a login from before the restarts resumes', async () => {
    const terminal = await openTerminal(student);
    for (const line of ['ssh box', 'KEPT=yes', 'for i in $(seq 8); do systemctl restart ssh; done']) await terminal.type(line);
    await student.resume();
    await student.simulation.run(3_000);
    expect(await terminal.type('echo $KEPT $(hostname) $(systemctl is-active ssh)')).toContain('yes box active');
    await terminal.type('exit');
  });

  it('load modules and kernel parameters', async () => {
    await run('echo br_netfilter > /etc/modules-load.d/a.conf; echo vm.swappiness=7 > /etc/sysctl.d/a.conf');
    expect(await run('systemctl restart systemd-modules-load systemd-sysctl; lsmod | grep -c br_net; sysctl -n vm.swappiness')).toBe(
      '1\n7\n',
    );
  });
});

describe('a component', () => {
  const shown = async (): Promise<string> => {
    await student.simulation.run(3_000);
    const { components } = (await student.lab.machines.list()).find(({ name }) => name === 'box')!;
    return components.map(({ name, state }) => `${name} ${state}`).join();
  };
  const after = async (verb: 'kill' | 'stop' | 'start' | 'freeze' | 'thaw'): Promise<string> => {
    await student.settle(student.lab.machines[verb]('box', 'etcd'));
    return shown();
  };
  const LEADER = /^etcd \S*leader$/;
  const STORE = '/opt/store --data-dir /var/lib/store';

  it('is recognized and resumed, however it was started', async () => {
    await step('is reported under its own name, whatever its unit and its file are called', async () => {
      await run('apt-get update; apt-get install -y etcd-server; systemctl disable --now etcd; mv /usr/bin/etcd /opt/store');
      await write('store', 'Type=notify', `ExecStart=${STORE}`, 'Restart=on-failure', 'RestartSec=20');
      expect(await run('systemctl start store; etcdctl put a 1; journalctl -u store | grep -c "ready to serve"')).toBe('OK\n1\n');
      await run('/opt/store --data-dir /tmp/second');
      expect(await shown()).toMatch(LEADER);
      expect(await after('freeze')).toBe('etcd frozen');
      await student.resume();
      expect(await after('thaw')).toMatch(LEADER);
      expect(await after('kill')).toBe('etcd back-off');
      expect(await after('start')).toMatch(LEADER);
      expect(await run('systemctl is-active etcd')).toBe('inactive\n');
      expect(await after('stop')).toBe('etcd stopped');
    });

    await step('resumes after its login has ended', async () => {
      await run(`nohup ${STORE} > /tmp/log 2>&1 &\nsleep 2`);
      const before = await run('pgrep store');
      for (let round = 0; round < 2; round++) {
        await student.resume();
        expect(await shown()).toMatch(LEADER);
      }
      expect(await run('pgrep store; etcdctl get a')).toBe(`${before}a\n1\n`);
      expect(await after('stop')).toBe('etcd exited');
    });

    await step('resumes in a script that a unit runs', async () => {
      await write('wrapped', `ExecStart=sh -c "${STORE}; echo ended"`);
      await run('systemctl start wrapped; sleep 2');
      await student.resume();
      expect(await shown()).toMatch(LEADER);
      expect(await after('stop')).toBe('etcd exited');
      expect(await after('start')).toMatch(LEADER);
      expect(await run('systemctl is-active wrapped store; systemctl stop wrapped')).toBe('active\ninactive\n');
    });

    for (const first of ['scp box:/opt/store /tmp/store', 'ssh box'])
      await step(`stays in its job after ${first}`, async () => {
        await run('cp /opt/store /tmp/store');
        const terminal = await openTerminal(student);
        for (const line of [first, 'chmod +x /tmp/store', '/tmp/store 2> /tmp/log &', 'sleep 1', '']) await terminal.type(line);
        await student.resume();
        await student.simulation.run(3_000);
        expect(await terminal.type('jobs; etcdctl put b 2')).toMatch(/Running.*store[^]*OK/);
        await terminal.type('kill %1');
        expect(await terminal.type('pgrep -c store')).toMatch(/^0$/m);
        await terminal.type('exit');
      });
  });
});
