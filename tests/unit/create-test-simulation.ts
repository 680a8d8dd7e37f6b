import { createSimulation, type Simulation } from '#host/simulated';
import { CURRENT, type Minor } from '#releases';
import { KUBERNETES_LINUX } from '../../src/cluster/machines/distribution.ts';

/** A simulation whose machines have a Kubernetes release installed. Without one, their programs would behave like `UNVERSIONED`. */
export function createTestSimulation(seed: string, version: Minor = CURRENT): Simulation {
  const simulation = createSimulation({ seed, turn: (run) => void setImmediate(run) });
  // The trace checks the frames that machines send each other.
  simulation.startTrace();
  const powerOn = simulation.powerOn.bind(simulation);
  simulation.powerOn = async (options) => {
    const machine = await powerOn({ distribution: KUBERNETES_LINUX, ...options });
    machine.facts.installation.settings = { kubernetesVersion: version };
    return machine;
  };
  return simulation;
}
