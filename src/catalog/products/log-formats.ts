import { type LogFormat, withEventTypeRows } from '../../engines/logs/log-format.ts';
import { productsWith } from './catalog.ts';

/** The log formats of all products. Order is irrelevant: the format that matches the most lines of a log wins. */
export const LOG_FORMATS: readonly LogFormat[] = productsWith('log').map(withEventTypeRows);
