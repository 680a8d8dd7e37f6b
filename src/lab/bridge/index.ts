/** This module is the page's side of the bridge to real clients. Scripts import the Node side from `server.ts` and `vite-plugin.ts`. */
export { attachBridge } from './page.ts';
export { argumentsFor, callLab, labMethods, methodNamed, type Method } from './lab-calls.ts';
