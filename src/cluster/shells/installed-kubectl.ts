/** Makes Tab completion and the `k` alias use the version of the machine's installed kubectl. */
import type { Program } from '#host';
import { installedVersion, withVersion } from '#node-tools';

export const asInstalledKubectl =
  (program: Program): Program =>
  (process) =>
    withVersion(installedVersion(process.files, 'kubectl'), program)(process);
