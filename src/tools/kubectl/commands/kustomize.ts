/** kubectl kustomize: prints what the kustomization of a directory makes. */
import { resolvePath } from '#shell';
import { writeYaml } from '#stdlib/yaml';
import { defineFlag } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { CommandError } from '../errors.ts';
import { loadKustomize } from '../lazy-parts.ts';

async function run({ session, args, flags }: Invocation): Promise<void> {
  if (args.length > 1) throw new CommandError('specify one path to kustomization.yaml');
  const { buildKustomization } = await loadKustomize(session.process);
  const text = (await buildKustomization(session.process, args[0] ?? '.')).map(writeYaml).join('---\n');
  const output = flags.text('output');
  if (output === '') return session.out(text);
  const { files, cwd } = session.process;
  const path = resolvePath(cwd, output);
  if (files.stat(path)?.kind === 'directory') throw new CommandError(`open ${output}: is a directory`);
  files.write(path, text);
}

const NO_CHARTS = { ineffective: 'its kustomize renders no Helm charts' };
const NO_PLUGINS = { ineffective: 'its kustomize runs no plugins or functions' };

/** kubectl kustomize */
export const kustomize: Command = {
  name: 'kustomize',
  short: 'Build a kustomization target from a directory or URL',
  long: "Build a set of KRM resources using a 'kustomization.yaml' file. The DIR argument must be a path to a directory containing 'kustomization.yaml', or a git repository URL with a path suffix specifying same with respect to the repository root. If DIR is omitted, '.' is assumed.",
  group: 'Advanced Commands',
  usage: 'DIR [flags] [options]',
  examples:
    '  # Build the current working directory\n  kubectl kustomize\n\n  # Build some shared configuration directory\n  kubectl kustomize /home/config/production',
  completes: 'files',
  flags: [
    defineFlag('enable-helm', 'bool', 'Enable use of the Helm chart inflator generator.', NO_CHARTS),
    defineFlag('helm-api-versions', 'array', 'The API versions that Helm charts see as available.', NO_CHARTS),
    defineFlag('helm-command', 'string', 'The Helm program to run.', { ...NO_CHARTS, initial: 'helm' }),
    defineFlag('helm-debug', 'bool', 'Print debug output from Helm.', NO_CHARTS),
    defineFlag('helm-kube-version', 'string', 'The Kubernetes version that Helm charts see.', NO_CHARTS),
    defineFlag('enable-alpha-plugins', 'bool', 'Enable kustomize plugins.', NO_PLUGINS),
    defineFlag('as-current-user', 'bool', 'Run functions in containers as the current user.', NO_PLUGINS),
    defineFlag('env', 'array', 'Environment variables for functions.', { ...NO_PLUGINS, short: 'e' }),
    defineFlag('mount', 'array', 'Storage to mount into the containers of functions.', NO_PLUGINS),
    defineFlag('network', 'bool', 'Give network access to functions that ask for it.', NO_PLUGINS),
    defineFlag('network-name', 'string', 'The Docker network that functions run in.', { ...NO_PLUGINS, initial: 'bridge' }),
    defineFlag('reorder', 'string', 'The order of the resources in the output.', {
      initial: 'legacy',
      hidden: true,
      deprecated: "use the new 'sortOptions' field in kustomization.yaml instead.",
      unsupported: 'only the kustomization decides the order',
    }),
    defineFlag('enable-managedby-label', 'bool', 'Add the label app.kubernetes.io/managed-by.', {
      hidden: true,
      deprecated:
        'The flag `enable-managedby-label` has been deprecated. Use the `managedByLabel` option in the `buildMetadata` field instead.',
      unsupported: 'its kustomize adds no build metadata',
    }),
    defineFlag(
      'load-restrictor',
      'string',
      "if set to 'LoadRestrictionsNone', local kustomizations may load files from outside their root. This does, however, break the relocatability of the kustomization.",
      {
        initial: 'LoadRestrictionsRootOnly',
        ineffective: 'files outside the root are never loaded',
      },
    ),
    defineFlag('output', 'string', 'If specified, write output to this path.', { short: 'o' }),
  ],
  run,
};
