/** Heals faults. The calls run one at a time, because each reads and rewrites the stored list of faults. */
import type { Lab, LabEvents } from '#lab';
import type { FaultGroup } from '../../../model/fault-groups.ts';

export async function healFault(lab: Lab, { fact, links, disk }: FaultGroup): Promise<void> {
  if ('expired' in fact) await lab.machines.renewCertificates();
  if ('namespace' in fact) await lab.faults.end('noisy-client');
  if ('skewMs' in fact) await lab.machines.skew(fact.machine, 0);
  for (const { from, to } of links) await lab.network.link(from, to, {});
  if (disk !== undefined) await lab.disk.fault(disk, 'none');
}

/** Heals all link and disk faults. It doesn't power on any machines. */
export async function healAll(lab: Lab, faults: LabEvents['faults']): Promise<void> {
  await lab.network.heal();
  for (const each of faults) if (each.kind === 'disk') await lab.disk.fault(each.machine, 'none');
}
