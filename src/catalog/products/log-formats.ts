import { type LogFormat, withEventTypeRows } from '../../engines/logs/log-format.ts';
import { systemsWith } from './catalogue.ts';

/** The log formats of all products. Order is irrelevant: the format that matches the most lines of a log wins. */
export const LOG_FORMATS: readonly LogFormat[] = systemsWith('log').map(withEventTypeRows);
