<!-- The open lesson: its column and its announcements. It's recreated for each session. -->
<script lang="ts">
  import { getViews } from '../../../state/context.ts';
  import LessonAnnouncements from './lesson-announcements.svelte';
  import LessonColumn from './lesson-column.svelte';
  import { LessonView, setLesson } from '../steps/lesson-view.svelte.ts';
  import { PathView } from '../../../state/course/path-view.svelte.ts';

  const views = getViews();
  setLesson(new LessonView(views, views.learning.lesson!));
  const path = new PathView(views);
</script>

<div class="lesson-pane"><LessonColumn {path} /></div>
<LessonAnnouncements />
