import type { Lab, ApiResponse } from '../lab/server.ts';

export const post = (lab: Lab, path: string, body: object): Promise<ApiResponse> => lab.ask({ method: 'POST', path, body });
