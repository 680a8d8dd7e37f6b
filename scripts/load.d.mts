export function bundleModule(path: string): Promise<string>;
export function loadModule(path: string): Promise<unknown>;
export function loadBridge(): Promise<import('../src/lab/bridge/server.ts').BridgeServer>;
