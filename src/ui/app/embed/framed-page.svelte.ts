/** Implements the calls that a host page can make. Error messages aren't translated, because they go to the host's script. */
import type { Emit, FramedPage } from '#embedding';
import type { Lab } from '#lab';
import { languagesOf, switchLanguage } from '#texts/languages.ts';
import { reasonOf } from '#texts/reason-of.ts';
import type { Views } from '../../state/context.ts';
import { THEMES } from '../../state/parameters.ts';
import { dock } from '../dock/dock.svelte.ts';
import { oneOf } from './one-of.ts';
import { hostScenario } from './host-scenario.svelte.ts';
import { hostWorkbench } from '../run-buttons/host-workbench.svelte.ts';
import { progressOf } from './lesson-events.svelte.ts';
import { pageCourse } from '../../state/page-course.ts';

/** Creates the object that handles the host page's calls. Call it within an effect. */
export function framedPage(views: Views, emit: Emit): FramedPage {
  const { lab: view, learning, preferences, startup } = views;
  const waiting: (() => void)[] = [];
  const isDecided = (): boolean => view.phase !== 'starting' || startup.elsewhere !== undefined;
  $effect(() => {
    if (isDecided()) for (const resolve of waiting.splice(0)) resolve();
  });
  async function lab(): Promise<Lab> {
    if (!isDecided()) await new Promise<void>((resolve) => waiting.push(resolve));
    if (!view.lab) throw new Error(view.problem || 'this cluster runs in another tab or frame');
    // Prefer `window.lab`: calls through it count as coming from a script, and resume an embed that is scrolled out of view. Calls through
    // `view.lab` don't.
    return window.lab ?? view.lab;
  }
  const scenario = hostScenario(views, (setup) => emit('scenario', setup));
  return {
    lab,
    scenario: scenario.calls,
    ...hostWorkbench(views, emit, { isSettingUp: scenario.isSettingUp, reveal: () => dock.expand() }),
    setDock(settings) {
      if (!views.parameters.dock) throw new Error('this lab is not a dock: add "dock" to its URL');
      dock.set(settings);
    },
    setTheme: (theme) => preferences.overrideTheme(oneOf(THEMES, theme)),
    setLanguage: (language) => switchLanguage(oneOf(languagesOf(pageCourse()), language), pageCourse()),
    async openLesson(id, step) {
      const { isOwnLesson } = await import('#lessons');
      try {
        const { lessons } = await lab();
        await lessons.list();
        if (!learning.course) throw new Error('a lesson needs a frame of its own, but this one shows the cluster of another frame');
        // Resume a stored attempt rather than discard it, because a host may request its lesson on every page load.
        if (learning.lesson?.lesson.id === id && !learning.attempt?.subject.isResumed) await lessons.open(id, step);
        else await (step === undefined ? learning.course.choose(id) : learning.course.resume(id, step));
      } catch (cause) {
        if (!isOwnLesson(id)) throw cause;
        // Show the reason only inside the lab. It may quote a file of this site, which the host page must not be able to read.
        view.notify(reasonOf(cause), 'bad');
        throw new Error('the lesson cannot be opened; the lab shows why', { cause });
      }
    },
    resume: async () => (await lab()).time.setRate(view.clock.chosenRate),
    async focus(target) {
      const { goTo, leadsSomewhere } = await import('../../features/course/steps/map-targets.ts');
      await (
        await lab()
      ).ready;
      if (/^https?:\/\//.test(target) && views.parameters.panels.includes('browser')) return views.router.browse(target);
      if (!leadsSomewhere(target, views)) throw new Error(`there is no "${target.slice(0, 60)}" to show`);
      goTo(target, views);
    },
    progress: () => progressOf(learning.lesson),
  };
}
