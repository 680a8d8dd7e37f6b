/** The tasks of these domains, played on their clusters. */
// @covers src/images/agnhost/webhook.ts
// @covers src/lessons
import { testTasks } from './plays.ts';

await testTasks('troubleshooting');
