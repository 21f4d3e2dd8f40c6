/**
 * Formats a duration with its measurement error, to matching precision: `270.0 s ± 0.5 s`, `207 s ± 2 s`, `350 ms ± 20
 * ms`.
 */
export function formatMeasuredTime(ms: number, errorMs: number): string {
  const [unit, unitMs] = Math.abs(ms) < 1000 ? ['ms', 1] : ['s', 1000];
  const error = Math.max(errorMs, 1) / unitMs;
  const decimals = Math.max(0, -Math.floor(Math.log10(error)));
  return `${(ms / unitMs).toFixed(decimals)} ${unit} ± ${error.toFixed(decimals)} ${unit}`;
}
