/** The process that simulator-cpu.ts measures. Each message names a phase, and the answer is what that phase cost. */
let lab;

const phases = {
  async boot() {
    const { createLab } = await import(process.argv[2]);
    lab = await createLab({ controlPlanes: 3, workers: 3, kubernetesVersion: '1.37', seed: 1 });
    await lab.ready;
    await lab.time.step(30_000);
  },
  'two idle minutes': () => lab.time.step(120_000),
  async '200 pods'() {
    const line = 'kubectl create deployment bench --image=nginx --replicas=200 && kubectl rollout status deployment/bench';
    const { exitCode, stderr } = await lab.run(line);
    if (exitCode !== 0) throw new Error(stderr);
    await lab.time.step(30_000);
  },
};

process.on('message', async (phase) => {
  const before = process.cpuUsage();
  await phases[phase]();
  const { user, system } = process.cpuUsage(before);
  globalThis.gc();
  process.send({ cpuSeconds: (user + system) / 1e6, heapMiB: process.memoryUsage().heapUsed / 2 ** 20 });
});
process.on('disconnect', () => process.exit());
