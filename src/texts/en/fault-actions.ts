/** The button label and the description of each action in `src/lab/faults`, by its name. */
import { defineLabels } from '../active-language.svelte.ts';

export const english = {
  'power-off': { title: 'Power off', does: 'Cuts the power immediately. Data that isn’t on disk yet is lost.' },
  'power-on': { title: 'Power on', does: 'Boots the machine from its disk.' },
  'cut-all-power': {
    title: 'Cut the power to all machines',
    does: 'The machines lose everything in memory and boot from their disks. etcd keeps its data, and containers restart.',
  },
  'freeze-machine': { title: 'Freeze', does: 'Suspends every process (SIGSTOP).' },
  'thaw-machine': { title: 'Thaw', does: 'Resumes every process (SIGCONT).' },
  kill: { title: 'Kill', does: 'Kills the process immediately (SIGKILL). The kubelet or systemd restarts it.' },
  stop: { title: 'Stop', does: 'Shuts the process down gracefully (SIGTERM).' },
  start: { title: 'Start', does: 'Starts the process again.' },
  freeze: { title: 'Freeze', does: 'Suspends the process (SIGSTOP).' },
  thaw: { title: 'Thaw', does: 'Resumes the process (SIGCONT).' },
  isolate: { title: 'Isolate machine', does: 'Cuts its links to every other machine, in both directions. Its processes keep running.' },
  'cut-link': { title: 'Cut', does: 'Drops all packets in both directions.' },
  'cut-one-way': { title: 'Block outgoing traffic', does: 'Drops every packet that this machine sends. It still receives packets.' },
  'cut-link-one-way': {
    title: 'Cut one way',
    does: 'Drops packets from the first machine to the second. The other direction still works.',
  },
  'slow-links': { title: 'Add latency', does: 'Adds 300 ms to every packet, in both directions.' },
  'lossy-links': { title: 'Drop packets', does: 'Drops 30% of packets. TCP retransmits them.' },
  'restore-network': { title: 'Restore network', does: 'Removes all faults from its links.' },
  'slow-disk': { title: 'Slow down disk', does: 'Makes every write much slower, which delays etcd’s commits.' },
  'full-disk': { title: 'Fill disk', does: 'Every write fails: no space left on device.' },
  'read-only-disk': { title: 'Make disk read-only', does: 'Every write fails: read-only file system.' },
  'damaged-disk': { title: 'Corrupt log files', does: 'Makes the end of each log file unreadable. etcd detects this when it restarts.' },
  'repair-disk': { title: 'Repair disk', does: 'Removes the disk fault.' },
  'skew-clock': {
    title: 'Skew the clock',
    does: "Sets this machine's clock 400 days ahead until it restarts. The machine then rejects certificates and tokens as expired.",
  },
  'correct-clock': { title: 'Correct the clock', does: 'Synchronizes the clock with the other machines.' },
  'expire-control-plane-certificates': {
    title: "Expire the control plane's certificates",
    does: 'The certificates of the control plane and your kubeconfig expire, as after a year without an upgrade. The kubelets have renewed their own. ssh still works, so you can renew the others with kubeadm.',
  },
  'expire-certificates': {
    title: 'Expire the certificates (kubelets too)',
    does: 'The certificates of the control plane, the kubelets and your kubeconfig expire, as in a cluster that was off for months. ssh still works, so you can renew them with kubeadm. Each node also needs a new kubelet.conf.',
  },
  'renew-certificates': {
    title: 'Renew the certificates',
    does: 'Renews them on every machine, and restarts the static pods and the kubelets.',
  },
  'noisy-client': {
    title: 'Start a noisy client',
    does: 'Deploys an application that lists large ConfigMaps faster than an API server can respond.',
  },
  'remove-noisy-client': { title: 'Remove the noisy client', does: 'Deletes the namespace noisy-client with everything in it.' },
};

export const faultActionTexts = defineLabels('faultActions', english);
