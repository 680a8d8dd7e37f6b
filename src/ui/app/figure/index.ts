/**
 * Shows `?figure=NAME` in place of the page. It has none of the page's stores, and so it stores nothing.
 * Start reading at figure-state.svelte.ts.
 */
import { mount } from 'svelte';
import { onOtherFigureStarted, announceFigureStart } from '#embedding';
import { completeSpec, withCourseVersion, withExplicitVersion, type ClusterSpec } from '#spec';
import { ignoreFailure } from '#stdlib';
import { nearestLanguage, switchLanguage } from '#texts/languages.ts';
import { describeCluster } from '../../model/described-cluster.ts';
import { decodePicture } from '../../model/map-picture.ts';
import { pageCourse } from '../../state/page-course.ts';
import { THEMES, type PageParameters } from '../../state/parameters.ts';
import { Preferences } from '../../state/preferences/preferences.svelte.ts';
import { oneOf } from '../embed/one-of.ts';
import FigurePage from './figure-page.svelte';
import type { FigureLab } from './figure-run.svelte.ts';
import { FigureState } from './figure-state.svelte.ts';
import { isBuiltIn, loadHead, loadLesson } from './load-figure.ts';
import { serveFigureParent } from './serve-parent.ts';

interface Clusters {
  /** `isOwn` means that it's for a teacher's figure, which gets the files of their course. */
  open(spec: Partial<ClusterSpec>, isOwn: boolean): Promise<FigureLab>;
  preparedPicture(spec: Partial<ClusterSpec>): Promise<string | undefined>;
}

async function loadFigure(name: string, kubernetesVersion: string | undefined, clusters: Clusters): Promise<FigureState> {
  const head = await loadHead(name, new URLSearchParams(location.search));
  const course = isBuiltIn(name) ? undefined : pageCourse();
  const spec = withExplicitVersion(course ? withCourseVersion(head.cluster, course) : head.cluster, kubernetesVersion);
  // A prepared cluster's own picture has the leaders where the running one will have them.
  const picture = await ignoreFailure(clusters.preparedPicture(spec), 'the figure then draws its spec');
  return new FigureState(head, {
    spec,
    still: decodePicture(picture) ?? describeCluster(completeSpec(spec)),
    loadLesson: () => loadLesson(name),
    openLab() {
      announceFigureStart();
      return clusters.open(spec, !isBuiltIn(name));
    },
  });
}

export async function mountFigure(target: HTMLElement, name: string, parameters: PageParameters, clusters: Clusters): Promise<void> {
  const loaded = await loadFigure(name, parameters.spec.kubernetesVersion, clusters).catch((error: unknown) => ({ error }));
  const figure = loaded instanceof FigureState ? loaded : undefined;
  const preferences = new Preferences(parameters);
  target.replaceChildren();
  mount(FigurePage, { target, props: { figure: loaded, preferences, parameters } });
  onOtherFigureStarted(() => figure?.rest());
  if (parent === window) return;
  serveFigureParent(parameters, {
    lab: () => (figure?.lab ? Promise.resolve(figure.lab) : Promise.reject(new Error("this figure's cluster isn't running"))),
    setTheme: (theme) => preferences.overrideTheme(oneOf(THEMES, theme)),
    async setLanguage(language) {
      await switchLanguage(nearestLanguage(language, pageCourse()), pageCourse());
      if (figure) await figure.translate(await loadHead(name, new URLSearchParams(location.search)));
    },
  });
}
