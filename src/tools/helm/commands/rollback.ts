/** `helm rollback` returns a release to an earlier revision. */
import { quoteGo } from '#stdlib';
import { HelmError, type HelmCommand } from '../command.ts';
import { checkDryRun, dryRunFlag, dryRunMode } from '../release/modes.ts';
import { APPLY_FLAGS, applyOptions, REVISE_FLAGS } from '../release/options.ts';
import { findRollbackTarget, rollBack } from '../release/rollback.ts';

export const rollback: HelmCommand = {
  name: 'rollback',
  short: 'deploy an earlier revision of a release again',
  long: `Deploys an earlier revision again, as a new revision. Without a number, or
with 0, it uses the revision before the latest. 'helm history' lists the numbers.`,
  usage: '<RELEASE> [REVISION]',
  argCount: [1, 2],
  completes: ['releases', 'none'],
  flags: [...APPLY_FLAGS, ...REVISE_FLAGS, dryRunFlag('with client or server, only check that the revision exists')],
  async run(invocation) {
    const { session } = invocation;
    const [name = '', revision = '0'] = invocation.args;
    if (!/^[+-]?\d+$/.test(revision))
      throw new HelmError(`could not convert revision to a number: strconv.Atoi: parsing ${quoteGo(revision)}: invalid syntax`);
    await checkDryRun(invocation);
    if (dryRunMode(invocation) !== 'none') await findRollbackTarget(session, name, Number(revision));
    else await rollBack(session, name, Number(revision), applyOptions(invocation));
    await invocation.out('Rollback was a success! Happy Helming!\n');
  },
};
