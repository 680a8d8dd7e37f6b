/**
 * The earlier fingerprints of lessons and tasks that have changed since a release, but whose stored attempts can still be finished. An ID
 * has one number for each changed variant. When a line is missing, tests/unit/lessons/content/earlier-fingerprints.test.ts prints it.
 */
export const EARLIER_FINGERPRINTS: Readonly<Partial<Record<string, readonly number[]>>> = {
  // The earlier setup wrote an ask.sh that counted the responses itself.
  'service-is-a-rule': [1589224114],
  // The earlier setup wrote a script that no step uses anymore.
  'from-outside-in': [505680397, 825943533],
  // The earlier setup of the variant "quota" didn't remove the flag before it added it.
  'nothing-can-be-saved': [973792110],
  // The earlier setup created no Service, so those attempts have no visitors.
  'deployments-and-rollbacks': [2565153475],
  // The earlier incident could begin before the first restart.
  'controllers-keep-restarting': [898758226, 2835644507, 3975004511],
  // The earlier check accepted only two replicas.
  'tour-components': [3748393990],
  // The earlier setup installed no add-ons, so those attempts list only CoreDNS.
  'tour-lost-control-plane': [1729730655],
  // The earlier setup left all three leaders on the first node.
  'tour-replicas': [2312840626],
  // The earlier buttons powered off a follower, and wrote no results to a file. The second numbers differ only in a condition and a wait.
  'tour-quorum': [497283331, 18808832],
  'tour-odd-numbers': [155119758, 2888809652],
  // The earlier step had no guess.
  'tour-test': [4212246564],
  // The earlier buttons didn't undo a command that had run too early. The first numbers also had other conditions.
  'down-to-the-container': [2229361960, 1519606985],
  'no-scheduler': [2127175968, 3324028710],
  'quorum-arithmetic': [1043262786, 301940343],
  // The earlier pod.sh didn't replace a pod of the same name. The first number also had other conditions.
  'write-a-scheduler': [1345563992, 761047989],

  // These have the same setup and the same IDs, but other conditions.
  'allow-one-client': [2416398155, 2163351181, 1965732816],
  autoscaling: [1016584155],
  'canary-with-a-gateway': [3387092874, 3792706152, 3665850781],
  certificates: [3087701148],
  'cloud-controller': [1234176837],
  'configmaps-and-secrets': [728546312],
  'configure-a-web-server': [420219113, 3088779077, 3842295183],
  'control-plane-from-binaries': [207903434],
  'daemonsets-and-statefulsets': [2959201000],
  'filter-and-score': [89525281],
  'find-the-fault': [
    3445502865, 2590003581, 1132448750, 2972769330, 484308722, 3209130176, 123763963, 172447626, 3504593531, 3588051259, 2683463065,
    2125544070, 723228783, 1046193930, 3198051934, 3845393770, 3057211810, 1762056631, 2766049730, 877254566,
  ],
  'four-networking-problems': [1772832237],
  'helm-and-kustomize': [2300845582],
  'ingress-and-gateway': [2482199795],
  'install-an-operator': [4244206205, 590322503, 216415508],
  jobs: [1137668032],
  'kill-an-api-server': [3133730013],
  'kubernetes-by-hand': [3570389984],
  'labels-and-namespaces': [4253891945],
  'load-balancer-fails': [3734657760],
  'lookups-fail-everywhere': [2100941153, 3901790356, 970035871],
  'lose-quorum': [115534166],
  'network-policies': [2427631529],
  'new-default-storage-class': [2597581776, 3639026270, 410651656],
  'one-volume-on-two-nodes': [1313888168, 3206607568, 2976034605],
  'partition-the-leader': [4178661492],
  'pods-and-manifests': [1245960823],
  'probes-and-resources': [3385158616],
  'protect-the-control-plane': [2106754652],
  'race-of-loops': [3645706329],
  'read-execute-save': [4018995526],
  'replace-a-static-pod': [4124777331, 2583620661, 3326222146],
  'rotate-a-password': [3157979098, 824466943, 3267931699],
  'scheduler-writes-a-name': [3737444651],
  'secrets-are-base64': [2323972350],
  services: [4279062769],
  'snapshot-and-restore': [4077210567],
  'split-vote': [4272615308],
  'stacked-or-external': [4110239606],
  'standby-load-balancer': [1324325649, 1847788944, 1860089085],
  'static-pods': [3306673383],
  'two-schedulers': [3764955378],
  'upgrade-without-downtime': [1919612922],
  'volume-for-existing-files': [3785751485, 2562567054, 3584239417],
  volumes: [3290037402],
  'what-is-in-the-store': [2678746526],
  'who-is-who': [2166351574, 373221156],
  'who-makes-the-pods': [3939162951],
  'who-may-talk-to-etcd': [3951741263],
};
