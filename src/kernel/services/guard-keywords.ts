/** Summarizes server-side code, in SQL or Lua, by its conditions, errors and locks. Names and layout do not matter. */

const REFUSAL = 'raise(?! (?:debug|log|info|notice|warning))|signal|assert|lock|for (?:no key )?update|for share';
const KEYWORD = new RegExp(
  String.raw`(?:\b|(?<=advisory_|xact_|get_))(?:${REFUSAL}|(?<!end )if|els?e?if|when|where|and)\b`,
  'g',
);

/** Lists each keyword as often as the code has it. The caller has masked the strings, quoted names and comments. */
export function guardKeywordsOf(masked: string): string[] {
  const code = masked.replaceAll(/\s+/g, ' ').toLowerCase();
  return (code.match(KEYWORD) ?? []).map((word) => (word.endsWith('if') ? 'if' : word));
}

/** Whether the keyword raises an error or takes a lock. */
export function canRefuse(keyword: string): boolean {
  return new RegExp(`^(?:${REFUSAL})$`).test(keyword);
}
