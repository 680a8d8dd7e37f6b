/** `helm uninstall` deletes releases. */
import { defineFlag, HelmError, type HelmCommand, type Invocation } from '../command.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { waitFlag } from '../release/modes.ts';
import { applyOptions, DESCRIPTION_FLAG, NO_HOOKS_FLAG, TIMEOUT_FLAG } from '../release/options.ts';
import { namedRevision, readHistory } from '../release/storage.ts';
import { uninstallRelease } from '../release/uninstall.ts';

const PROPAGATION_POLICIES = ['Background', 'Foreground', 'Orphan'];

async function run(invocation: Invocation): Promise<void> {
  const { session, flags, args } = invocation;
  const cascade = flags.text('cascade');
  const propagationPolicy = PROPAGATION_POLICIES.find((policy) => policy.toLowerCase() === cascade);
  if (!propagationPolicy) throw new HelmError(`invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`);
  const options = {
    ...applyOptions(invocation),
    propagationPolicy,
    keepsHistory: flags.on('keep-history'),
    ignoresMissing: flags.on('ignore-not-found'),
    description: flags.text('description'),
  };
  for (const name of args) {
    await checkReachable(session);
    if (flags.on('dry-run')) {
      if (!options.ignoresMissing || (await readHistory(session, name)).length > 0) await namedRevision(invocation, 'releaseContent', name);
    } else {
      const kept = (await uninstallRelease(session, name, options)).map(({ object }) => `[${object.kind}] ${object.metadata.name}\n`);
      if (kept.length > 0) await invocation.out(`These resources were kept due to the resource policy:\n${kept.join('')}\n`);
    }
    await invocation.out(`release "${name}" uninstalled\n`);
  }
}

export const uninstall: HelmCommand = {
  name: 'uninstall',
  aliases: ['del', 'delete', 'un'],
  short: 'uninstall a release',
  long: `Deletes the objects and the history of a release. It leaves hooks, the
definitions from crds/, and objects annotated with helm.sh/resource-policy: keep.`,
  usage: 'RELEASE_NAME [...]',
  argCount: [1, Infinity],
  completes: ['releases'],
  flags: [
    DESCRIPTION_FLAG,
    NO_HOOKS_FLAG,
    TIMEOUT_FLAG,
    defineFlag('cascade', 'string', 'how to delete dependents such as pods: background, foreground or orphan', { initial: 'background' }),
    defineFlag('dry-run', 'bool', 'only check that the release exists'),
    defineFlag('ignore-not-found', 'bool', "succeed if the release doesn't exist"),
    defineFlag('keep-history', 'bool', 'keep the revisions, so that you can roll back to one'),
    waitFlag('the objects are gone'),
  ],
  run,
};
