/** Names the current screen for the browser's tab and history, with the most specific part first. */
import { frameTexts } from '#texts/en/frame.ts';
import { mapTexts } from '#texts/en/map.ts';
import type { Views } from '../../state/context.ts';
import { showsNoCluster, type Router } from '../../state/router/router.svelte.ts';
import { pageCourse } from '../../state/page-course.ts';

function pageName({ stage, scene, replay, dashboard, etcdKey, topicTitle }: Router): string | undefined {
  if (stage === 'dashboard') return [dashboard.plural, dashboard.name].filter(Boolean).join('/');
  if (stage !== 'map') return stage === 'etcd' ? etcdKey : topicTitle;
  if (replay) return frameTexts().replays[replay.of === 'election-steps' ? 'election' : replay.of];
  return scene.show === 'cluster'
    ? undefined
    : `${mapTexts().scenes[scene.show]} ${(scene.show === 'node' || scene.show === 'service' ? scene[scene.show] : '') ?? ''}`.trim();
}

export function tabTitle({ router, learning, panels, parameters }: Views): string {
  const { views } = frameTexts();
  const open = showsNoCluster(router.stage) ? undefined : (learning.lesson?.lesson ?? learning.task?.task)?.title;
  const panel = panels.find(({ name }) => name === router.panel);
  const screen = router.front && router.front !== 'view' ? [views[router.front]] : [panel?.title(), pageName(router), views[router.stage]];
  const assigned = parameters.assignment?.title;
  return [learning.isExam ? views.exam : open, ...screen, assigned, pageCourse()?.title ?? 'Tabernetes'].filter(Boolean).join(' · ');
}
