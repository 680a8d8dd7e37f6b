/** What the coach says in a lesson. */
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
    needed: 'That isn’t part of this step, so you may not see what the text describes.',
    noQuorum: (running: number, members: number, quorum: number) =>
      `That leaves ${running} of ${members} etcd members. A **quorum** needs ${quorum}, so waiting won’t help.`,
    back: (machine: string) => `${machine} is running again`,
    backWhy: 'This step is about what happens while that machine is down.',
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
    delete: 'Correct the object, or delete it and create it again.',
    reset: 'Correct the value, or reset this step.',
  },
  elsewhere: {
    title: 'You aren’t on the workstation',
    text: (login: string) => `You’re logged in with \`${login}\`, and kubectl found no kubeconfig there. Log out, and then run your command again.`,
  },
  noMatch: {
    title: 'That command changed nothing',
    text: (selector: string, namespace: string) =>
      namespace
        ? `No object in the namespace \`${namespace}\` matches \`${selector}\`.`
        : `No object matches \`${selector}\`.`,
  },
  spoiled: { title: 'A check can’t pass anymore', text: 'Something happened that this check doesn’t allow:' },
  slip: {
    typed: 'You typed',
    expected: 'Expected',
    gap: 'Something is missing here',
    missing: (wanted: string) => `Your command is missing \`${wanted}\``,
    extra: (found: string) => `Your command has an extra \`${found}\``,
    changed: (found: string, wanted: string) => `You typed \`${found}\` instead of \`${wanted}\``,
    machine: (found: string, wanted: string) => `You ran that on \`${found}\` instead of \`${wanted}\``,
    order: 'Your arguments are in a different order',
    backslash: 'Your command has an extra backslash',
    backslashWhy: 'A backslash continues a command only at the end of a line. Leave it out when you type one line.',
    spare: 'You can delete that one.',
    staysChanged: 'The fix doesn’t undo that change.',
    deletesFirst: 'The fix first deletes what you created, and then creates it again.',
  },
  effect: {
    inNamespace: (object: string, namespace: string) => `${object} in the namespace \`${namespace}\``,
    created: (object: string) => `That created the ${object}.`,
    changed: (object: string) => `That updated the ${object}.`,
    deleted: (object: string) => `That deleted the ${object}.`,
  },
  doubt: {
    spelling: (found: string) => `Check the spelling of \`${found}\`, including its case`,
    value: (found: string, wanted: string) => `You typed \`${found}\`, but the task says \`${wanted}\``,
    namespace: (found: string, wanted: string) => `Your command used the namespace \`${found}\`, but the task says \`${wanted}\``,
    machine: (found: string, wanted: string) => `Your command was for \`${found}\`, but the task says \`${wanted}\``,
  },
  misspelled: (found: string, wanted: string) => `You typed \`${found}\`. Did you mean \`${wanted}\`?`,
  skipped: {
    title: (command: string) => `\`${command}\` comes first`,
    text: 'That command hasn’t succeeded in this step yet.',
  },
  leftover: { title: 'Your earlier try is in the way', text: 'This command is right. The fix replaces what the earlier one left.' },
  user: {
    title: '`--user` names a user, not a ServiceAccount',
    text: (name: string) => `Your binding applies to a user named \`${name}\`. A ServiceAccount is a different kind of subject.`,
  },
  blocked: {
    title: 'A PodDisruptionBudget is holding up the drain',
    text: (pod: string) => `The API server refused to evict \`${pod}\`. A drain keeps trying until the budget allows it, or you press Ctrl+C.`,
  },
  notRestarted: {
    title: (machine: string) => `You haven’t restarted the kubelet on \`${machine}\``,
    text: 'You installed its package, but a running kubelet keeps its version until it restarts.',
  },
  failed: {
    title: 'That command failed',
    reasons: {
      'no-command': (name: string) => `The shell has no command named \`${name}\`. Check the spelling, and which machine you’re on.`,
      usage: (name: string) => `This command has no subcommand, flag or resource type named \`${name}\`.`,
      'not-found': (name: string) => `\`${name}\` wasn’t found.`,
      exists: (name: string) => `\`${name}\` already exists, and this command doesn’t change an existing object.`,
      'closed-port': (port: string) =>
        `Nothing listens on the local port ${port}. Check that the server or proxy is still running, and which port it uses.`,
      unreachable: () => 'It couldn’t connect, or it ran out of time.',
      forbidden: () => 'The API server refused the request.',
      invalid: () => 'The object isn’t valid.',
      held: () => 'The package is on hold, so apt doesn’t change its version until you release the hold.',
    },
    notInNamespace: (name: string, namespace: string) => `kubectl looked for \`${name}\` in the namespace \`${namespace}\`, and didn’t find it.`,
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
