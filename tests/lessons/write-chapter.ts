/** `npm run chapter` writes docs/learn/CHAPTER.md, docs/learn/LESSON-LIST.md and docs/learn/COMPETENCIES.md. */
import { writeFileSync } from 'node:fs';
import { taskHeads } from '#lessons';
import { allLessons, chapterOf } from './chapter.ts';
import { competencyPage } from './competency-map.ts';
import { lessonListPage } from './lesson-list.ts';

const lessons = await allLessons();
writeFileSync('docs/learn/CHAPTER.md', chapterOf(lessons));
writeFileSync('docs/learn/LESSON-LIST.md', lessonListPage(lessons));
writeFileSync('docs/learn/COMPETENCIES.md', competencyPage(lessons, await taskHeads()));
