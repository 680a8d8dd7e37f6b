/** With a high `-v`, kube-proxy logs the endpoints of each Service port when they change. */
import type { ServiceRule, Telemetry } from '#host';

export const ENDPOINT_LOG_LEVEL = 3;

/** Returns a function to call with the rules of each sync, which logs the endpoints that have changed. */
export function endpointLog(telemetry: Telemetry): (rules: readonly ServiceRule[]) => void {
  let known = new Set<string>();
  return (rules) => {
    const lines = rules
      .filter(({ address, kind, backends }) => address !== 'node' && !kind && backends.length > 0)
      .map(({ comment, backends }) => {
        const endpoints = JSON.stringify(backends.map(({ address, port }) => `${address}:${port}`).sort());
        return `"Setting endpoints for service port name" portName="${comment}" endpoints=${endpoints}`;
      });
    for (const line of lines) if (!known.has(line)) telemetry.log('info', line);
    known = new Set(lines);
  };
}
