/** The control plane's components load these lists when they print their help. */
export { apiServerFlags } from '#apiserver';
export { controllerManagerFlags } from '#controllers';
export { schedulerFlags } from '#scheduler';
