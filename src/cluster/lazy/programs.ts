/** Wrappers for programs whose code a machine loads only when it first starts one of them. */
import { lazyProgram, type Program } from '#host';

const addonPrograms = () => import('./addon-programs.ts');
const patternPrograms = () => import('./pattern-programs.ts');
const gatewayPrograms = () => import('./gateway-programs.ts');
const tools = () => import('./tools.ts');
const loadBalancing = () => import('./load-balancing.ts');

export const lazyAddon = (name: keyof Awaited<ReturnType<typeof addonPrograms>>): Program => lazyProgram(addonPrograms, (all) => all[name]);

/** A program of an add-on that needs regular expressions. */
export const lazyPatternAddon = (name: keyof Awaited<ReturnType<typeof patternPrograms>>): Program =>
  lazyProgram(patternPrograms, (all) => all[name]);

export const lazyGatewayController = (): Program => lazyProgram(gatewayPrograms, (all) => all.gatewayController);

/** Picks a program from the lazily loaded administration tools. */
export const lazyTool = (pick: (all: Awaited<ReturnType<typeof tools>>) => Program): Program => lazyProgram(tools, pick);

/** Picks a program from the lazily loaded HAProxy, keepalived and kube-vip. */
export const lazyBalancer = (pick: (all: Awaited<ReturnType<typeof loadBalancing>>) => Program): Program =>
  lazyProgram(loadBalancing, pick);
