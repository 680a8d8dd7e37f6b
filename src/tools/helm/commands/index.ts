/** The registry of Helm's commands. */
import type { HelmCommand } from '../command.ts';
import { ADD_LAB_REPOSITORY } from '../repo/lab-repository.ts';
import { completion } from './completion.ts';
import { create } from './create.ts';
import { dependency } from './dependency.ts';
import { env } from './env.ts';
import { get } from './get.ts';
import { history } from './history.ts';
import { install } from './install.ts';
import { lint } from './lint.ts';
import { list } from './list.ts';
import { packageCommand } from './package.ts';
import { pull } from './pull.ts';
import { repo } from './repo.ts';
import { rollback } from './rollback.ts';
import { search } from './search.ts';
import { show } from './show.ts';
import { status } from './status.ts';
import { template } from './template.ts';
import { test } from './test.ts';
import { unavailableCommands } from './unavailable.ts';
import { uninstall } from './uninstall.ts';
import { upgrade } from './upgrade.ts';
import { version } from './version.ts';

const commands: readonly HelmCommand[] = [
  // Charts
  create,
  lint,
  template,
  show,
  dependency,
  packageCommand,
  // Releases
  install,
  upgrade,
  rollback,
  uninstall,
  list,
  status,
  history,
  get,
  test,
  // Repositories
  repo,
  search,
  pull,
  // Helm itself
  env,
  version,
  completion,
  ...unavailableCommands,
];

/** `helm` itself, as the group of all commands. */
export const rootCommand: HelmCommand = {
  name: 'helm',
  short: 'Helm is the package manager for Kubernetes.',
  long: `Helm is the package manager for Kubernetes. A chart is a package of manifest
templates, and a release is a chart that has been installed under a name.

To install a chart from the lab's repository:

  ${ADD_LAB_REPOSITORY}
  helm search repo lab
  helm install web lab/hello

To start your own chart, run "helm create NAME". If the lab can't download a chart,
upload it: use the Files view, or drop it on the page.`,
  commands,
};
