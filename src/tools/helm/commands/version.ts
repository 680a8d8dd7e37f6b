/** `helm version` prints the version of Helm that the lab follows. */
import { defineFlag, type HelmCommand } from '../command.ts';
import { HELM_VERSION } from '../version.ts';

export const version: HelmCommand = {
  name: 'version',
  short: "print Helm's version",
  argCount: [0, 0],
  flags: [
    defineFlag('short', 'bool', 'print only the version number'),
    // Helm 2 also had a server, and old scripts still ask for the client's version.
    defineFlag('client', 'bool', "print the client's version", { short: 'c', hidden: true }),
  ],
  run({ flags, out }) {
    if (flags.on('short')) return out(`${HELM_VERSION.Version}+g${HELM_VERSION.GitCommit.slice(0, 7)}\n`);
    const fields = Object.entries(HELM_VERSION).map(([name, value]) => `${name}:"${value}"`);
    return out(`version.BuildInfo{${fields.join(', ')}}\n`);
  },
};
