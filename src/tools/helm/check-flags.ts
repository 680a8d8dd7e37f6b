/** What Helm says about a command's flags before it runs the command. */
import type { Process } from '#host';
import { checkSupport, deprecationNotices } from '#kubectl';
import type { Flags } from '#stdlib';
import { HelmError, type FlagSpec } from './command.ts';
import { waitFlagNotice } from './release/modes.ts';

const EXCLUSIVE_PAIRS = [
  ['force', 'force-conflicts'],
  ['force-replace', 'force-conflicts'],
  ['validate', 'dry-run'],
];

/** Prints the notices for flags that are deprecated or have no effect. Throws for a flag that can't be used. */
export async function checkFlags({ stderr }: Process, flags: Flags, specs: readonly FlagSpec[]): Promise<void> {
  const inTypedOrder = flags.entries.flatMap(([name]) => specs.filter((spec) => spec.name === name));
  const notices = waitFlagNotice(flags) + deprecationNotices(flags, inTypedOrder);
  if (notices) await stderr.write(notices);
  const pair = EXCLUSIVE_PAIRS.find((names) => names.every((name) => flags.given(name)));
  if (pair)
    throw new HelmError(
      `if any flags in the group [${pair.join(' ')}] are set none of the others can be; [${pair.toSorted().join(' ')}] were all set`,
    );
  const warnings = checkSupport(flags, specs);
  if (warnings) await stderr.write(warnings);
}
