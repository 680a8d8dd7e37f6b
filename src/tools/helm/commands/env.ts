/** `helm env` prints the settings that Helm takes from its environment. */
import type { HelmCommand } from '../command.ts';

export const env: HelmCommand = {
  name: 'env',
  short: "print Helm's environment variables",
  usage: '[NAME]',
  argCount: [0, 1],
  run(invocation) {
    const { settings, namespace, flags, args } = invocation;
    const kubeconfig = flags.given('kubeconfig') ? { KUBECONFIG: flags.text('kubeconfig') } : {};
    const variables = new Map(Object.entries({ ...settings, HELM_NAMESPACE: namespace, ...kubeconfig }));
    if (args[0] !== undefined) return invocation.out(`${variables.get(args[0]) ?? ''}\n`);
    return invocation.out([...variables].map(([name, value]) => `${name}="${value}"\n`).join(''));
  },
};
