/** The page's side of the bridge, which connects real clients such as kubectl to the lab. Scripts import the Node side from `server.ts`. */
export { attachBridge } from './page.ts';
export { argumentsFor, callLab, labMethods, methodNamed, type Method } from './lab-calls.ts';
