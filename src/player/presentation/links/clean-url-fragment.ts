/** Matches percent-encoded ASCII characters. Some messaging apps encode a URL more than once. */
const ENCODED_ASCII = /%([0-7][0-9a-f])/gi;
const MAX_DECODE_PASSES = 3;
/** Matches the start of a fragment, whose simulation and scenario names may be in any script. */
const NAMES = /^[\p{L}\p{M}\p{N}_ .%+,:;=-]*[@;]/u;

/**
 * Decodes the URL fragment of a share link and removes text that was appended by accident:
 * punctuation, an encoded quotation mark (`%E2%80%9D`) or tracking parameters (`&utm_source=x`).
 */
export function cleanUrlFragment(fragment: string): string {
  let text = fragment;
  for (let pass = 0; pass < MAX_DECODE_PASSES; pass += 1)
    text = text.replaceAll(ENCODED_ASCII, (_, code: string) =>
      String.fromCharCode(parseInt(code, 16)),
    );
  text = text.replaceAll(/(?:%[89a-f][0-9a-f])+/gi, (bytes) => {
    try {
      return decodeURI(bytes);
    } catch {
      return '\uFFFD';
    }
  });
  const [names = ''] = NAMES.exec(text) ?? [];
  const rest = text.slice(names.length).replace(/[^\w .%+,:;=@-].*$/s, '');
  return names + rest.replace(/[. ]+$/, '');
}
