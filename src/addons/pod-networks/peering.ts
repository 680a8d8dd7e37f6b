/**
 * The TCP sessions over which Calico's and Weave Net's agents learn each other's ranges. Either of two nodes may open theirs. In the lab,
 * a session carries nothing and is closed at once, and its peer stays known until the node reboots.
 */
import { NetworkError, type Address } from '#host';
import { errorMessage } from '#stdlib';
import type { Component } from './component.ts';

const RETRY_MS = 5_000;

export interface PeeringSettings {
  /** The protocol's name in the log. */
  readonly name: string;
  readonly port: number;
}

/**
 * Accepts sessions, and returns a function that says whether an address has one. If it hasn't, the function tries to open one, and
 * `onChange` is called once there's a reason to ask again.
 */
export async function startPeering(
  { process, telemetry }: Component,
  { name, port }: PeeringSettings,
  onChange: () => void,
): Promise<(address: Address) => boolean> {
  const { network, clock, kernel } = process;
  // The routes outlast a restart of the agent, as with BGP's graceful restart.
  const peers = new Set([...network.addresses, ...kernel!.routes().map(({ via }) => via)]);
  const dialing = new Set<Address>();
  const loggedErrors = new Map<Address, string>();
  const establish = (address: Address): void => {
    if (peers.has(address)) return;
    peers.add(address);
    telemetry.log('info', `${name} session with ${address} established`);
    onChange();
  };
  const dial = async (address: Address): Promise<void> => {
    try {
      (await network.dial(address, port, { timeoutMs: RETRY_MS })).close();
      establish(address);
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      if (peers.has(address)) return;
      if (loggedErrors.get(address) !== error.message)
        telemetry.log('warning', `${name} session with ${address} not established: dial tcp ${address}:${port}: ${errorMessage(error)}`);
      loggedErrors.set(address, error.message);
      await clock.sleep(RETRY_MS);
      dialing.delete(address);
      onChange();
    }
  };
  await network.listen(port, {}, (connection) => {
    establish(connection.peer.address);
    connection.close();
  });
  return (address) => {
    if (peers.has(address)) return true;
    if (!dialing.has(address)) {
      dialing.add(address);
      void dial(address);
    }
    return false;
  };
}
