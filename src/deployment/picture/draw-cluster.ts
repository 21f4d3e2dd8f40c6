/** Combines the cluster diagram with the final answer, for `analyze_quorum`, `audit_cluster` and `solve_problem`. */

import { present } from '../../kernel/answer.ts';
import { renderAnswer } from '../../kernel/render-answer.ts';
import { spellText } from '../../kernel/text.ts';
import type { ClusterConclusion, PlanDiagram } from '../../render/diagrams/cluster-data.ts';
import { renderClusterPage, renderClusterSvg } from '../../render/diagrams/cluster-diagram.ts';
import type { Draw } from '../../runtime/registry/define-tool.ts';
import type { DiagramOrReason } from './cluster-diagram.ts';

/** `build` runs only if the caller wants a picture. */
export function drawCluster(build: () => DiagramOrReason | PlanDiagram): Draw {
  return ({ answer, verdict }) => {
    // Without a verdict, the rows would present an assumption as a result.
    const diagram = verdict === 'unknown' ? 'there is no verdict' : build();
    if (typeof diagram === 'string') return { omittedBecause: diagram };
    const conclusion: ClusterConclusion = {
      ...renderAnswer(answer),
      verdict,
      outcome: spellText(answer.outcome),
      notes: [...new Set(present([answer.remedy, ...present(answer.conditions)]).map((each) => spellText(each)))],
    };
    return {
      pictures: {
        cluster_svg: renderClusterSvg(diagram, conclusion),
        page_html: renderClusterPage(diagram, conclusion),
      },
    };
  };
}
