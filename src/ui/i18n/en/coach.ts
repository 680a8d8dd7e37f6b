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
    text: (object: string) => `This lesson still needs \`${object}\`. A reset brings it back.`,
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
    title: 'That isn’t what this step needs',
    pod: 'The kubelet can’t pull that image',
    delete: 'Correct the object, or delete it and create it again.',
    reset: 'Correct the value, or reset this step.',
  },
  elsewhere: {
    title: 'You aren’t on the workstation',
    text: (login: string) => `You’re still logged in with \`${login}\`. Log out, and then run your command again.`,
  },
  noMatch: {
    title: 'That command changed nothing',
    text: (selector: string, namespace: string) =>
      namespace
        ? `No object in the namespace \`${namespace}\` matches \`${selector}\`.`
        : `No object matches \`${selector}\`. Without \`-n\`, kubectl looks only in your current namespace.`,
  },
  spoiled: { title: 'A check can’t pass anymore', text: 'Something happened that this check doesn’t allow:' },
  failed: {
    title: 'That command failed',
    reasons: {
      'no-command': (name: string) => `The shell has no command named \`${name}\`. Check the spelling, and which machine you’re on.`,
      usage: (name: string) =>
        name
          ? `There’s no subcommand, flag or resource type named \`${name}\`. Check the spelling.`
          : 'The command is missing an argument or a flag.',
      'not-found': (name: string) => `\`${name}\` doesn’t exist. Either the name is misspelled, or it hasn’t been created yet.`,
      exists: (name: string) => `\`${name}\` already exists, so you don’t need to create it again.`,
      'closed-port': (port: string) =>
        `Nothing listens on the local port ${port}. Check that the server or proxy is still running, and which port it uses.`,
      unreachable: () => 'The server didn’t respond. It may be down, or still starting.',
      forbidden: () => 'The API server refused the request. The error message says why.',
      invalid: () => 'The object isn’t valid. The error message names the field.',
      silent: () => 'It exited with an error and printed nothing. For `grep`, that means no line matched.',
      other: () => 'Its last lines of output usually say why.',
    },
    similar: 'Did you mean this command?',
    earlier: 'This command comes first, and it hasn’t run yet:',
    next: 'The step continues with this command:',
  },
  idle: {
    title: 'Need a hand?',
    resume: 'The cluster is paused, so nothing can change.',
    predict: 'This step starts with your prediction. A wrong guess is fine: you’ll see why in a moment.',
    run: 'Run this command next:',
    act: 'You haven’t clicked this step’s button yet.',
    'fast-forward': 'Kubernetes is waiting for a timeout. You don’t have to wait in real time.',
    open: 'This check is still open:',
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
    hint: 'Show a hint',
    resume: 'Resume the cluster',
    predict: 'Go to the question',
  },
};

export const coachTexts = defineTexts('coach', english);
