/**
 * The wording that docs/contribute/STYLE.md rules out, and the official terms that each core lesson has to teach. A pattern matches the mistake and not
 * the bare word: "go on" is banned, but "go on the next node" and "a port is open" are ordinary English.
 */

/** A banned phrase, and what to write instead. */
export type Ban = readonly [pattern: RegExp, instead: string];

const ENGLISH: readonly Ban[] = [
  [/\b(anew|shall|mend(s|ed)?|befalls?)\b|\bfor good\b(?! reason)|\bwhat (becomes|became) of\b/i, 'an everyday word'],
  [/\b(go|goes|going|went|gone) on\b(?! (to|a|an|the|its|your|each|every|one|any)\b)/i, 'keep running, continue or resume'],
  [/\bruns? on[.,;:](?!\S)/i, 'keep running'],
  [/\bwish(es)?\b|\bwhat is wanted\b/i, 'desired state or spec'],
  [/\bwhat (there is|is so)(?=[.,;:?]|$)/i, 'current state or status'],
  [/\byour order\b|\ban order that stays\b/i, 'a Deployment'],
  [/\bcontrol planes\b/i, 'control plane nodes'],
  [/\b(two|three|four|five|\d+|other|each|every|second|third) control plane(?=[.,;:?]|$)/i, 'control plane node'],
  [/\bmembers? of etcd\b/i, 'etcd member'],
  [/\bview of etcd\b/i, 'etcd view'],
  [/\b(is|are) no (node|pod|member|quorum|part)\b(?<!\bthere (is|are) no \w+)/i, 'isn’t a …'],
  [/\b(has|have) (it|them) (started|stopped|made|created|deleted|typed) (there|for you)\b/i, 'the verb itself: starts, stops'],
  [
    /\b(after|before|behind|beside|below|above) \S+ (stands?|lies)\b|\b(stands?|lies) (in|under|behind|beside) (the|its|your) (?!way)/i,
    'is',
  ],
  [/\b(nobody|somebody) (has )?(fetch|pull|schedul|restart|reconcil)\w*/i, 'the component that acts'],
  [/\bfetch(es|ed|ing)? (an |the |its |their )?images?\b/i, 'pull'],
  [
    /\b(make|makes|made|making) (a|an|the|one|another|\w+ more) (new |more )?(pods?|ReplicaSets?|Deployments?|new one)(?=[.,;:?]|$| (with|on|for|at)\b)/i,
    'create',
  ],
  [/\b(drives?|drove|driven|driving)( \w+){0,2} away\b/i, 'evict'],
  [/\bputs? up with\b/i, 'tolerate'],
  [/\bgives? (the|a|that) node up\b|\b(node|it) is given up\b|\bcounts as lost\b/i, 'NotReady or unreachable'],
  [/\b(the|its|their|newest|these|no) figures\b/i, 'metrics'],
  [/\bprocessors\b/i, 'CPUs'],
  [/\bfree room\b/i, 'available capacity'],
  [/\b(a|the|your|its|invented|own) pass(?=[.,;:?]|$| (is|that|of|for|says)\b)/i, 'token or client certificate'],
  [/(?<!human )\brights\b/i, 'permissions'],
  [/\b(one|only) door\b|\bknocks? (on|at)\b/i, 'API endpoint, connect'],
  [/\b(folder for objects|room for names)\b/i, 'a scope for names'],
  [/\bordinary read\b/i, 'linearizable read'],
  [/\bmemory of the cluster\b/i, 'the key-value store that holds the cluster state'],
  [/\bdark field\b/i, 'the terminal'],
  [/^(Put it in|Forget progress|As you said\.?|Put away\b.*)$/, 'the label that other software uses'],
  [/\b(colour|behaviour|neighbour|favour|centre|catalogue|licence|grey|labell(ed|ing)|cancell(ed|ing))\w*/i, 'American spelling'],
  [/\b(recogn|organ|author|initial|synchron|serial|normal|summar)is(e[ds]?|ing|ation)\b/i, 'American spelling'],
];

const GERMAN: readonly Ban[] = [
  [/Herzschl[aä]g/i, 'Heartbeat'],
  [/Amtszeit/i, 'Term'],
  [/\bAusweis(e[sn]?)?\b/, 'Token oder Zertifikat'],
  [/\bRechten?\b(?! [A-ZÄÖÜ])/, 'Berechtigungen'],
  [/\bPlatten?\b/, 'Festplatte'],
  [/\bNetz(es)?\b/, 'Netzwerk'],
  [/\bVerkehrs?\b/, 'Traffic'],
  [/\bKn(opf|öpfe)/, 'Button'],
  [/\bVorlagen?\b/, 'Pod-Template'],
  [/\bBesitzer[sn]?\b/, 'Owner'],
  [/\b(Regel|Kontroll)schleife|\b(kleinen?|diese) Schleifen\b|\bSchleifen? (vergleich|der Controller|des Controllers)/, 'Control Loop'],
  [/\bExemplar/, 'Replika'],
  [/\b(verdräng|vertreib|vertrieben)/i, 'räumen'],
  [/\bControl[ -]Planes\b/, 'Control-Plane-Nodes'],
  [/\bMitglied(er)?n? von etcd\b/, 'etcd-Member'],
  [/\bWunsch(es)?\b/, 'Soll-Zustand'],
  [/\bwas sein soll\b/, 'Soll-Zustand'],
  [/\bVerlange\b/, 'Erstelle oder Starte'],
  [/\b(abschießen|abgeschossen)/i, 'ausschalten oder beenden'],
  [/\bheilen\b/i, 'beheben oder wiederherstellen'],
  [/\bFortschritt vergessen\b/, 'Fortschritt zurücksetzen'],
];

export const BANS = { en: ENGLISH, de: GERMAN } as const;

/** The terms that belong to each core lesson's topic. A term matches at the start of a word, in any case unless it has a capital letter. */
export const LESSON_TERMS: Readonly<Record<string, readonly string[]>> = {
  'who-is-who': ['control plane node', 'worker node', 'kube-apiserver', 'kubelet', 'container runtime'],
  'three-doors': ['CLI', 'web ui', 'RESTful'],
  'follow-one-request': ['authentication', 'authorization', 'admission control', 'RBAC', 'desired state'],
  'who-may-talk-to-etcd': ['client certificate', 'API server'],
  'scheduler-writes-a-name': ['kube-scheduler', 'nodeName', 'pull'],
  'who-makes-the-pods': ['kube-controller-manager', 'control loop', 'desired state', 'current state', 'replica'],
  'what-is-in-the-store': ['key-value', 'cluster state'],
  'secrets-are-base64': ['base64', 'encryption at rest'],
  'kill-the-etcd-leader': ['Raft', 'consensus algorithm', 'leader election', 'quorum'],
  'lose-quorum': ['quorum', 'majority'],
  'three-meanings-of-leader': ['leader election', 'Lease', 'Raft'],
  'stacked-or-external': ['topology', 'stacked', 'external', 'control plane node'],
  'down-to-the-container': ['CRI', 'container runtime', 'pause container', 'restartPolicy'],
  'node-goes-silent': ['node controller', 'NotReady', 'NoExecute', 'evict'],
  'service-is-a-rule': ['ClusterIP', 'EndpointSlice', 'kube-proxy'],
  'dns-is-an-add-on': ['CoreDNS', 'add-on', 'readiness probe'],
  'add-ons-are-guests': ['add-on', 'metrics'],
  'cloud-controller': ['cloud-controller-manager', 'LoadBalancer'],
  'pods-and-manifests': ['container', 'image', 'manifest', 'declarative', 'desired state', 'kubelet'],
  'labels-and-namespaces': ['selector', 'annotation', 'cluster-scoped'],
  'deployments-and-rollbacks': ['ReplicaSet', 'pod template', 'rolling update', 'revision'],
  services: ['ClusterIP', 'NodePort', 'LoadBalancer', 'EndpointSlice', 'targetPort'],
  'configmaps-and-secrets': ['environment variable', 'volume', 'base64'],
  'probes-and-resources': ['readiness probe', 'liveness probe', 'startup probe', 'request', 'limit', 'throttled'],
  volumes: ['emptyDir', 'PersistentVolumeClaim', 'StorageClass', 'access mode', 'reclaim policy', 'dynamic provisioning'],
  jobs: ['completions', 'parallelism', 'backoffLimit', 'CronJob'],
  'daemonsets-and-statefulsets': ['taint', 'toleration', 'headless Service'],
  'ingress-and-gateway': ['ingress controller', 'GatewayClass', 'listener', 'HTTPRoute'],
  'build-a-cluster': ['preflight', 'control plane endpoint', 'CNI', 'stacked etcd', 'highly available'],
  'upgrade-a-cluster': ['version skew', 'drain', 'cordon', 'PodDisruptionBudget'],
  'replace-an-etcd-member': ['quorum', 'learner', 'peer URL'],
  certificates: ['certificate authority', 'common name', 'CertificateSigningRequest'],
  rbac: ['ServiceAccount', 'RoleBinding', 'ClusterRoleBinding', 'subresource', 'least privilege'],
  'network-policies': ['NetworkPolicy', 'ingress', 'egress', 'default deny'],
  autoscaling: ['HorizontalPodAutoscaler', 'utilization', 'stabilization window', 'metrics-server'],
  'helm-and-kustomize': ['chart', 'release', 'revision', 'base', 'overlay'],
};

/** Terms and facts that fit several lessons, so any core lesson can teach them. */
export const CORE_TERMS: readonly string[] = [
  'declarative',
  'self-healing',
  'reconcil',
  'workload',
  'permission',
  'ownerReferences',
  'highly available',
  'replicat',
  'linearizable',
  'OCI',
  'written in Go',
];
