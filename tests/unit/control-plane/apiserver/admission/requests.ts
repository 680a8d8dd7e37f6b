import type { Lab, Told } from '../lab/server.ts';

export const post = (lab: Lab, path: string, body: object): Promise<Told> => lab.ask({ method: 'POST', path, body });
