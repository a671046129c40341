import { expect, test } from 'vitest';
import { decode, editable, encode, alternativeDecodings, toBase64, escapeInvisible } from './decoders';

const seven = { text: '\0\0\0\0\0\0\0\x07' };

test('control characters and invalid UTF-8 mean binary', () => {
  expect(decode('auto', seven)).toEqual({ text: '0x0000000000000007', decoder: 'hex' });
  expect(decode('auto', { base64: 'AAAAAAAAAMg=' })?.text).toBe('0x00000000000000c8');
  expect(decode('auto', { text: 'two\r\n\tlines' })).toEqual({ text: 'two\r\n\tlines', decoder: 'text' });
  expect([decode('auto', { text: null }), decode('int64', { text: '' })?.text]).toEqual([undefined, '']);
});

test('a decoder that does not fit the length shows hex', () => {
  expect(decode('int64', seven)?.text).toBe('7');
  expect(decode('int32', seven)?.decoder).toBe('hex');
  expect(alternativeDecodings(seven)).toEqual([{ text: '7', decoder: 'int64' }]);
});

test.each([
  ['int64', '-9223372036854775808', 'gAAAAAAAAAA='],
  ['int64', '9007199254740993', 'ACAAAAAAAAE='],
  ['int32', '-2', '/////g=='],
  ['double', '1.5', 'P/gAAAAAAAA='],
  ['uuid', '00112233-4455-6677-8899-aabbccddeeff', 'ABEiM0RVZneImaq7zN3u/w=='],
  ['hex', '0x00ff', 'AP8='],
  ['text', '\ufeffü', '77u/w7w='],
] as const)('%s %s has the bytes that Kafka clients write', (decoder, text, base64) => {
  expect(toBase64(encode(decoder, text))).toBe(base64);
  expect(decode(decoder, { base64 })?.text).toBe(text);
});

test.each([
  ['int32', '2147483648', '32 bits'],
  ['int64', '1.5', 'whole number'],
  ['double', '1,5', 'number'],
  ['hex', 'abc', 'pairs'],
  ['base64', 'A', 'base64'],
] as const)('%s rejects %s', (decoder, text, reason) => {
  expect(() => encode(decoder, text)).toThrow(reason);
});

test('invisible characters can be seen', () => {
  expect(escapeInvisible('a\u200b\u202e\n', true)).toBe('a\\u200b\\u202e\\n');
  expect(escapeInvisible('a\n\0')).toBe('a\n\\u0000');
});

test.each([true, false])('carriage returns survive an edit; line feeds are kept: %s', (keepsLineFeeds) => {
  const original = 'l1\r\nC:\\new\r';
  const { text, format } = editable(original, keepsLineFeeds);
  expect(text).not.toContain('\r');
  expect(new TextDecoder().decode(encode(format, `X${text}`))).toBe(`X${original}`);
});
