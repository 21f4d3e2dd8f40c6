/** Recognizes the lines that surround status output in a terminal, a CI log or a message, and that hold no status. */

const anyOf = (...patterns: readonly RegExp[]): RegExp => new RegExp(patterns.map(({ source }) => source).join('|'));

/** No marker lies further into a line, and the limit bounds the backtracking of the patterns. */
export const SAMPLE_LENGTH = 500;

const DECORATION = anyOf(
  // Blank lines, borders, code fences, comments and shell traces.
  /^[\s\-+=|:,;*_~─-╿]*$/,
  /^\s*(?:```|~~~|<\/?(?:pre|code|details)>|\{(?:code|noformat)\b|[#$%❯➜λ›]|\+[-+ ])/,
  // Prompts of shells and of database clients.
  /^\s*(?:\(\S+\) |I have no name!)?(?:\S*@\S+[^$#%]{0,80}|(?:ba|z)?sh-[\d.]+|[/~]\S* ?)[$#%](?: |$)/,
  /^\s*(?:PS )?[A-Z]:\\[^>]*>|^\s*[\w[][\w [\]:./-]{0,60}(?<!-)>(?: ?(?:rs|db)\.| [a-zA-Z]|\s*$)/,
  // Commands without a prompt.
  /^\s*(?:GET |rs\.\w+\(\)|(?:exit|logout|bye)\s*$)/,
  /^\s*(?:\S*\/)?(?:\w+ctl|[\w-]+\.(?:sh|bat)|\w+-cli|(?:kafka|rabbitmq)-[a-z-]+|sudo|ssh|curl|k?cat|docker|oc) [^\s\d]/,
  /^\s*(?:\S*\/)?(?:nodetool|ceph|consul|nomad|vault|nats|repmgr|mongo(?:sh)?) [a-z-]/,
);

const CLIENT_MESSAGE = anyOf(
  /^\s*(?:\[[^\]]*\] )?\[?(?:WARN(?:ING)?|[Ww]arn(?:ing)?|INFO|DEBUG|NOTICE|HINT|DETAIL|Note|SLF4J|log4j)\b/,
  /^\s*(?:[IW]\d{4} \d\d:|\{"level":"(?:warn|info|debug)"|- (?:WARNING|INFO) - |\S+ \| (?:CHANGED|SUCCESS) )/,
  /^\s*(?:Default(?:ed|ing) container |Picked up \w+:|OpenJDK |pod "[^"]+" deleted|command terminated with exit code 1$)/,
  // The progress meter of curl, and the output of time and date.
  /^\s*(?:Dload +Upload |(?:real|user|sys)\s+\d+m|\w{3} \w{3} [ \d]\d \d\d:)|--:--:--/,
  // Titles such as "=== etcd ===", "==> nodes.txt <==" and "::group::".
  /^\s*(?:[=*>]{2}|-{3}|::\w+::|\.{3}done\.)/,
);

/** True for blank lines, borders, code fences, comments, prompts and commands. */
export function isDecoration(text: string): boolean {
  return DECORATION.test(text.slice(0, SAMPLE_LENGTH));
}

/** True for warnings and banners. A client writes them to standard error, so they can appear between rows. */
export function isClientMessage(text: string): boolean {
  return CLIENT_MESSAGE.test(text.slice(0, SAMPLE_LENGTH));
}
