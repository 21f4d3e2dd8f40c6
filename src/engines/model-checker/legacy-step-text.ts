/** Step descriptions are also inputs (`first_steps`) and appear in checkpoints, so their 0.1.0 wording stays valid. */
const REWRITES: readonly (readonly [legacy: RegExp, current: string])[] = [
  [/^the timer (\S+) of (.+?) fires/, '$1 timer fires on $2'],
  [/^(client \d+) asks /, '$1 sends a request to '],
  [/^the network is cut: /, 'the network is partitioned: '],
  [/^the network is whole again$/, 'the partition heals'],
  [/; what it sends is late$/, '; its messages are delayed'],
  [/^controller takes (\S+) for failed /, 'controller marks $1 as failed '],
  [/ takes (\S+) out of the in-sync replicas$/, ' removes $1 from the ISR'],
  [/ takes (\S+) into the in-sync replicas$/, ' adds $1 to the ISR'],
  [/ as (b\d+) has it$/, ' to match $1'],
  [/ makes the configuration ([n\d, ]+) of version (\d+)$/, ' reconfigures to $1 (version $2)'],
  [/ takes over the configuration /, ' adopts the configuration '],
];

/** Converts a 0.1.0 step description to the current wording. Current descriptions are returned unchanged. */
export function upgradeStepText(text: string): string {
  return REWRITES.reduce((result, [legacy, current]) => result.replace(legacy, current), text);
}
