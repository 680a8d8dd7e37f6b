/** Lazy code: the control plane's programs. A machine that didn't start as a control plane node loads them on first use. */
export { kubeApiserver } from '#apiserver';
export { kubeControllerManager } from '#controllers';
