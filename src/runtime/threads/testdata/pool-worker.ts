/** Worker entry point for the pool tests. */
import { startToolWorker } from '../tool-worker.ts';
import { poolTools } from './pool-tools.ts';

startToolWorker((name) => poolTools.find(name));
