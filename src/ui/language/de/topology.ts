/** Was die Form eines Clusters kostet und was sie übersteht. */
import type { Catalogue } from '../catalogue.ts';
import { counted } from '../counted.ts';

const planes = (count: number): string => counted(count, 'Control Plane', 'Control Planes');
const hosts = (count: number): string => counted(count, 'etcd-Maschine', 'etcd-Maschinen');
const workers = (count: number): string => `${count} Worker`;
const PODS_GO_ON = 'Pods laufen weiter und erreichen einander';

export const topology: Catalogue['topology'] = {
  shape: (controlPlanes, etcdHosts, workerCount) =>
    `${planes(controlPlanes)}, ${etcdHosts === 0 ? 'etcd darauf (stacked)' : hosts(etcdHosts)}, ${workers(workerCount)}`,
  machines: (controlPlanes, etcdHosts, workerCount) =>
    ['1 Load Balancer', planes(controlPlanes), ...(etcdHosts > 0 ? [hosts(etcdHosts)] : []), workers(workerCount)].join(', '),
  even: (members, mayLose, quorum) =>
    `Von ${members} etcd-Mitgliedern dürfen ${mayLose} ausfallen, genau wie von ${members - 1}: Ihr Quorum ist ${quorum}. Das zusätzliche kostet nur eine Maschine mehr, die ausfallen kann.`,
  places: {
    title: 'Stacked oder external?',
    here: 'wie hier',
    names: { stacked: 'Stacked', external: 'External' },
    are: {
      stacked: 'Jede Control Plane hat ihr eigenes Mitglied von etcd.',
      external: 'etcd hat eigene Maschinen; jeder API-Server spricht mit allen Mitgliedern.',
    },
    cost: (machines) => `Kostet ${counted(machines, 'Maschine', 'Maschinen')}, ohne Load Balancer und Worker.`,
    survives: {
      stacked: (mayLose, planeCount) =>
        `${mayLose} von ${planes(planeCount)} ${mayLose === 1 ? 'darf' : 'dürfen'} ausfallen: Ein API-Server und ein Mitglied von etcd gehen zusammen.`,
      external: (mayLose, planeCount, mayLoseHosts, hostCount) =>
        `${mayLose} von ${planes(planeCount)} und ${mayLoseHosts} von ${hosts(hostCount)} dürfen ausfallen: Keine reißt die andere mit.`,
    },
  },
  losses: {
    plane: 'eine Control Plane',
    host: 'eine etcd-Maschine',
    members: (mayLose) => `mehr als ${counted(mayLose, 'etcd-Mitglied', 'etcd-Mitglieder')}`,
    worker: 'ein Worker',
    balancer: 'der Load Balancer',
  },
  effects: {
    planeSurvived: (isStacked, others) =>
      `${isStacked ? 'Ein API-Server und ein etcd-Mitglied fehlen' : 'Ein API-Server fehlt; etcd ist nicht betroffen'}. Der Load Balancer schickt Anfragen an ${others === 1 ? 'den anderen' : `die anderen ${others}`}; lag dort die Lease des Schedulers oder der Controller, übernimmt nach etwa 15\u00a0s ein anderer.`,
    planeTooMany: (left, members, quorum) =>
      `Es ${left === 1 ? 'bleibt' : 'bleiben'} ${left} von ${members} Mitgliedern, weniger als das Quorum von ${quorum}: kubectl bekommt keine Antwort, nichts wird eingeplant oder repariert. ${PODS_GO_ON}.`,
    onlyPlane: `Sie ist die einzige: kubectl bekommt keine Antwort, nichts wird eingeplant oder repariert. ${PODS_GO_ON}.`,
    hostSurvived: (left, members, quorum) =>
      `Es bleiben ${left} von ${members} Mitgliedern; ${quorum} genügen. War dort der Leader, wählen die anderen in ein, zwei Sekunden einen neuen.`,
    hostTooMany: (left, members, quorum) =>
      `Es ${left === 1 ? 'bleibt' : 'bleiben'} ${left} von ${members} Mitgliedern, weniger als das Quorum von ${quorum}: kein Schreiben und kein verlässliches Lesen. ${PODS_GO_ON}.`,
    members: `Kein Quorum: Nichts kann geschrieben werden, und der API-Server lehnt ab, was etcd braucht. ${PODS_GO_ON}, und nichts Gespeichertes geht verloren.`,
    worker:
      'Sein Node ist nach etwa 50\u00a0s NotReady, dann verlassen seine Pods die Services; nach weiteren 300\u00a0s entstehen sie auf anderen Nodes neu.',
    onlyWorker: 'Er ist der einzige: Seine Pods enden, und neue bleiben Pending.',
    balancer: `Es gibt nur einen. kubectl und die Kubelets der Worker erreichen die API nicht mehr; Control Plane und etcd arbeiten unter sich weiter. ${PODS_GO_ON}.`,
  },
};
