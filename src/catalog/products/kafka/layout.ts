import { arg, text } from '../../../kernel/text.ts';
import type { LayoutRule } from '../layout.ts';

/** `kraft` and `kafka controllers` name the controller quorum, unless the request describes brokers or topics. */
export const listControllers: LayoutRule = ({ name, settings, otherSettings, nodes }) => {
  const isNamed = /^kraft\b|controller/i.test(name) && !/broker/i.test(name);
  const hasTopics = Object.keys(settings).some((each) => !each.startsWith('controller.'));
  const hasBrokers = otherSettings.some((each) => /^broker\./.test(each));
  if (!isNamed || hasTopics || hasBrokers || nodes.some(({ role }) => role !== undefined)) return undefined;
  return {
    readings: [{ nodes: nodes.map((node) => ({ ...node, role: 'controller' })) }],
    note: text`Assumed: the nodes are KRaft controllers. For brokers, pass ${arg('system', 'kafka')}.`,
    detector: 'kafka-kraft',
  };
};
