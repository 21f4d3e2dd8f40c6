/**
 * The sequence diagram of one write, between the client, `n1` and the other nodes. Nodes that behave identically share
 * a lane.
 */

/** A diagram lane and the number of nodes that it represents. */
export interface Lane {
  readonly name: string;
  readonly nodes: number;
}

export type WriteStep =
  | { readonly kind: 'message'; readonly from: string; readonly to: string; readonly label: string }
  | { readonly kind: 'note'; readonly over: readonly string[]; readonly text: string };

/**
 * `others` is every node except `n1`. `quorum` is the number of nodes that store the write before it is acknowledged.
 */
export type WriteSteps = (others: readonly Lane[], quorum: number) => readonly WriteStep[];

/** n1 sends the write to all nodes and responds to the client once a quorum has stored it. */
export function acknowledgedWrite(
  request: string,
  reply: string,
  describeCommit: (quorum: number) => string,
): WriteSteps {
  return (others, quorum) => [
    message('client', 'n1', 'command'),
    ...others.map(({ name, nodes }) => message('n1', name, times(request, nodes))),
    ...acknowledgements(others, quorum - 1, reply),
    { kind: 'note', over: ['n1'], text: describeCommit(quorum) },
    message('n1', 'client', 'result'),
  ];
}

/** Shows the replies of the first `needed` nodes only, because n1 does not wait for the rest. */
function acknowledgements(others: readonly Lane[], needed: number, reply: string): WriteStep[] {
  let missing = needed;
  return others.flatMap(({ name, nodes }) => {
    const replying = Math.min(nodes, missing);
    missing -= replying;
    return replying === 0 ? [] : [message(name, 'n1', times(reply, replying))];
  });
}

export function message(from: string, to: string, label: string): WriteStep {
  return { kind: 'message', from, to, label };
}

export function times(label: string, count: number): string {
  return count === 1 ? label : `${count} × ${label}`;
}
