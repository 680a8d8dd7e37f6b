<!-- The open lesson in an embedded lab, without the path around it. Each session has a new one. -->
<script lang="ts">
  import { getViews } from '../../state/context.ts';
  import LessonAnnouncements from '../../features/course/lesson/lesson-announcements.svelte';
  import LessonColumn from '../../features/course/lesson/lesson-column.svelte';
  import { LessonView, setLesson } from '../../features/course/steps/lesson-view.svelte.ts';
  import { PathView } from '../../state/course/path-view.svelte.ts';

  const views = getViews();
  setLesson(new LessonView(views, views.learning.lesson!));
  const path = new PathView(views);
</script>

<div class="compact-lesson"><LessonColumn {path} hasRecap /></div>
<LessonAnnouncements />
