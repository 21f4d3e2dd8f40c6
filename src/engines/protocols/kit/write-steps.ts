/**
 * One write as steps between the client, `n1` and the other nodes, for a sequence diagram. Nodes that do the same share
 * a lane.
 */

/** A lane of the diagram and how many nodes it stands for. */
export interface Lane {
  readonly name: string;
  readonly nodes: number;
}

export type WriteStep =
  | { readonly kind: 'message'; readonly from: string; readonly to: string; readonly label: string }
  | { readonly kind: 'note'; readonly over: readonly string[]; readonly text: string };

/** `others` are all nodes but `n1`; `quorum` is how many store the write before it is acknowledged. */
export type WriteSteps = (others: readonly Lane[], quorum: number) => readonly WriteStep[];

/** n1 sends the write to all, and answers the client when enough have stored it. */
export function acknowledgedWrite(request: string, answer: string, done: (quorum: number) => string): WriteSteps {
  return (others, quorum) => [
    message('client', 'n1', 'command'),
    ...others.map(({ name, nodes }) => message('n1', name, times(request, nodes))),
    ...acknowledgements(others, quorum - 1, answer),
    { kind: 'note', over: ['n1'], text: done(quorum) },
    message('n1', 'client', 'result'),
  ];
}

/** The first `needed` nodes answer; the others are not waited for. */
function acknowledgements(others: readonly Lane[], needed: number, answer: string): WriteStep[] {
  let missing = needed;
  return others.flatMap(({ name, nodes }) => {
    const answering = Math.min(nodes, missing);
    missing -= answering;
    return answering === 0 ? [] : [message(name, 'n1', times(answer, answering))];
  });
}

export function message(from: string, to: string, label: string): WriteStep {
  return { kind: 'message', from, to, label };
}

export function times(label: string, count: number): string {
  return count === 1 ? label : `${count} × ${label}`;
}
