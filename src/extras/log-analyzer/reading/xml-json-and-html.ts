// Reads the fields of events in XML, JSON and HTML one line at a time. A document parser cannot be
// used, because excerpts are rarely well formed and a file can be too large to hold in memory.
import { createLogRecordField, type LogRecordField } from './field-names.ts';

/** A field, the start of an event in XML, or other text that belongs to the event. */
export type XmlOrJsonItem =
  | LogRecordField
  | { readonly role: 'start' | 'data'; readonly value: string };

const XML_LINE = /^[\s+-]{0,80}<[/?]?[A-Za-z][\w:]*(?:\s[^<>]*)?\/?>/;
const XML_ELEMENT = /<([A-Za-z][\w:]*)(\s[^<>]*)?>([^<]*)/g;
const JSON_LINE = /^[\s[\]{},]{0,200}"[^"]{1,60}"\s*:/;
const JSON_PAIR = /"([^"\\]{1,60})"\s*:\s*(?:"((?:[^"\\]|\\.)*)"?|(\d+))/g;
const ENTITIES = new Map(
  Object.entries({
    amp: '&',
    apos: "'",
    '#39': "'",
    quot: '"',
    lt: '<',
    gt: '>',
  }),
);
/**
 * The phrase that precedes each event data field in the English message. Adding it to the value
 * lets one pattern match both the XML and the message.
 */
const DATA_PHRASES = new Map(
  Object.entries({
    NodeName: 'node',
    ResourceName: 'resource',
    ResourceGroup: 'role',
    ResTypeDll: 'of type',
  }),
);

const decodeXml = (text: string): string =>
  text
    .replaceAll(/&(#?\w+);/g, (entity, name: string) => ENTITIES.get(name) ?? entity)
    .replaceAll(/_x000[AD]_/g, ' ')
    .trim();

const decodeJson = (text: string): string =>
  text.replaceAll(/\\(?:u([\da-f]{4})|(.))/gi, (_, code: string | undefined, letter: string) => {
    if (code !== undefined) return String.fromCodePoint(Number.parseInt(code, 16));
    return 'nrt'.includes(letter) ? ' ' : letter;
  });

function readXmlElement(
  tag: string,
  attributes: string,
  content: string,
): XmlOrJsonItem | undefined {
  if (tag === 'Event') return { role: 'start', value: '' };
  const [, attribute = ''] = /\b(?:N|Name|SystemTime)=["']([^"']*)/.exec(attributes) ?? [];
  if (tag === 'Provider' && attribute !== '') return createLogRecordField(tag, attribute);
  if (tag === 'TimeCreated' && attribute !== '')
    return createLogRecordField('SystemTime', attribute);
  const value = decodeXml(content);
  if (value === '' || tag === 'Provider' || tag === 'ToString') return undefined;
  if (tag === 'Data') {
    const phrase = DATA_PHRASES.get(attribute);
    return { role: 'data', value: phrase === undefined ? value : `${phrase} '${value}'` };
  }
  const field = createLogRecordField(attribute === '' ? tag : attribute, value);
  // An event repeats its level and keywords in <RenderingInfo>, which does not start a new record.
  return field?.role === 'detail' ? undefined : field;
}

/** Returns the items in a line of XML or JSON, or undefined if the line is neither. */
export function parseXmlOrJsonLine(line: string): XmlOrJsonItem[] | undefined {
  if (JSON_LINE.test(line)) {
    return [...line.matchAll(JSON_PAIR)].flatMap(([, name = '', text, digits = '']) => {
      const value = text === undefined ? digits : decodeJson(text);
      const field = createLogRecordField(name, value);
      return field && field.role !== 'mail' ? field : [];
    });
  }
  if (!XML_LINE.test(line) || !/<\/|\/>|<(?:\?xml|Event|System|Obj|Props|MS|[ST] )/.test(line)) {
    return undefined;
  }
  return [...line.matchAll(XML_ELEMENT)].flatMap(
    ([, tag = '', attributes = '', content = '']) => readXmlElement(tag, attributes, content) ?? [],
  );
}

/** Turns a row from ConvertTo-Html into tab-separated cells. Other lines are not changed. */
export const htmlRowToTabSeparatedText = (line: string): string =>
  line.startsWith('<tr><t')
    ? decodeXml(line.replaceAll(/<\/t[dh]><t[dh]>/g, '\t').replaceAll(/<\/?t[rdh]>/g, ''))
    : line;
