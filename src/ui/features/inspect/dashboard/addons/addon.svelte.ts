/** One add-on in the present cluster: how it does, and kubectl on its file. */
import { runApiTask } from '../api-task.ts';
import { getViews } from '../../../../state/context.ts';
import { dashboardTexts } from '../../../../i18n/en/dashboard.ts';
import { WatchedList } from '../../../../state/lab/watched-list.svelte.ts';
import { Api } from '../api.svelte.ts';
import { getDashboard, type AnyObject } from '../context.ts';
import { Task } from '../../../../components/task.svelte.ts';
import { follow } from '../follow.svelte.ts';
import { resourceOf, watchPath } from '../resources.ts';
import { ADDONS, phaseOf, type AddonName, type AddonPhase } from './addons.ts';

/** Made while a component begins, and watched for as long as that lasts. */
export class Addon {
  readonly #lab = getViews().lab;
  readonly #api = getDashboard().api;
  readonly task = new Task();
  readonly name: AddonName;
  readonly list: WatchedList<AnyObject>;

  constructor(name: AddonName) {
    const sign = ADDONS[name];
    this.name = name;
    this.list = new WatchedList(watchPath(resourceOf(sign.plural)!, sign.namespace, sign.name), this.#lab);
    // As the administrator: an account may be allowed to use an add-on without seeing its Deployment.
    follow(() => this.list, new Api(this.#lab));
  }

  get phase(): AddonPhase {
    return this.list.state === 'waiting' ? 'unknown' : phaseOf(this.list.all[0]);
  }

  line(verb: 'apply' | 'delete'): string {
    return `kubectl ${verb} -f ~/addons/${this.name}.yaml${verb === 'delete' ? ' --ignore-not-found' : ''}`;
  }

  /** Runs the line on the workstation as the dashboard's account, so that the student's edits of the file count. */
  run(verb: 'apply' | 'delete'): Promise<void> {
    // That account would lose its rights halfway, and leave the rest behind.
    if (verb === 'delete' && this.name === 'dashboard' && this.#api.user === 'system:serviceaccount:dashboard:admin') this.#api.user = '';
    return runApiTask(this.task, this.#api, this.line(verb), async () => {
      const { lab } = this.#lab;
      if (!lab) throw new Error(dashboardTexts().noCluster);
      const { exitCode, stderr } = await lab.run(this.#api.asUser(this.line(verb)), { session: `addon-${this.name}` });
      // A refusal comes once for each object; the first says it all.
      if (exitCode !== 0) throw new Error(stderr.split(/\n(?=Error from server)/)[0]);
    });
  }
}
