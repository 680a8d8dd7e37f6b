/** The option --color of grep, diff and ls. */
import type { GivenOptions, Tool } from './applet.ts';
import { readKeyword } from './options.ts';

/**
 * Whether to color the output. `bare` is what `--color` means without a value. In BusyBox, only ls has colors. Throws MisuseError.
 */
export function wantsColors({ name, stdout, isBusybox }: Tool, options: GivenOptions, bare = 'auto'): boolean {
  if (!options.has('color') || (isBusybox && name !== 'ls')) return false;
  const keywords = {
    always: 'always',
    yes: 'always',
    force: 'always',
    never: 'never',
    no: 'never',
    none: 'never',
    auto: 'auto',
    tty: 'auto',
    'if-tty': 'auto',
  };
  const when = readKeyword('--color', options.value('color') || bare, keywords);
  return when === 'always' || (when === 'auto' && Boolean(stdout.terminal));
}
