<!-- A thumbnail of the cluster map that highlights the components that a lesson is about. -->
<script lang="ts">
  import { kindOf, lookOf } from '../../../components/component-kinds.ts';

  /** The boxes in one column, which has a worker node and a control plane node, as [components, x, y, width]. */
  const PARTS = [
    [['containerd', 'coredns'], 3, 3, 5],
    [['containerd', 'metrics-server'], 10, 3, 5],
    [['kubelet'], 3, 9, 6.5],
    [['containerd'], 11.25, 9, 6.5],
    [['kube-proxy'], 19.5, 9, 6.5],
    [['kube-apiserver'], 3, 32, 23],
    [['kube-scheduler'], 3, 38, 10.5],
    [['kube-controller-manager', 'cloud-controller-manager'], 15.5, 38, 10.5],
    [['etcd'], 3, 44, 23],
  ] as const;

  const { about }: { about: readonly string[] } = $props();
  /** Returns the hue of a box if the lesson is about one of its components. Add-ons are pods. */
  function hueOf(names: readonly string[]): string | undefined {
    const name = names.find((each) => about.includes(each));
    return name && lookOf(kindOf(name) ?? 'pod').hue;
  }
</script>

<svg width="93" height="52" viewBox="-0.5 -0.5 93 52" aria-hidden="true">
  <rect style:--hue={hueOf(['workstation'])} y="20" width="14" height="5" rx="1.5" />
  <rect style:--hue={hueOf(['load-balancer', 'haproxy', 'keepalived'])} x="34" y="20" width="23" height="5" rx="2.5" />
  {#each [0, 31, 62] as left (left)}
    <rect x={left} y="29" width="29" height="22" rx="3" />
    <rect x={left} width="29" height="16" rx="3" />
    {#each PARTS as [names, x, y, width], at (at)}
      <rect style:--hue={hueOf(names)} x={left + x} {y} {width} height="4" rx="1.5" />
    {/each}
  {/each}
</svg>

<style>
  svg {
    margin-bottom: var(--s0h);
    stroke-width: 0.7;
  }
  rect {
    fill: var(--hue, var(--panel));
    stroke: var(--hue, var(--line-control));
  }
</style>
