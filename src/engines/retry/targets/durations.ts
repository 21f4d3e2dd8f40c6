/** Formats durations for target configurations. */

/** `0.05s`, as in the JSON form of protobuf and in YAML for Envoy and Istio. */
export function seconds(ms: number): string {
  return `${trimZeros((ms / 1000).toFixed(9))}s`;
}

function trimZeros(decimal: string): string {
  return decimal.replace(/\.?0+$/, '');
}
