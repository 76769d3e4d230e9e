// Classifies single lines.

/** Matches invisible characters, and the colour codes that PowerShell 7 puts around headings. */
const INVISIBLE = /\p{Cc}\[[\d;]{0,20}m|\p{Cf}|[^\P{Cc}\t]/gu;

/** Removes what terminals, email and forums add to a line. */
export function cleanLine(line: string): string {
  const plain = /^[\t -~]*$/.test(line) ? line : line.normalize('NFKC').replaceAll(INVISIBLE, '');
  return plain.replace(/^[ \t]{0,8}(?:(?:>|&gt;) ?)+/, '').replaceAll('**', '');
}

/** Matches a prompt or a cmdlet, but not an error such as `Get-ClusterNode : Access is denied`. */
export const COMMAND =
  /^\s{0,40}(?:(?:\[[^\]]{0,100}\]:? ?)?PS\b[^>]{0,260}>|\[PS\]|[a-z]:\\[^>]{0,260}>|[$(]*(?:\w{1,60} ?= ?[$(]*)?(?:get-[a-z]|test-(?:path|\w{0,40}(?:health|connect))|(?:set|add|remove|move|test)-cluster)[a-z]*(?![\w\\-]| ?:))/i;

/** Matches a prompt, parameter, variable or pipeline, which tells a command from a similar name. */
export const COMMAND_SYNTAX =
  /:\\[^>]{0,260}>|\s-[a-z]|^\s*[$(]|\| ?(?:f[lt]|format|select|get)\b/i;

/** Matches a line without values, a code fence, a CSV preamble or SQL Server's row count. */
export const EMPTY =
  /^[\s,;"`]*$|^\s{0,40}(?:(?:```|~~~)\w*$|"?#TYPE |"?sep=|\(\d+ row\S* affected\))/i;

/** Matches the dashes below column headings, or a horizontal rule. */
export const RULE = /^[\s|:+]*[-=–—−][-=–—−\s|:+]*$/;

/** Matches the name of a property in the output of Format-List or ConvertTo-Json. */
export const PROPERTY = /^\s{0,40}"?(\p{L}[\p{L}\d_]{1,60})"?\s{0,80}:(?!\S)/u;

/** Matches a line of a log, which starts with a timestamp. */
export const LOG_LINE = /^[^a-z]{0,30}\d:\d\d:\d\d|::\d{4}\//i;

export const SENTENCE = /\w\w[.?!:]\s*$|^[\w ]{2,40}: /;

/** Matches ordinary words, without the digits, capitals or gaps that most rows have. */
export const PLAIN_WORDS = /^\p{L}[\p{Ll}'’]*(?:,? [\p{L}'’]+)*,?$/u;

export const indentOf = (text: string): number => text.search(/\S/);
