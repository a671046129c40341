export const decoders = [
  ['auto', 'Automatic'],
  ['schema', 'By schema id'],
  ['text', 'Text'],
  ['hex', 'Hex'],
  ['base64', 'Base64'],
  ['int32', 'Int32'],
  ['int64', 'Int64'],
  ['double', 'Double'],
  ['uuid', 'UUID'],
] as const;

/** How bytes are shown. Numbers are big-endian, as Kafka's serializers write them. */
export type Decoder = (typeof decoders)[number][0];

/** A key, value or header as the node returns it. Both members are absent for null. */
export interface Data {
  text?: unknown;
  base64?: string;
}

export interface Decoded {
  text: string;
  /** The decoder that made the text. Hex replaces one that does not fit. */
  decoder: Exclude<Decoder, 'auto' | 'schema'>;
}

/** Whether the node decodes: with the schemas of the topic, or with any whose id the bytes name. */
export const isDecodedByNode = (decoder: Decoder) => decoder === 'auto' || decoder === 'schema';

/** The format in which a user types what this decoder shows. */
export const inputFormatOf = (decoder: Decoder) => (isDecodedByNode(decoder) ? 'text' : decoder);

const SIZES: Partial<Record<Decoder, number>> = { int32: 4, int64: 8, double: 8, uuid: 16 };

/** Control characters other than tabs and line breaks mean that bytes are not text. */
const BINARY = /(?![\t\n\r])\p{Cc}/u;

const fromBase64 = (base64: string) => Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));
export const toBase64 = (bytes: Uint8Array) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
export const toHex = (bytes: Uint8Array) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

export function bytesOf({ text, base64 }: Data): Uint8Array<ArrayBuffer> {
  return base64 === undefined ? new TextEncoder().encode(String(text ?? '')) : fromBase64(base64);
}

function utf8(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Undefined for null. */
export function decode(decoder: Decoder, data: Data): Decoded | undefined {
  if ((data.text ?? data.base64) === undefined) {
    return undefined;
  }
  if (isDecodedByNode(decoder) || decoder === 'text') {
    const text = data.base64 === undefined ? String(data.text) : utf8(fromBase64(data.base64));
    return text !== undefined && (decoder === 'text' || !BINARY.test(text))
      ? { text, decoder: 'text' }
      : decode('hex', data);
  }
  const bytes = bytesOf(data);
  const fitting = (SIZES[decoder] ?? bytes.length) === bytes.length ? decoder : 'hex';
  return { text: format(fitting, bytes), decoder: fitting };
}

function format(decoder: Exclude<Decoded['decoder'], 'text'>, bytes: Uint8Array): string {
  const view = new DataView(bytes.buffer);
  switch (decoder) {
    case 'int32':
      return String(view.getInt32(0));
    case 'int64':
      return String(view.getBigInt64(0));
    case 'double':
      return String(view.getFloat64(0));
    case 'uuid':
      return toHex(bytes).replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
    case 'base64':
      return toBase64(bytes);
    case 'hex':
      return bytes.length === 0 ? '' : `0x${toHex(bytes)}`;
  }
}

/** What bytes of this length would be as a number or UUID. */
export function alternativeDecodings(data: Data): Decoded[] {
  const { length } = bytesOf(data);
  return (['int32', 'int64', 'uuid'] as const)
    .filter((each) => SIZES[each] === length)
    .flatMap((each) => decode(each, data) ?? []);
}

/** `escaped` is text with line breaks that the fields of a browser would change. */
export type InputFormat = Decoded['decoder'] | 'escaped';

/** Escapes the text if an input field would change its line breaks. Only a text area keeps line feeds. */
export function editable(text: string, keepsLineFeeds: boolean): { text: string; format: InputFormat } {
  const changed = keepsLineFeeds ? /[\r\\]/g : /[\r\n\\]/g;
  return (keepsLineFeeds ? /\r/ : /[\r\n]/).test(text)
    ? { text: text.replace(changed, (char) => JSON.stringify(char).slice(1, -1)), format: 'escaped' }
    : { text, format: 'text' };
}

/** Encodes user input as bytes. Throws a descriptive error if it is invalid. */
export function encode(decoder: InputFormat, input: string): Uint8Array {
  const text = input.trim();
  switch (decoder) {
    case 'text':
      return new TextEncoder().encode(input);
    case 'escaped':
      return encode(
        'text',
        checked(input, /^([^\\]|\\[\\nrt])*$/, 'a backslash as \\\\, and otherwise only \\r, \\n and \\t').replace(
          /\\./g,
          (pair) => JSON.parse(`"${pair}"`) as string,
        ),
      );
    case 'base64':
      return fromBase64(checked(text, /^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}(==)?|[A-Za-z0-9+/]{3}=?)?$/, 'base64'));
    case 'hex':
      return fromHex(checked(text.replace(/^0x|\s/g, ''), /^([0-9a-f]{2})*$/i, 'pairs of hex digits'));
    case 'uuid':
      return fromHex(checked(text, /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i, 'a UUID').replaceAll('-', ''));
    case 'double': {
      const view = new DataView(new ArrayBuffer(8));
      view.setFloat64(0, Number(checked(text, /^-?(\d+(\.\d+)?(e[-+]?\d+)?|Infinity|NaN)$/, 'a number such as 12.5')));
      return new Uint8Array(view.buffer);
    }
    default:
      return integer(BigInt(checked(text, /^-?\d+$/, 'a whole number')), decoder === 'int32' ? 32 : 64);
  }
}

function checked(text: string, form: RegExp, name: string): string {
  if (!form.test(text)) {
    throw new Error(`Enter ${name}.`);
  }
  return text;
}

const fromHex = (hex: string) => Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));

function integer(value: bigint, bits: number): Uint8Array {
  if (BigInt.asIntN(bits, value) !== value) {
    throw new Error(`The number does not fit into ${bits} bits.`);
  }
  return fromHex(
    BigInt.asUintN(bits, value)
      .toString(16)
      .padStart(bits / 4, '0'),
  );
}

/** Escapes invisible characters. Keeps line breaks and tabs unless the text has to fit one line. */
export function escapeInvisible(text: string, oneLine = false): string {
  const named: Record<string, string> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };
  return text.replace(/(?!\u200d)[\p{Cc}\p{Cf}]/gu, (char) => {
    const name = named[char];
    return name ? (oneLine ? name : char) : `\\u${char.codePointAt(0)?.toString(16).padStart(4, '0')}`;
  });
}
