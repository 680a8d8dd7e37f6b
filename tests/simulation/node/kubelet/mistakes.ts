/**
 * Common mistakes, and what `kubectl get pod -w` shows for them on a real cluster.
 *
 * Few sources show a whole watch, so each says which part it supports. Source files are in Kubernetes' pkg/kubelet.
 * All crash loops have the timing of kubelets that retry every 10 to 15 seconds: https://github.com/kubernetes/kubernetes/issues/123602.
 */
interface Mistake {
  readonly name: string;
  readonly source: `${'https://' | 'source: '}${string}`;
  readonly container?: object;
  readonly spec?: object;
  /** The pod is deleted after 20 seconds. */
  readonly isDeleted?: boolean;
  /**
   * READY, STATUS and RESTARTS of each different row after `Pending`. `for 10-15` is how many seconds the row stays. A row with `?` depends on
   * a race, and `…` means that more rows follow.
   */
  readonly rows: string;
  readonly event?: RegExp;
}

const shell = (script: string): object => ({ image: 'busybox:1.36', command: ['sh', '-c', script] });
const CREATING = '0/1 ContainerCreating 0';

export const MISTAKES: readonly Mistake[] = [
  {
    name: 'crashes-after-a-while',
    source: 'https://github.com/kubernetes/website/issues/12389 watches one round: Running, the exit reason, CrashLoopBackOff',
    container: shell('echo started; sleep 3; exit 1'),
    rows: `${CREATING}, 1/1 Running 0, 0/1 Error 0 for 0-1, 1/1 Running 1, 0/1 Error 1 for 10-15, 0/1 CrashLoopBackOff 1 for 0-1,
      1/1 Running 2, 0/1 Error 2 for 10-15, 0/1 CrashLoopBackOff 2 for 5-15, 1/1 Running 3, 0/1 Error 3, …`,
    event: /BackOff Back-off restarting failed container main in pod/,
  },
  {
    name: 'has-nothing-to-do',
    source: 'https://github.com/kubernetes/minikube/issues/13754 reports Completed before CrashLoopBackOff',
    container: { image: 'busybox:1.36' },
    rows: `${CREATING}, 1/1 Running 0?, 0/1 Completed 0 for 1-1, 0/1 Completed 1, 0/1 CrashLoopBackOff 1, 0/1 Completed 2 for 10-15,
      0/1 CrashLoopBackOff 2 for 5-15, 0/1 Completed 3, …`,
  },
  {
    name: 'misspelled-command',
    source: 'source: startContainer in kuberuntime/kuberuntime_container.go fails after it has created the container',
    container: { command: ['sleeep', 'infinity'] },
    rows: `${CREATING}, 0/1 RunContainerError 0 for 1-1, 0/1 RunContainerError 1 for 1-1, 0/1 CrashLoopBackOff 1 for 9-15,
      0/1 RunContainerError 2 for 10-15, 0/1 CrashLoopBackOff 2 for 5-15, 0/1 RunContainerError 3, …`,
    event: /Failed Error: .*exec: "sleeep": executable file not found in \$PATH/,
  },
  {
    name: 'too-little-memory',
    source: 'https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/ polls OOMKilled 1, then Running 2',
    container: {
      image: 'polinux/stress',
      command: ['sh', '-c', 'sleep 2; exec stress --vm 1 --vm-bytes 200M'],
      resources: { limits: { memory: '50Mi' } },
    },
    rows: `${CREATING}, 1/1 Running 0, 0/1 OOMKilled 0, 1/1 Running 1, 0/1 OOMKilled 1, 0/1 CrashLoopBackOff 1, 1/1 Running 2,
      0/1 OOMKilled 2 for 10-15, 0/1 CrashLoopBackOff 2, 1/1 Running 3, 0/1 OOMKilled 3 for 10-15, 0/1 CrashLoopBackOff 3, …`,
  },
  {
    name: 'unknown-tag',
    source: 'https://github.com/dgkanatsios/CKAD-exercises/pull/176 watches both statuses alternate, with 12 to 13 s of ErrImagePull',
    container: { image: 'nginx:no-such-tag' },
    rows: `${CREATING}, 0/1 ErrImagePull 0 for 10-15, 0/1 ImagePullBackOff 0 for 10-18, 0/1 ErrImagePull 0, 0/1 ImagePullBackOff 0, …`,
    event: /BackOff Back-off pulling image "nginx:no-such-tag"/,
  },
  {
    name: 'capital-in-image',
    source: 'source: EnsureImageExists in images/image_manager.go refuses the name before any pull or back-off',
    container: { image: 'ubuntuX' },
    rows: `${CREATING}, 0/1 InvalidImageName 0`,
    event: /InspectFailed .*repository name \(library\/ubuntuX\) must be lowercase/,
  },
  {
    name: 'image-is-not-on-the-node',
    source: 'source: EnsureImageExists in images/image_manager.go applies the policy before any pull or back-off',
    container: { image: 'redis:7', imagePullPolicy: 'Never' },
    rows: `${CREATING}, 0/1 ErrImageNeverPull 0`,
  },
  {
    name: 'missing-secret',
    source: 'https://github.com/apecloud/kubeblocks-addons/issues/215 shows the last status and its message',
    container: { env: [{ name: 'KEY', valueFrom: { secretKeyRef: { name: 'db-secret', key: 'key' } } }] },
    rows: `${CREATING}, 0/1 CreateContainerConfigError 0`,
    event: /Failed Error: secret "db-secret" not found/,
  },
  {
    name: 'missing-volume',
    source: 'https://github.com/cloudogu/gitops-playground/issues/32 reports the status and the Event',
    container: { volumeMounts: [{ name: 'config', mountPath: '/config' }] },
    spec: { volumes: [{ name: 'config', configMap: { name: 'absent' } }] },
    rows: CREATING,
    event: /FailedMount MountVolume.SetUp failed for volume "config" : configmap "absent" not found/,
  },
  {
    name: 'liveness-on-the-wrong-port',
    source: 'https://github.com/kubernetes/kubernetes/issues/91215 watches restarts without Error, until the back-off is longer than a run',
    container: { livenessProbe: { httpGet: { port: 8888 }, initialDelaySeconds: 5, periodSeconds: 5 } },
    rows: `${CREATING}, 1/1 Running 0, 1/1 Running 1, 1/1 Running 2, 1/1 Running 3, 0/1 CrashLoopBackOff 3, …`,
    event: /Killing Container main failed liveness probe, will be restarted/,
  },
  {
    name: 'liveness-command-is-missing',
    source: 'source: prober/worker.go discards a result that comes with an error',
    container: { livenessProbe: { exec: { command: ['check-health'] } } },
    rows: `${CREATING}, 1/1 Running 0`,
    event: /Unhealthy Liveness probe errored and resulted in unknown state: rpc error: .*check-health/,
  },
  {
    name: 'readiness-port-has-no-name',
    source: 'source: prober/prober.go reads the name as a number, and prober/worker.go starts as unready',
    container: { readinessProbe: { httpGet: { port: 'web' } }, livenessProbe: { tcpSocket: { port: 'web' } } },
    rows: `${CREATING}, 0/1 Running 0`,
    event: /Unhealthy Readiness probe errored and resulted in unknown state: strconv.Atoi: parsing "web": invalid syntax/,
  },
  {
    name: 'init-container-fails',
    source: 'https://github.com/kelseyhightower/certificate-init-container/issues/13 polls Init:Error 1, then Init:CrashLoopBackOff 1',
    spec: { initContainers: [{ name: 'init', ...shell('exit 1') }] },
    rows: `0/1 Init:0/1 0, 0/1 Init:Error 0, 0/1 Init:Error 1?, 0/1 Init:CrashLoopBackOff 1 for 9-15, 0/1 Init:Error 2 for 10-15,
      0/1 Init:CrashLoopBackOff 2, …`,
  },
  {
    name: 'helper-outlives-the-job',
    source: 'https://github.com/actions/actions-runner-controller/issues/1291 shows the last row',
    spec: {
      restartPolicy: 'Never',
      initContainers: [{ name: 'init', ...shell('sleep 2') }],
      containers: [
        { name: 'main', ...shell('sleep 5') },
        { name: 'helper', ...shell('sleep 999') },
      ],
    },
    rows: '0/2 Init:0/1 0, 0/2 PodInitializing 0, 2/2 Running 0, 1/2 NotReady 0',
  },
  {
    name: 'sidecar-ignores-sigterm',
    source: 'source: getPhase in kubelet_pods.go waits for sidecars, and ignores their exit codes',
    container: shell('sleep 5'),
    spec: { restartPolicy: 'Never', initContainers: [{ name: 'side', restartPolicy: 'Always', ...shell('trap "" TERM; sleep 999') }] },
    rows: '0/2 Init:0/1 0, 1/2 PodInitializing 0, 2/2 Running 0, 1/2 Completed 0 for 30-31, 0/2 Completed 0',
  },
  {
    name: 'sidecar-never-starts',
    source: 'source: computeInitContainerActions in kuberuntime/kuberuntime_container.go stops and starts it in one sync',
    spec: { initContainers: [{ name: 'side', restartPolicy: 'Always', image: 'nginx:1.27', startupProbe: { tcpSocket: { port: 81 } } }] },
    rows: '0/2 Init:0/1 0, 0/2 Init:0/1 1, 0/2 Init:0/1 2, …',
    event: /Killing Init container side failed startup probe$/m,
  },
  {
    name: 'post-start-fails',
    source: 'source: startContainer in kuberuntime/kuberuntime_container.go stops the container, and fails with the error of its hook',
    container: { lifecycle: { postStart: { exec: { command: ['sh', '-c', 'sleep 2; exit 1'] } } } },
    rows: `${CREATING}, 0/1 PostStartHookError 0, 0/1 PostStartHookError 1?, 0/1 CrashLoopBackOff 1, …`,
  },
  {
    name: 'ignores-sigterm',
    source: 'source: getPhase in kubelet_pods.go gives a deleted pod a final phase, whatever its restart policy',
    container: shell('trap "" TERM; sleep 999'),
    isDeleted: true,
    rows: `${CREATING}, 1/1 Running 0, 1/1 Terminating 0 for 30-31, 0/1 Error 0`,
  },
  {
    name: 'pre-stop-takes-too-long',
    source: 'source: killContainer in kuberuntime/kuberuntime_container.go ends the wait, and prober/worker.go keeps probing readiness',
    container: {
      readinessProbe: { exec: { command: ['test', '!', '-e', '/tmp/draining'] }, periodSeconds: 5 },
      lifecycle: { preStop: { exec: { command: ['sh', '-c', 'touch /tmp/draining; sleep 99'] } } },
    },
    isDeleted: true,
    rows: `${CREATING}, 0/1 Running 0?, 1/1 Running 0, 1/1 Terminating 0 for 10-15, 0/1 Terminating 0 for 15-20, 0/1 Completed 0`,
  },
  {
    name: 'deleted-before-it-starts',
    source: 'source: TerminatePod in status/status_manager.go',
    container: { image: 'NGINX' },
    isDeleted: true,
    rows: `${CREATING}, 0/1 InvalidImageName 0, 0/1 Terminating 0, 0/1 ContainerStatusUnknown 0`,
  },
];
