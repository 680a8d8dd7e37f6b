/** This module is a thin minikube. It maps the commands that courses type onto the lab's cluster. */
export { minikubeWith } from './minikube.ts';
