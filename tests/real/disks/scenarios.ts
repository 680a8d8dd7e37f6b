/** Scenarios about attaching and detaching disks, the out-of-service taint, and pods that the scheduler can't place near their volume. */
import { ZONE, type NodeName, type Scene, type State } from './scene.ts';
import { DRIVERS } from './stand-ins.ts';

export interface Step {
  readonly says: string;
  readonly act?: (scene: Scene, state: State) => unknown;
  /** The step's time is measured until this holds. */
  readonly until?: (state: State) => boolean;
  /** The period of the loop that this time depends on. */
  readonly periodSeconds?: number;
  /** How long to wait after that, before the state is recorded. */
  readonly holdSeconds?: number;
}

/** Longer than the six minutes before a forced detach. */
const LONG_SECONDS = 380;
/** Longer than the binder's period. It binds a claim only then, if it saw the claim before its volume. */
const BINDING_SECONDS = 17;
const POD_GC_SECONDS = 20;
const ATTACHMENT_CHECK_SECONDS = 60;

const runs = (pod: string) => (state: State) => state.pods[pod] === 'Running';
const isDetached = (state: State): boolean => !state.attachments.a;
const warns = (state: State): boolean => state.events.some((event) => event.includes('Warning'));

const disk = (options?: Parameters<Scene['addDisk']>[0]): Step => ({
  says: 'create a disk',
  act: (scene) => scene.addDisk(options),
  holdSeconds: BINDING_SECONDS,
});
const start = (pod: string, node: NodeName, until?: Step['until']): Step => ({
  says: `create the pod ${pod} on ${node}`,
  act: (scene) => scene.addPod(pod, { nodeName: scene.nodeName(node) }),
  until,
});
const remove = (pod: string, until?: Step['until']): Step => ({ says: `delete ${pod}`, act: (scene) => scene.deletePod(pod, 30), until });
const force = (pod: string): Step => ({ says: `force-delete ${pod}`, act: (scene) => scene.deletePod(pod, 0) });
const schedule = (zone: NodeName): Step => ({
  says: `create a pod for the zone ${zone}`,
  act: (scene) => scene.addPod('one', { nodeSelector: { scenario: scene.name, [ZONE]: zone } }),
});

const RUNNING = [disk(), start('one', 'a', runs('one'))];
const LOSE: Step = {
  says: 'power off a',
  act: ({ kubelets }) => (kubelets.a.isOff = true),
  until: ({ ready }) => !ready.includes('a'),
  // A heartbeat every 10 s, and a check every 5 s.
  periodSeconds: 15,
};
const HANG: Step = { says: 'let unmounts hang on a', act: ({ kubelets }) => (kubelets.a.isStuck = true) };
const TAINT: Step = { says: 'taint a as out of service', act: (scene) => scene.taint('a') };
const WAITING = start('two', 'b', warns);

export const DISK_SCENARIOS: Readonly<Record<string, readonly Step[]>> = {
  attach: [...RUNNING, start('two', 'a', runs('two')), remove('one'), remove('two', isDetached)],
  move: [...RUNNING, remove('one', isDetached), start('two', 'b', runs('two'))],
  'multi-attach': [...RUNNING, WAITING, start('three', 'b'), remove('one', runs('two'))],
  'other-namespace': [
    ...RUNNING,
    {
      says: 'use the disk in another namespace',
      act: (scene) => scene.addDisk({ namespace: `${scene.name}--2` }),
      holdSeconds: BINDING_SECONDS,
    },
    {
      says: 'create a pod there',
      act: (scene) => scene.addPod('two', { nodeName: scene.nodeName('b') }, `${scene.name}--2`),
      until: warns,
    },
  ],
  'many-nodes': [disk({ volume: { accessModes: ['ReadWriteMany'] } }), start('one', 'a', runs('one')), start('two', 'b', runs('two'))],
  'no-attach-required': [disk({ driver: DRIVERS.shared }), start('one', 'a'), start('two', 'b')],
  'attach-error': [disk({ driver: DRIVERS.failing }), start('one', 'a', warns), remove('one', isDetached)],
  'no-attacher': [disk({ driver: 'absent.csi.example' }), start('one', 'a', warns), remove('one', isDetached)],
  'hanging-unmount': [...RUNNING, HANG, force('one'), { ...WAITING, holdSeconds: LONG_SECONDS }],
  'lost-node': [...RUNNING, LOSE, WAITING, { ...force('one'), until: runs('two') }],
  'lost-node-terminating-pod': [...RUNNING, LOSE, remove('one'), { ...WAITING, holdSeconds: LONG_SECONDS }],
  'deleted-node': [
    ...RUNNING,
    LOSE,
    WAITING,
    {
      says: 'delete the Node a',
      act: (scene) => scene.send({ method: 'DELETE', path: `/api/v1/nodes/${scene.nodeName('a')}` }),
      until: runs('two'),
      periodSeconds: 2 * POD_GC_SECONDS,
    },
  ],
  'deleted-attachment': [
    ...RUNNING,
    LOSE,
    force('one'),
    WAITING,
    {
      says: "delete a's attachment",
      act: (scene, state) => scene.deleteAttachment(state, 'a'),
      until: runs('two'),
      periodSeconds: ATTACHMENT_CHECK_SECONDS,
    },
  ],
  'deleted-attachment-in-use': [
    ...RUNNING,
    {
      says: 'delete the attachment',
      act: (scene, state) => scene.deleteAttachment(state, 'a'),
      holdSeconds: ATTACHMENT_CHECK_SECONDS + 10,
    },
  ],
  'out-of-service': [...RUNNING, LOSE, WAITING, { ...TAINT, until: runs('two'), periodSeconds: POD_GC_SECONDS }],
  'out-of-service-but-ready': [
    ...RUNNING,
    HANG,
    WAITING,
    { ...TAINT, holdSeconds: 2 * POD_GC_SECONDS + 5 },
    { ...force('one'), until: runs('two') },
  ],
  'other-zone': [
    disk({
      volume: { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values: ['a'] }] }] } } },
    }),
    schedule('b'),
  ],
  'allowed-topologies': [disk({ claim: { storageClassName: 'zone-a', volumeName: undefined } }), schedule('b')],
  'named-volume': [disk({ claim: { storageClassName: 'zone-a' } }), schedule('a')],
  'released-volume': [
    disk({
      volume: { storageClassName: 'zone-a', claimRef: { namespace: 'default', name: 'gone', uid: 'c1a1e0d2-0000-4000-8000-000000000000' } },
      claim: { storageClassName: 'zone-a' },
    }),
    schedule('a'),
  ],
};
