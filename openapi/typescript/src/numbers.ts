/** Finds every number that JavaScript could change, and some other text. */
const MAY_BE_ROUNDED = /\d[\d.]{15}|\d[eE][-+]?\d{3}/;

const significantDigits = (text: string) => text.replace(/[eE].*|[-.]/g, '').replace(/^0+|0+$/g, '');

function keepDigits(_name: string, value: unknown, context?: { source?: string }): unknown {
  if (typeof value !== 'number' || (Number.isSafeInteger(value) && context?.source === String(value))) {
    return value;
  }
  const source = context?.source;
  if (source === undefined) {
    throw new TypeError('This runtime cannot read large numbers exactly.');
  }
  if (/^-?\d+$/.test(source)) {
    return Number.isSafeInteger(value) ? value : BigInt(source);
  }
  return significantDigits(source) === significantDigits(String(value))
    ? value
    : (JSON as unknown as { rawJSON(text: string): object }).rawJSON(source);
}

/** Like `JSON.parse`, but a number that it would round is a `bigint` or a `JSON.rawJSON`, which are sent as that number again. */
export const parseExactly = (text: string): unknown =>
  JSON.parse(text, MAY_BE_ROUNDED.test(text) ? keepDigits : undefined);
