/** Settings are graded by running real clients and proxies with their timeouts. */
import { testAnswerKeys } from './testdata/answer-keys.ts';

testAnswerKeys('settings');
