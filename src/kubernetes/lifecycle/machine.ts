/**
 * The lifecycle of a lab machine, which is a host in its own worker. It handles power, boot, freezes, crashes and the watchdog's reports.
 */
import { assertEvent, setup } from 'xstate';

export interface BootRequest {
  /** This boot's number, which is higher than that of every earlier boot. It's used to reject anything left over from those boots. */
  readonly incarnation: number;
  /** The worker must not start before this resolves, because the incarnation has to be stored first. */
  readonly mayStart: Promise<unknown>;
}

export type MachineEvent =
  | { type: 'POWER_ON' | 'RESTART'; boot: BootRequest }
  | { type: 'POWER_OFF' | 'BOOTED' | 'FREEZE' | 'THAW' }
  | { type: 'BOOT_FAILED' | 'CRASHED'; detail: { reason: string } }
  // The watchdog sends these two, and may repeat them.
  | { type: 'UNRESPONSIVE' | 'RESPONSIVE' };

/** The effects that the lifecycle has on the machine's worker. */
export interface MachineEffects {
  /** Starts a worker. The outcome arrives as `BOOTED` or `BOOT_FAILED`, unless the worker is terminated first. */
  startWorker(boot: BootRequest): void;
  /** Terminates the worker, if there is one, and cancels its boot. Nothing is flushed. */
  terminateWorker(): void;
  setFrozen(isFrozen: boolean): void;
  /** Abandons the management calls that are still waiting for the worker's response. */
  abandonCalls(): void;
}

/** The transitions that end a worker, shared by every state that has one. */
const powered = {
  POWER_OFF: '#machine.off',
  CRASHED: '#machine.down',
  RESTART: { target: '#machine.booting', reenter: true, actions: 'terminateWorker' },
} as const;

/** The lab machine's state machine. In the states tagged `booted`, the worker has finished its boot and accepts management calls. */
export const machineMachine = setup({
  types: { events: {} as MachineEvent, context: {} as MachineEffects, input: {} as MachineEffects, tags: {} as 'booted' },
  actions: {
    startWorker: ({ context, event }) => {
      // Don't start a second worker when a stuck one responds again, because it continues the boot that it had begun.
      if (event.type === 'RESPONSIVE') return;
      assertEvent(event, ['POWER_ON', 'RESTART']);
      context.startWorker(event.boot);
    },
    terminateWorker: ({ context }) => context.terminateWorker(),
    freeze: ({ context }) => context.setFrozen(true),
    thaw: ({ context }) => context.setFrozen(false),
    abandonCalls: ({ context }) => context.abandonCalls(),
  },
}).createMachine({
  id: 'machine',
  context: ({ input }) => input,
  initial: 'off',
  states: {
    off: { entry: 'terminateWorker', on: { POWER_ON: 'booting' } },
    booting: { entry: 'startWorker', on: { BOOTED: 'running', BOOT_FAILED: 'down', UNRESPONSIVE: 'stuck.booting', ...powered } },
    running: { tags: 'booted', on: { FREEZE: { target: 'frozen', actions: 'freeze' }, UNRESPONSIVE: 'stuck.running', ...powered } },
    frozen: { tags: 'booted', on: { THAW: { target: 'running', actions: 'thaw' }, UNRESPONSIVE: 'stuck.frozen', ...powered } },
    // The child states record which state to return to once the worker responds again.
    stuck: {
      entry: 'abandonCalls',
      initial: 'running',
      states: {
        // The result of the boot can arrive before the watchdog notices that the worker responds again.
        booting: { on: { RESPONSIVE: '#machine.booting', BOOTED: 'running', BOOT_FAILED: '#machine.down' } },
        running: { tags: 'booted', on: { RESPONSIVE: '#machine.running' } },
        frozen: { tags: 'booted', on: { RESPONSIVE: '#machine.frozen' } },
      },
      on: powered,
    },
    down: { entry: 'terminateWorker', on: { POWER_ON: 'booting', POWER_OFF: 'off' } },
  },
});
