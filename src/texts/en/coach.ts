/** The texts of the lesson coach. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  label: 'Coach',
  dismiss: 'Dismiss',
  reset: 'Reset this step',
  notGraded: 'Your prediction isn’t graded on this run.',
  machine: {
    off: (machine: string) => `${machine} is off`,
    frozen: (machine: string) => `${machine} is frozen`,
    removed: (machine: string) => `${machine} has been removed`,
    instead: (machines: string) => `This step only takes down ${machines}.`,
    other: 'This step’s solution puts its fault on another machine.',
    needed: 'That isn’t part of this step, so you may not see what the text describes.',
    noQuorum: (running: number, members: number, quorum: number) =>
      `That leaves ${running} of ${members} etcd members. A **quorum** needs ${quorum}.`,
    back: (machine: string) => `${machine} is running again`,
    backWhy: 'That machine was down when this step began, so you may not see what the text describes.',
  },
  component: {
    frozen: (component: string, machine: string) => `${component} on ${machine} is frozen`,
    stopped: (component: string, machine: string) => `${component} on ${machine} is stopped`,
  },
  fault: {
    link: (machine: string) => `${machine} has a network fault`,
    disk: (machine: string) => `${machine} has a disk fault`,
    clock: (machine: string) => `The clock on ${machine} is wrong`,
    certificates: (machine: string) => `The certificates on ${machine} have expired`,
    client: () => 'A noisy client is flooding the API server',
  },
  deleted: {
    title: (name: string) => `${name} has been deleted`,
    text: (object: string) => `If you didn’t mean to delete \`${object}\`, a reset brings it back.`,
  },
  misnamed: {
    title: (name: string, wanted: string) => `You typed ${name}. The lesson needs ${wanted}.`,
    text: (object: string, wanted: string) => `You created \`${object}\`, but this lesson looks for the name \`${wanted}\`.`,
    again: 'Delete it, and then create it with the right name.',
  },
  misplaced: {
    title: (name: string, namespace: string) => `You created ${name} in the namespace ${namespace}`,
    text: 'This lesson doesn’t use that namespace, so its commands won’t find the object there.',
  },
  mismatch: {
    title: 'The check expects something else',
    pod: 'The kubelet can’t pull that image',
    delete: 'Change the value in the cluster. To start over instead, delete your object.',
    reset: 'Correct the value, or reset this step.',
  },
  elsewhere: {
    title: 'You aren’t on the workstation',
    text: (login: string) =>
      `You’re logged in with \`${login}\`, and kubectl found no kubeconfig there. Log out, and then run your command again.`,
  },
  noMatch: {
    title: 'That command changed nothing',
    text: (selector: string, namespace: string) =>
      namespace ? `No object in the namespace \`${namespace}\` matches \`${selector}\`.` : `No object matches \`${selector}\`.`,
  },
  spoiled: {
    noQuorum: 'etcd has lost its quorum, because too many members are down at once',
    title: 'A check can’t pass anymore',
    text: 'Something happened that this check doesn’t allow:',
  },
  slip: {
    typed: 'You typed',
    expected: 'Expected',
    gap: 'Something is missing here',
    missing: (wanted: string) => `Your command is missing \`${wanted}\``,
    namespace: (flag: string) => `Your command is missing the namespace: \`${flag}\``,
    shorter: (wanted: string) => `That ran, but the step’s command also has \`${wanted}\``,
    varied: (found: string, wanted: string) => `That ran, but the step’s command has \`${wanted}\` where yours has \`${found}\``,
    extra: (found: string) => `Your command has an extra \`${found}\``,
    changed: (found: string, wanted: string) => `You typed \`${found}\` instead of \`${wanted}\``,
    machine: (found: string, wanted: string) => `You ran that on \`${found}\` instead of \`${wanted}\``,
    quotes: (found: string) => `Your command is missing the quotes around \`${found}\``,
    order: 'Your arguments are in a different order',
    space: (rest: string) => `Your command has an extra space before \`${rest}\``,
    backslash: 'Your command has an extra backslash',
    indentation: (key: string, parent: string) => `\`${key}\` has to be indented directly under \`${parent}\``,
    backslashWhy: 'A backslash continues a command only at the end of a line. Leave it out when you type one line.',
    unquoted: 'Without quotes around the whole command, `ssh` sends only its first part.',
    spare: 'You can delete that one.',
    staysChanged: 'If it changed anything there, the fix doesn’t undo that.',
    deletesFirst: 'The fix first deletes what you created, and then creates it again.',
  },
  effect: {
    inNamespace: (object: string, namespace: string) => `${object} in the namespace \`${namespace}\``,
    inAll: (count: string) => `It affected ${count} objects in all.`,
    created: (object: string) => `That created the ${object}.`,
    changed: (object: string) => `That ran against the ${object}.`,
    deleted: (object: string) => `That deleted the ${object}.`,
  },
  manifest: (machine: string, file: string) => `The kubelet on \`${machine}\` rejected \`${file}\` as an invalid manifest`,
  note: {
    undo: () => 'Without `--to-revision`, `rollout undo` goes back only one revision',
    secondUndo: () => 'A second `rollout undo` takes back the first. `--to-revision` chooses a revision.',
    key: (key: string) =>
      `etcd has no key \`${key}\`. Most keys have the form \`/registry/PLURAL/NAMESPACE/NAME\`, or no namespace if the object has none.`,
    revision: (key: string) => `etcd returned nothing for \`${key}\` at that revision. At the revision of a delete, a key is already gone.`,
    repeated: (flag: string) =>
      `kubectl ignored \`${flag}\`, because a second such flag replaces the first. Use the flag only once. A list takes commas.`,
    quoted: (command: string) => `In quotes, \`${command}\` is one word, so the container takes all of it as a program’s name`,
    unquoted: (redirection: string) =>
      `Your own shell handled \`${redirection}\`. To send it with \`ssh\`, put quotes around the whole command.`,
    expanded: (name: string) =>
      `Your own shell replaced \`$${name}\` before kubectl ran. \`printenv ${name}\` reads the container’s variable.`,
    annotation: (pair: string) => `You added \`${pair}\` as an annotation, which isn’t a label`,
    format: () => 'Without `-o yaml`, the file gets kubectl’s usual output instead of a manifest',
    lateFlag: (flag: string) => `\`${flag}\` comes after \`--\`, so it went to the container instead of kubectl`,
    splitFlag: (flag: string) => `\`${flag}\` has a space after its dashes, so kubectl read it as the container’s command`,
    subject: () => 'Your subject has no `O=`. Kubernetes reads the user from `CN`, and the groups from `O`.',
    folder: (path: string) => `The file went to \`${path}\`, but the kubelet reads \`/etc/kubernetes/manifests\``,
    help: (verb: string) => `etcdctl has no command \`${verb}\`, so it only printed its help`,
    server: () => 'Without `--server`, kubectl uses the address in its kubeconfig',
    unapplied: (file: string) => `Changes in \`${file}\` reach the cluster only when you apply them`,
    otherPath: (path: string) => `Your patch set \`${path}\`. Check whether the task needs that value under another field.`,
    overwritten: (name: string) => `That updated the existing object \`${name}\`. To add a second one, give it another \`metadata.name\`.`,
    printed: () => 'Without `-i`, sed prints the result and leaves the file unchanged',
    token: () => 'If your kubeconfig has a valid client certificate, the API server uses that and ignores `--token`',
    mirror: (pod: string) => `You deleted \`${pod}\`. Deleting a static pod’s mirror doesn’t stop or restart its container.`,
    unfinished: (name: string) => `That ran. The step’s command continues with \`${name}\`.`,
    replaced: () => 'A controller replaces a deleted pod, unless its workload has been scaled down',
    anonymous: () => 'The API server found no credentials in your request, so it treated it as anonymous',
    field: (field: string) => `The API server ignored \`${field}\`, because the object has no field at that path`,
  },
  doubt: {
    differs: (found: string) => `Your command is close to a solution, but differs from it at \`${found}\``,
    incomplete: () => 'Your command is close to a solution, which has something more at the marked gap',
    place: (found: string) => `You ran that on \`${found}\`. A solution runs it on another machine.`,
    kind: (found: string, wanted: string) => `You typed \`${found}\`, but the task’s object has the type \`${wanted}\``,
    swapped: (one: string, other: string) => `The values in \`${one}\` and \`${other}\` are swapped`,
    file: (found: string, wanted: string) => `You used \`${found}\`. Did you mean your file \`${wanted}\`?`,
    spelling: (found: string) => `Check the spelling of \`${found}\`, including its case`,
    value: (found: string, wanted: string) => `You typed \`${found}\`, but the task says \`${wanted}\``,
    namespace: (found: string, wanted: string) => `Your command used the namespace \`${found}\`, but the task needs \`${wanted}\``,
    machine: (found: string, wanted: string) => `Your command was for \`${found}\`, but the task says \`${wanted}\``,
  },
  misspelled: (found: string, wanted: string) => `You typed \`${found}\`. Did you mean \`${wanted}\`?`,
  skipped: {
    title: (command: string) => `\`${command}\` comes first`,
    text: 'The step lists that command before yours.',
  },
  early: {
    title: (command: string) => `You ran \`${command}\` before the cluster was ready for it`,
    wait: (waiting: string) => `${waiting}. Run the command again after that.`,
    again: 'The cluster is ready now, so run the command again.',
    reset: 'If the checks don’t pass, reset the step. The command’s **Run** button waits for the right moment.',
  },
  tooEarly: {
    title: 'This step’s button comes before that command',
    text: 'Click the button, and then run the command again. If that doesn’t pass the step, reset it.',
  },
  leftover: { title: 'Your earlier try is in the way', text: 'This command is right. The fix replaces what the earlier one left.' },
  user: {
    title: '`--user` names a user, not a ServiceAccount',
    text: (name: string) => `Your binding applies to a user named \`${name}\`. A ServiceAccount is a different kind of subject.`,
  },
  blocked: {
    title: 'A PodDisruptionBudget is holding up the drain',
    text: (pod: string) =>
      `The API server refused to evict \`${pod}\`. A drain keeps trying until the budget allows it, or you press Ctrl+C.`,
  },
  pending: {
    'not-started': {
      title: (unit: string, machine: string) => `\`${unit}\` on \`${machine}\` is enabled, but not started`,
      text: 'Enabling a unit only makes systemd start it at the next boot.',
    },
    'not-retried': {
      title: (unit: string, machine: string) => `\`${unit}\` on \`${machine}\` hasn’t been started since your change`,
      text: (path: string) => `\`${path}\` changed after the unit couldn’t start, and systemd won’t try again by itself.`,
    },
    'not-reloaded': {
      title: (unit: string, machine: string) => `The unit \`${unit}\` on \`${machine}\` changed after systemd read it`,
      text: (path: string) => `systemd ignores your change to \`${path}\` until it reloads its unit files.`,
    },
    changed: {
      title: (unit: string, machine: string) => `\`${unit}\` on \`${machine}\` is still running with its old settings`,
      text: (path: string) => `\`${path}\` changed after the program started, and the program doesn’t watch that file.`,
    },
    'cgroup-driver': {
      title: (_unit: string, machine: string) => `The kubelet and containerd on \`${machine}\` use different cgroup drivers`,
      text: (path: string) => `The kubelet asks containerd for the driver in \`${path}\` only when it starts. Restart the kubelet.`,
    },
    copied: {
      title: (unit: string, program: string) => `The unit \`${unit}\` runs \`${program}\``,
      text: (path: string, program: string) =>
        `\`${path}\` has the same \`ExecStart\` as the unit \`${program}\`. That line chooses the program, and the file’s name doesn’t.`,
    },
    'not-copied': {
      title: (source: string) => `You changed \`${source}\` only on the workstation`,
      text: (path: string, machine: string) => `\`${machine}\` has its own copy, \`${path}\`, which is still the old version.`,
    },
  },
  notRestarted: {
    title: (machine: string) => `Have you restarted the kubelet on \`${machine}\`?`,
    text: 'You installed its package, but a running kubelet keeps its version until it restarts.',
  },
  failed: {
    title: 'That command failed',
    reasons: {
      'no-command': (name: string) => `The shell has no command named \`${name}\`. Check the spelling, and which machine you’re on.`,
      usage: (name: string) => `This command has no subcommand or flag named \`${name}\`.`,
      'not-found': (name: string) => `\`${name}\` wasn’t found.`,
      exists: (name: string) =>
        `\`${name}\` already exists, and this command doesn’t change an existing object. Edit that one, or delete it first if it’s your earlier try.`,
      'closed-port': (port: string) =>
        `Nothing listens on the local port ${port}. Check that the server or proxy is still running, and which port it uses.`,
      unreachable: () => 'The server was unavailable, or the command ran out of time.',
      forbidden: () => 'The server refused the request.',
      invalid: () => 'The object isn’t valid.',
      'no-kind': (name: string) =>
        `kubectl read \`${name}\` as a resource type, and found no such type. If it’s a name, put its type in front, as in \`TYPE/NAME\`.`,
      'no-flag': (name: string) => `The error points to the flag \`--${name}\`, which your command doesn’t set.`,
      'no-file-flag': () => 'Put `-f` in front of a manifest’s file name.',
      'no-dashes': () => 'Put `--` in front of the command that the container should run.',
      'no-name': () => 'Your command is missing the object’s name.',
      'many-names': (name: string) =>
        `kubectl read ${name} words as names, but it takes only one. Each value needs its flag, and quotes if it has spaces.`,
      'no-pair': () => 'Write the key and its value as `key=value`, without spaces.',
      'no-effect': () => 'A taint has the form `key=value:Effect`. Its effect is `NoSchedule`, `PreferNoSchedule` or `NoExecute`.',
      'no-account': () => 'Write the ServiceAccount with its namespace, as in `--serviceaccount=NAMESPACE:NAME`.',
      'no-container': (name: string) => `The pod has no container named \`${name}\`. \`kubectl describe\` lists its containers.`,
      'no-revision': (name: string) => `There’s no revision ${name}. \`kubectl rollout history\` lists the current numbers.`,
      'no-namespace': (name: string) => `The namespace \`${name}\` doesn’t exist. Check its name, or create it first.`,
      'no-folder': (name: string) => `The folder for \`${name}\` doesn’t exist on this machine. \`mkdir -p\` creates a folder.`,
      'no-machine': (name: string) => `There’s no machine named \`${name}\`.`,
      'no-host': (name: string) =>
        `The pod couldn’t resolve \`${name}\`. Either the name doesn’t exist, or the pod can’t reach DNS. A Service in another namespace has the name \`SERVICE.NAMESPACE\`.`,
      'outside-pod': (name: string) => `This machine couldn’t resolve \`${name}\`. The names of Services work only inside pods.`,
      'on-node': (name: string) =>
        `You ran that on the workstation, which has no \`${name}\`. Use \`ssh\` to run it on one of the cluster’s machines.`,
      'no-certificates': () =>
        'etcdctl couldn’t connect. Check `--endpoints`, `--cacert`, `--cert` and `--key`, or their variables in this shell.',
      kustomization: () => '`-f` reads plain manifests. For a kustomization, use `-k` with its folder.',
      yaml: (name: string) => `The YAML has a syntax error near line ${name}. Check the indentation, colons and brackets.`,
      json: () =>
        'The input couldn’t be read as the expected JSON. Check its brackets and double quotes. On a command line, it needs single quotes around it.',
      'no-field': (name: string) => `This kind of object has no field \`${name}\`. Check its spelling and its indentation.`,
      'no-version': (name: string) => `The cluster has no kind \`${name}\` in that \`apiVersion\`. \`kubectl api-resources\` lists both.`,
      'field-type': (name: string) => `\`${name}\` has the wrong type. Check whether it takes a list, a map, a number or a string.`,
      required: (name: string) => `The object needs the field \`${name}\`.`,
      immutable: () => 'You tried to change a field that can’t be edited after the object is created.',
      conflict: () => 'The object has changed since your copy was read, so your `resourceVersion` is out of date.',
      schedule: () =>
        'The schedule isn’t valid. It takes five fields in this order: minute, hour, day of the month, month and day of the week.',
      quantity: () => 'A quantity couldn’t be read. Write CPU like `250m`, and memory or storage like `64Mi` or `1Gi`.',
      value: (name: string) => `The value of \`${name}\` isn’t allowed.`,
      'no-record': (name: string) =>
        `This machine couldn’t resolve \`${name}\`. To test a host rule, send the request to an address, and put the name in its \`Host\` header.`,
      refused: (name: string) =>
        `Nothing accepted the connection on port ${name}. Common causes are a wrong address or port, a server that is down, and a Service that is very new or has no ready pod.`,
      'other-ca': () => 'One side doesn’t trust the other’s certificate. The CA file and the certificates have to belong to the same CA.',
      variable: (name: string) =>
        `\`${name}\` is set in this shell, and etcdctl doesn’t accept its flag as well. Change the variable instead.`,
      'no-id': (name: string) =>
        `\`${name}\` isn’t an ID that this command knows. Copy a current ID from the list. A name doesn’t work here.`,
      'no-package': (name: string) =>
        `This machine’s package lists have no version \`${name}\`. \`apt-cache madison\` shows the exact versions. If the whole minor version is missing, check the repository and run \`apt-get update\`.`,
      'other-name': () => 'The URL names one object, and the file names another.',
      'no-path': () => 'The API server has nothing at that path. Check its API group, its namespace, the plural of the type, and the name.',
      'no-type': (kind: string) =>
        `\`kubectl create ${kind}\` needs a type before the name, as in \`secret generic\` or \`service nodeport\`.`,
      'no-selector': (name: string) => `kubectl read \`${name}\` as a name. To select objects by label, put \`-l\` in front of it.`,
      'no-objects': () => 'Your command doesn’t say which objects it’s for. Add a name, a selector with `-l`, or `--all`.',
      'kind-as-name': (name: string) => `kubectl read \`${name}\` as a name. This command takes only the name, or \`${name}/NAME\`.`,
      base64: () => 'That field takes base64, and your value isn’t valid base64. Encode it first.',
      'no-manifest': () => 'The input has no manifest in it. If it comes from kubectl, that command needs `-o yaml`.',
      'run-file': () => '`kubectl run` doesn’t read manifests. Use `kubectl apply -f` for a file.',
      number: (flag: string) => `\`${flag}\` takes a whole number, with no unit or other text.`,
      'port-range': (port: string) => `${port} can’t be a node port. The default range is 30000 to 32767.`,
      'port-taken': (port: string) => `A Service already has the node port ${port}. \`kubectl get services -A\` shows which one.`,
      'node-port': (port: string) =>
        `\`localhost\` is your workstation, which isn’t a node. A node port such as ${port} is open on the nodes.`,
      choice: (value: string) => `\`${value}\` isn’t one of the values that the error lists for this field. They’re case-sensitive.`,
      compacted: () => 'That revision is too old: etcd has already compacted it.',
      future: () => 'That revision is higher than etcd’s current one.',
      'no-admin': () => 'kubeadm couldn’t load an admin kubeconfig on this machine. Run that on a working control plane node.',
      'no-token': () => 'This command takes a token or its ID. `kubeadm token list` shows them.',
      paused: () => 'The Deployment is paused. `kubectl rollout resume` comes first.',
      'no-program': (name: string) => `The container has no program named \`${name}\`.`,
      'no-unit': (name: string) =>
        `With kubeadm, \`${name}\` is a static pod, not a systemd service. The kubelet runs it while its manifest is in \`/etc/kubernetes/manifests\`.`,
      'no-user': (name: string) => `\`--user\` takes an entry in your kubeconfig, which has none named \`${name}\`.`,
      'no-member': () => 'No member has that ID. `etcdctl member list` shows the IDs in its first column.',
      'plain-http': () => 'That server uses TLS, so its URL has to start with `https://`.',
      'no-port': (host: string) => `The address \`${host}\` has no port. The API server listens on 6443.`,
      'other-key': () => 'The private key doesn’t belong to the client certificate.',
      'no-scale': () => '`kubectl scale` doesn’t work on that kind of object. It’s for Deployments, ReplicaSets and StatefulSets.',
      'fixed-pod': () =>
        'An edit or a patch can’t change that field in an existing pod. The error lists the few fields that it can change.',
      indentation: (path: string) =>
        `This kind of object has no \`${path}\`. Check that key’s indentation, and which field it belongs under.`,
      'no-method': () =>
        'That URL doesn’t accept this HTTP method. Check how the path ends: with a type, an object’s name, or a subresource such as `/scale`, which can’t be deleted.',
      'media-type': () =>
        'The `Content-Type` header is missing or wrong. A patch needs a type such as `application/merge-patch+json`, and a whole object needs `application/json`.',
      'no-source': (name: string) =>
        `The source \`${name}\` wasn’t found. Check the path and the machine, and whether you’ve already moved the file.`,
      'short-version': (name: string) =>
        `\`${name}\` isn’t a package version. apt needs the suffix, such as \`-1.1\`, and no \`v\` in front. \`apt-cache madison\` shows the exact versions.`,
      'set-up': () =>
        'kubeadm found signs of an earlier run on that machine. If it’s the right machine and you want to start over, run `kubeadm reset` there.',
      'patch-file': () => 'That file is a patch, not a whole manifest. `kubectl patch` reads it with `--patch-file`.',
      'patch-type': () => 'This object doesn’t accept that type of patch. For a custom resource, use `--type=merge`.',
      unverified: () =>
        'The server responded, but its certificate couldn’t be verified. Check that your kubeconfig or CA file is this cluster’s, and the certificate’s names and dates.',
      'no-discovery': () => '`kubeadm join` needs the API server’s address, a token and the CA’s hash.',
      'no-shared-keys': () => 'That machine lacks the cluster’s CA files. With `--certificate-key`, kubeadm downloads them.',
      'in-script': (name: string) => `The script tried to run \`${name}\`, which isn’t a command there. Check what’s in the file.`,
      'no-ssh': (name: string) => `ssh couldn’t reach \`${name}\`. Check whether that machine is off, frozen or disconnected.`,
      'no-value': () => '`etcdctl put` takes the key and the value as two arguments, with a space between them.',
      preflight: () => 'One of kubeadm’s preflight checks failed. Each `[ERROR]` line names something to fix on that machine.',
      'on-worker': () => 'That subcommand is for a control plane node. A worker node uses `kubeadm upgrade node`.',
      'no-page': () => 'The server responded, but it has nothing at that URL. Check the path, the host and the port.',
      held: () => 'The package is on hold, so apt doesn’t change its version until you release the hold.',
    },
    notInNamespace: (name: string, namespace: string) =>
      `kubectl looked for \`${name}\` in the namespace \`${namespace}\`, and didn’t find it.`,
  },
  idle: {
    title: 'Need a hand?',
    resume: 'The cluster is paused, so nothing can change.',
    predict: 'This step starts with your prediction. A wrong guess is fine: you’ll see why in a moment.',
    run: 'Run this command next:',
    act: 'You haven’t clicked this step’s button yet.',
    'fast-forward': 'This step can take a while. You don’t have to wait in real time.',
  },
  fixes: {
    resetEarlier: (step: number) => `Go back to step ${step}`,
    'power-on': (name: string) => `Power on ${name}`,
    unfreeze: (name: string) => `Thaw ${name}`,
    start: (name: string) => `Start ${name}`,
    delete: (name: string) => `Delete ${name}`,
    'fast-forward': 'Fast-forward',
    run: 'Run it',
    act: 'Click it for me',
    paste: 'Paste the fix into the terminal',
    logOut: 'Paste exit to log out first',
    resume: 'Resume the cluster',
    predict: 'Go to the question',
  },
};

export const coachTexts = defineTexts('coach', english);
