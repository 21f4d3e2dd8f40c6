/** Formats the result of `check_specification` with the summary lines and the exit status of TLC. */
import type { SpecificationResult } from '../../../../tools/check-specification/schema.ts';
import { formatList } from '../../../kernel/format.ts';
import type { TlcCall } from './tlc-arguments.ts';

/** The tool provides the statuses of violations and evaluation errors. */
export const TLC_EXIT = { success: 0, specification: 150, configuration: 151, tooLarge: 152, error: 255 } as const;

export function tlcOutput(
  result: SpecificationResult,
  call: TlcCall,
): { readonly text: string; readonly status: number } {
  const { states, simulation, actions = [], never_fired: neverFired = [] } = result;
  const { lines, status } = conclusionOf(result, call);
  if (call.printsCoverage === true)
    lines.push(
      ...actions.map(
        ({ action, line, module, generated }) => `<${action} line ${line} of module ${module}>: ${generated}`,
      ),
    );
  if (simulation !== undefined)
    lines.push(`The number of states generated: ${simulation.generated}`, `Simulation using seed ${simulation.seed}`);
  else if (states !== undefined)
    lines.push(
      `${states.generated} states generated, ${states.distinct} distinct states found, ${states.waiting} states left on queue.`,
      `The depth of the complete state graph search is ${states.depth}.`,
    );
  // A simulation, and a search that never left its initial states, name these actions in the summary.
  const isInSummary = neverFired.length === 0 || simulation !== undefined || (states?.depth ?? 0) <= 1;
  const dead = isInSummary ? '' : ` ${formatList([...new Set(neverFired.map(({ action }) => action))])} never fired.`;
  return { text: [...lines, `quorate: ${result.summary}${dead}`].join('\n'), status };
}

function conclusionOf(
  result: SpecificationResult,
  call: TlcCall,
): { readonly lines: string[]; readonly status: number } {
  const { tlc_error: violation, errors, stopped_by: limit, limit_kind: limitKind } = result;
  if (violation !== undefined) return { lines: [violation.text], status: violation.exit_code };
  if (errors !== undefined) {
    const lines = errors.map(
      ({ message, line, column, module, line_text: source }) =>
        `Error: ${message} (line ${line}, col ${column} of ${module})\n${source}`,
    );
    const isConfiguration = errors.every(
      ({ module = '', kind }) => /\.cfg$|^CONFIG /.test(module) || kind === 'missing_constant',
    );
    if (isConfiguration) return { lines, status: TLC_EXIT.configuration };
    return { lines: [...lines, 'Error: Parsing or semantic analysis failed.'], status: TLC_EXIT.specification };
  }
  if (limit === undefined)
    return {
      lines: call.input.simulate === true ? [] : ['Model checking completed. No error has been found.'],
      status: TLC_EXIT.success,
    };
  if (call.stopAfterMs !== undefined && limitKind === 'time')
    return { lines: ['Stopped by stopAfter. No error has been found so far.'], status: TLC_EXIT.success };
  if (limitKind === 'memory' || limitKind === 'states')
    return { lines: [`Error: ${limit}. -Xmx sets the memory limit.`], status: TLC_EXIT.tooLarge };
  return { lines: [`Error: ${limit}.`], status: TLC_EXIT.error };
}
