/** A short lesson on a small cluster, and what a learner types in it: for tests of the places where the lab has to run. */
import type { Lab } from '#lab';
import { until } from './lab-page.ts';

export const STORE_LESSON = 'what-is-in-the-store';

const TYPED = [
  'etcdctl get /registry/pods/ --prefix --keys-only',
  `kubectl create configmap look; kubectl patch configmap look -p '{"data":{"colour":"blue"}}'; etcdctl get /registry/configmaps/default/look`,
  'etcdctl get /registry/minions/worker-1',
  "kubectl exec shop -- sh -c 'echo pizzas > /tmp/orders'; etcdctl get /registry/ --prefix | grep -c pizzas",
];

/** A page or frame of any driver. */
interface Driven {
  evaluate(script: string): Promise<unknown>;
}

/** Resolves when the lesson is prepared. */
export const lessonState = (page: Driven) => page.evaluate('lab.lessons.state()') as ReturnType<Lab['lessons']['state']>;

/** Does the open steps up to the `last`, from 1. */
export async function playStoreLesson(page: Driven, last = TYPED.length): Promise<void> {
  for (let { step } = await lessonState(page); step <= last; step++) {
    await page.evaluate(`lab.run(${JSON.stringify(`source ~/etcdctl.env; ${TYPED[step - 1]}`)})`);
    await until(`step ${step} passes`, () => lessonState(page).then((now) => now.done || now.step > step));
  }
}
