/** `helm version` prints the version of Helm that the lab follows. */
import { BUILTINS, executeTemplate, parseTemplate, TemplateError } from '#stdlib/template';
import { defineFlag, HelmError, type HelmCommand } from '../command.ts';
import { HELM_VERSION } from '../version.ts';

function fillTemplate(source: string): string {
  try {
    return executeTemplate(parseTemplate('_', source, BUILTINS), HELM_VERSION, { functions: BUILTINS, missingKey: 'error' });
  } catch (error) {
    throw error instanceof TemplateError ? new HelmError(error.message) : error;
  }
}

export const version: HelmCommand = {
  name: 'version',
  short: "print Helm's version",
  argCount: [0, 0],
  flags: [
    defineFlag('short', 'bool', 'print only the version number'),
    defineFlag(
      'template',
      'string',
      'a Go template for the output, with .Version, .GitCommit, .GitTreeState, .GoVersion and .KubeClientVersion',
    ),
  ],
  run({ flags, out }) {
    if (flags.text('template')) return out(fillTemplate(flags.text('template')));
    if (flags.on('short')) return out(`${HELM_VERSION.Version}+g${HELM_VERSION.GitCommit.slice(0, 7)}\n`);
    const fields = Object.entries(HELM_VERSION).map(([name, value]) => `${name}:"${value}"`);
    return out(`version.BuildInfo{${fields.join(', ')}}\n`);
  },
};
