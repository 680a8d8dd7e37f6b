/** Polls the nodes' kernels once a second for whether each of a Service's pods would accept a connection. */
import { untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { decisions } from '#lab';
import { ignoreFailure } from '#stdlib';
import type { LabView } from '../../../../state/lab/lab-view.svelte.ts';
import type { ServicePaths } from './service-paths.ts';

/** Returns the states by `address:port`. Polling stops when the calling component is destroyed. */
export function followPorts(view: LabView, found: () => ServicePaths): ReadonlyMap<string, decisions.PortState | undefined> {
  const states = new SvelteMap<string, decisions.PortState | undefined>();

  async function ask(
    node: string,
    { paths, rule: { protocol } = { protocol: 'TCP' } }: { paths: ServicePaths['paths']; rule?: { protocol: string } | undefined },
  ): Promise<void> {
    const ports = paths.flatMap(({ address, rule, pod }) =>
      rule && pod?.spec.nodeName === node ? { address, port: rule.port, protocol } : [],
    );
    if (ports.length === 0) return;
    const answers = await ignoreFailure(
      view.lab?.machines.inspect(node, 'kernel', ports),
      "a node that is down says nothing about its pods' ports",
    );
    for (const [at, { address, port }] of ports.entries()) {
      const [key, state] = [`${address}:${port}`, (answers as decisions.PortState[] | undefined)?.[at]];
      if (JSON.stringify(state) !== JSON.stringify(states.get(key))) states.set(key, state);
    }
  }

  $effect(() => {
    void [view.nowMs, found().rule];
    untrack(() => view.machines.forEach(({ name }) => void ask(name, found())));
  });
  return states;
}
