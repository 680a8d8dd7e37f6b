/** The tasks of these domains, played on their clusters. */
// @covers src/lessons
import { testTasks } from './plays.ts';

await testTasks('architecture', 'storage');
