/** The part of the standard TextDecoder that is used here. Browsers and Node both provide it. */
declare const TextDecoder: new (encoding: string) => Decoder;

interface Decoder {
  decode(bytes: Uint8Array, options?: { stream: boolean }): string;
}

/** Legacy code pages, each with words that show that a Windows log was decoded correctly. */
const CODE_PAGES: readonly (readonly [encoding: string, name: string, words: RegExp])[] = [
  ['shift_jis', 'Shift JIS', /イベント|クラスタ|エラー|レベル|サーバ|ました|情報/],
  ['gbk', 'GBK', /事件|群集|错误|信息/],
  ['euc-kr', 'EUC-KR', /이벤트|클러스터|오류/],
  ['windows-1251', 'Windows-1251', /событи|кластер|ошибк|сведения/i],
];
/** The letters from byte 0x80 of code page 850, which cmd.exe uses and TextDecoder lacks. */
const OEM_LETTERS = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑ';
/** Bytes that are letters in code page 850 but common punctuation in Windows-1252. */
const PUNCTUATION = new Set([0x80, 0x85, 0x91, 0x92, 0x93, 0x94, 0x96, 0x97, 0xa0]);
const SAMPLE_LENGTH = 4_096;

const CODES_PER_CALL = 8_192;

/**
 * Makes a string from UTF-16 code units. Chromium frees the strings that TextDecoder returns so
 * late that a large file would fill the memory, so the common encodings are decoded here.
 */
function fromCodeUnits(codes: Uint8Array | Uint16Array): string {
  let text = '';
  for (let start = 0; start < codes.length; start += CODES_PER_CALL) {
    const part = codes.subarray(start, start + CODES_PER_CALL);
    text += Reflect.apply(String.fromCharCode, undefined, part) as string;
  }
  return text;
}

function createUtf16Decoder(isLittleEndian: boolean): Decoder {
  let pending: number | undefined;
  return {
    decode(bytes) {
      const codes = new Uint16Array((bytes.length + Number(pending !== undefined)) >> 1);
      let count = 0;
      for (const byte of bytes) {
        if (pending === undefined) pending = byte;
        else {
          codes[count++] = isLittleEndian ? pending | (byte << 8) : (pending << 8) | byte;
          pending = undefined;
        }
      }
      return fromCodeUnits(codes);
    },
  };
}

const oemDecoder: Decoder = {
  decode: (bytes) =>
    Array.from(bytes, (byte) =>
      byte < 0x80 ? String.fromCodePoint(byte) : (OEM_LETTERS[byte - 0x80] ?? ' '),
    ).join(''),
};

/** Recognises UTF-16 by its byte order mark or by the zero byte of each ASCII character. */
function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  const sample = bytes.subarray(0, SAMPLE_LENGTH);
  const zeros = (parity: number): number =>
    sample.filter((byte, index) => byte === 0 && index % 2 === parity).length;
  const even = zeros(0);
  const odd = zeros(1);
  if (Math.max(even, odd) < sample.length / 10) return undefined;
  return odd > even ? 'utf-16le' : 'utf-16be';
}

function guessCodePage(bytes: Uint8Array): readonly [Decoder, string] {
  for (const [encoding, name, words] of CODE_PAGES) {
    if (words.test(new TextDecoder(encoding).decode(bytes)))
      return [new TextDecoder(encoding), name];
  }
  const oem = bytes.filter((byte) => byte >= 0x80 && byte <= 0xa5 && !PUNCTUATION.has(byte));
  return oem.length > bytes.filter((byte) => byte >= 0xc0).length
    ? [oemDecoder, 'code page 850']
    : [new TextDecoder('windows-1252'), 'Windows-1252'];
}

/** Decodes a file in chunks. It assumes UTF-8 until the bytes show another encoding. */
export class LogDecoder {
  /** The name of the legacy code page, if one had to be guessed. */
  guessedCodePage: string | undefined;
  #decoder: Decoder | undefined;
  #isDecided = false;
  #isUtf16 = false;
  /** True if the previous chunk may have ended inside a multi-byte character. */
  #mayBeInCharacter = false;

  decode(bytes: Uint8Array): string {
    if (!this.#decoder) {
      const utf16 = detectUtf16(bytes);
      this.#decoder = utf16 ? createUtf16Decoder(utf16 === 'utf-16le') : new TextDecoder('utf-8');
      this.#isUtf16 = utf16 !== undefined;
    }
    if (this.#isUtf16) return this.#decoder.decode(bytes);
    const isAscii = !this.#mayBeInCharacter && bytes.every((byte) => byte < 0x80);
    this.#mayBeInCharacter = (bytes.at(-1) ?? 0) >= 0x80;
    if (isAscii) return fromCodeUnits(bytes);
    const text = this.#decoder.decode(bytes, { stream: true });
    const nonAscii = this.#isDecided ? null : text.match(/[^\p{ASCII}]/gu);
    if (!nonAscii) return text;
    this.#isDecided = true;
    if (nonAscii.filter((character) => character === '\uFFFD').length < nonAscii.length / 3)
      return text;
    [this.#decoder, this.guessedCodePage] = guessCodePage(bytes);
    return this.#decoder.decode(bytes, { stream: true });
  }
}
