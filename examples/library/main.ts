/** A cluster in a page of your own: boots it, then runs the line that is typed. */
import { createLab, type Lab } from 'tabernetes';

const form = document.querySelector('form')!;
const input = document.querySelector('input')!;
const button = document.querySelector('button')!;
const output = document.querySelector('pre')!;

/** A line that never ends, as `kubectl get pods --watch`, is interrupted after this. */
const LIMIT_MS = 30_000;

function showError(error: unknown): void {
  output.textContent = String(error);
}

async function runLine(lab: Lab): Promise<void> {
  const { stdout, stderr } = await lab.run(input.value, { signal: AbortSignal.timeout(LIMIT_MS) });
  output.textContent = stdout + stderr;
}

async function start(): Promise<void> {
  const lab = await createLab({ kubernetesVersion: '1.37', controlPlanes: 1, workers: 1 });
  await lab.ready;
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    runLine(lab).catch(showError);
  });
  button.disabled = false;
  await runLine(lab);
}

start().catch(showError);
