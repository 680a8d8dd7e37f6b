/** Lazy code: the flag lists that the control plane's components load when they print their help. */
export { apiServerFlags } from '#apiserver';
export { controllerManagerFlags } from '#controllers';
export { schedulerFlags } from '#scheduler';
