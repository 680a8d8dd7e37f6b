/** Programs whose code a machine loads when the first of them is started. */
import { lateProgram, type Program } from '#host';

const addonPrograms = () => import('./addon-programs.ts');
const patternPrograms = () => import('./pattern-programs.ts');
const tools = () => import('./tools.ts');

/** A program of an add-on. */
export const lateAddon = (name: keyof Awaited<ReturnType<typeof addonPrograms>>): Program => lateProgram(addonPrograms, (all) => all[name]);

/** A program of an add-on that needs regular expressions. */
export const latePatternAddon = (name: keyof Awaited<ReturnType<typeof patternPrograms>>): Program =>
  lateProgram(patternPrograms, (all) => all[name]);

/** A program made of an administrator's tools. */
export const lateTool = (pick: (all: Awaited<ReturnType<typeof tools>>) => Program): Program => lateProgram(tools, pick);
