/** Drives a machine of a real cluster through every state of its lifecycle, and shows that the cluster follows the definition. */
// @covers src/lab/machines/machines-api.ts
import { createSimulation } from '#host/simulated';
import { createLab, memoryStore, type Lab } from '#lab';
import { labFetch } from '#lab/fetch';
import { labFile } from '#lab/file';
import { machineMachine } from '#lifecycle';
import { beforeAll, expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { simulatedDataCentre } from '../../../../src/lab/simulated/data-centre.ts';
import { removeTransition } from './mutate.ts';
import { definedStates, SeenStates } from './states.ts';

const NAME = 'worker-1';
const START_MS = Date.UTC(2026, 0, 5, 9);
const simulation = createSimulation({ seed: 'machine lifecycle', turn: (callback) => void setImmediate(callback), startWallMs: START_MS });
const settle = <T>(promise: Promise<T>): Promise<T> => simulation.settle(promise, 120_000, 'the lab');
let lab: Lab;
// Simulated machines have no threads that could crash or hang, so the test sends the browser's reports itself.
let reportDeath: (name: string, reason: string) => void;
let reportSilence: (name: string, isSilent: boolean) => void;

beforeAll(async () => {
  lab = await createLab({
    spec: { kubernetesVersion: CURRENT },
    dataCentre: {
      ...simulatedDataCentre(simulation),
      onDied: (listener) => void (reportDeath = listener),
      onSilence: (listener) => void (reportSilence = listener),
    },
    store: memoryStore(),
    cluster: 'lifecycle',
    version: 'test',
    storage: 'memory',
    realWallMs: () => START_MS,
    fetchThrough: labFetch,
    file: labFile,
  });
  await settle(lab.ready);
  return () => lab.close();
});

test('a machine goes through every state, and lists only its own lifecycle while it cannot answer', async () => {
  const seen = new SeenStates('machine');
  const expectState = async (state: string, { isAlone = true } = {}): Promise<void> => {
    const before = lab.time.now;
    const lifecycles = await lab.machines.lifecycles('control-plane');
    expect(lifecycles[0]).toMatchObject({ kind: 'machine', name: 'control-plane', state });
    expect([lifecycles.length === 1, lab.time.now]).toEqual([isAlone, before]);
    seen.add(lifecycles);
  };
  const expectStuckAndBack = async (state: string): Promise<void> => {
    await expectState(state, { isAlone: false });
    reportSilence('control-plane', true);
    await expectState(`stuck.${state}`);
    reportSilence('control-plane', false);
    await expectState(state, { isAlone: false });
  };
  await expectStuckAndBack('running');
  await lab.machines.freeze('control-plane');
  expect(simulation.machine('control-plane')?.isFrozen).toBe(true);
  await expectStuckAndBack('frozen');
  reportDeath('control-plane', 'out of memory');
  await expectState('down');
  expect(simulation.machine('control-plane')).toBeUndefined();
  const [own] = await lab.machines.lifecycles('control-plane');
  expect(own?.transitions.at(-1)).toMatchObject({ from: 'frozen', to: 'down', event: 'CRASHED', detail: { reason: 'out of memory' } });
  await lab.machines.powerOff('control-plane');
  await expectState('off');
  const booted = lab.machines.powerOn('control-plane');
  reportSilence('control-plane', true);
  await expectState('stuck.booting');
  reportSilence('control-plane', false);
  await expectState('booting');
  await settle(booted);
  expect(seen.sorted).toEqual(definedStates(machineMachine));
  await expect(lab.machines.lifecycles('nobody')).rejects.toThrow('no machine "nobody"');
});

test.each([
  ['FREEZE', () => lab.machines.freeze(NAME), () => lab.machines.thaw(NAME)],
  ['POWER_OFF', () => lab.machines.powerOff(NAME), () => lab.machines.powerOn(NAME)],
])('%s silences a node only while the definition has that transition', async (event, begin, end) => {
  const answers = async (): Promise<boolean> => (await settle(lab.run(`ssh ${NAME} true`))).exitCode === 0;
  await settle(begin());
  expect(await answers()).toBe(false);
  await settle(end());
  removeTransition(machineMachine, 'running', event);
  await settle(begin());
  expect(await answers()).toBe(true);
});
