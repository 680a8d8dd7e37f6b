/** Every builtin of the shell, by name. */
import type { Builtin } from '../running-shell.ts';
import { completionBuiltins } from './completion.ts';
import { controlBuiltins } from './control.ts';
import { declarationBuiltins } from './declare.ts';
import { directoryBuiltins } from './directories.ts';
import { jobBuiltins } from './jobs.ts';
import { nameBuiltins } from './names.ts';
import { outputBuiltins } from './output.ts';
import { settingBuiltins } from './settings.ts';
import { variableBuiltins } from './variables.ts';

/** Name → builtin. */
export const allBuiltins = (): ReadonlyMap<string, Builtin> =>
  new Map(
    [
      ...controlBuiltins,
      ...nameBuiltins,
      ...declarationBuiltins,
      ...directoryBuiltins,
      ...settingBuiltins,
      ...variableBuiltins,
      ...outputBuiltins,
      ...jobBuiltins,
      ...completionBuiltins,
    ].map((builtin) => [builtin.name, builtin]),
  );
