/** Answers the workstation's requests to the lab: minikube's commands, the registry's news, and downloads. */
import type { downloads, workstation } from '#contracts';
import { serveNumbered } from '#stdlib';
import { workstationName } from '#spec';
import { answerDownload } from '../api/downloads.ts';
import type { Events } from '../api/events.ts';
import { internalsOf } from '../api/internals.ts';
import type { Lab, MachineInfo } from '../api/lab.ts';
import type { LabOptions } from '../api/lab-options.ts';
import type { LabState } from '../state/lab-state.ts';
import type { Listeners } from '../state/listeners.ts';
import { readCourseFiles } from './course.ts';
import type { Terminals } from './terminals.ts';

const describe = ({ name, roles, state, address, components }: MachineInfo): workstation.LabMachine => ({
  name,
  role: roles[0]!,
  state,
  address,
  components: Object.fromEntries(components.map((component) => [component.name, component.state])),
});

async function answerWorkstation(
  lab: Lab,
  { events, options: { dashboardUrl, course }, state, power }: WorkstationParts,
  request: workstation.LabRequest,
): ReturnType<workstation.AskLab> {
  const { machines } = lab;
  switch (request.do) {
    case 'list':
      return { machines: (await machines.list()).map(describe) };
    case 'prepare-undo':
      for (const guard of internalsOf(lab).undoGuards) if ((await guard()) === false) throw new Error('Canceled.');
      return {};
    case 'add':
      return { machines: [describe(await machines.add({ role: request.role }))] };
    case 'power-on':
      return machines.powerOn(request.machine).then(() => ({}));
    case 'power-off':
      return machines.powerOff(request.machine).then(() => ({}));
    case 'thaw':
      return machines.thaw(request.machine).then(() => ({}));
    case 'remove':
      return machines.remove(request.machine).then(() => ({}));
    case 'reset':
      return lab.reset().then(() => ({}));
    case 'show':
      events.emit('show', { view: request.view, ...(request.url !== undefined && { url: request.url }) });
      return {};
    case 'read-course':
      return { course: course && (await readCourseFiles(course, request.mapping)) };
    case 'announce-images':
      await state.save({ builtImages: request.images });
      return power.announcePlan().then(() => ({}));
    case 'locate-dashboard':
      return { url: dashboardUrl?.() };
  }
}

interface WorkstationParts {
  readonly options: LabOptions;
  readonly events: Events;
  readonly terminals: Terminals;
  readonly state: LabState;
  readonly power: { announcePlan(): Promise<void> };
  readonly roster: { readonly onPowerCut: Listeners<[name: string]> };
}

/** Connects the workstation to the lab after each of its boots, and aborts its downloads when it loses power. */
export function serveWorkstation(lab: Lab, parts: WorkstationParts): void {
  const { options, terminals, roster } = parts;
  let abortDownloads: (() => void) | undefined;
  terminals.onFirstUse.add((machine) => {
    const uplink = serveNumbered((request: downloads.Request, signal) => answerDownload(options, request, signal));
    abortDownloads = uplink.abortAll;
    const connected = machine.connectLab((request) => answerWorkstation(lab, parts, request), uplink.receive);
    if (options.course && !options.course.leavesHomeEmpty) void internalsOf(lab).copyCourse();
    return connected;
  });
  roster.onPowerCut.add((name) => {
    if (name === workstationName(lab.spec)) abortDownloads?.();
  });
}
