import { api, type Call, type Schema } from '../api/client';
import { jsonErrorOf } from '../files/rawJson';
import { encode, type InputFormat, toBase64 } from './decoders';

type Input = Schema['RecordInput'];

/** A key or value that is sent as JSON for the node to encode. It stays text here, so that its numbers keep all digits. */
export class JsonText {
  constructor(readonly text: string) {}

  toString() {
    return this.text;
  }
}

/** The members for a key or value that a user has typed. Text is sent as a string, unless it must stay bytes. */
export function partOf(
  part: 'key' | 'value',
  format: InputFormat,
  text: string,
  asBytes = false,
): { members: Record<string, string>; error?: string } {
  try {
    return {
      members: format === 'text' && !asBytes ? { [part]: text } : { [`${part}Base64`]: toBase64(encode(format, text)) },
    };
  } catch (invalid) {
    return { members: {}, error: (invalid as Error).message };
  }
}

/** Like `partOf`, but an object or array is sent as JSON, because the node would mark a string as text. */
export function schemalessPart(
  part: 'key' | 'value',
  format: InputFormat,
  text: string,
  asBytes: boolean,
): { members: object; error?: string } {
  const isJson = format === 'text' && /^\s*[{[]/.test(text) && !jsonErrorOf(text);
  return isJson && !asBytes && text === text.trim()
    ? { members: { [part]: new JsonText(text) } }
    : partOf(part, format, text, asBytes || isJson);
}

export function bodyOf({ records }: { records: Input[] }): string {
  const members = (record: Input) =>
    Object.entries(record)
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => `"${name}":${value instanceof JsonText ? value.text : JSON.stringify(value)}`);
  return `{"records":[${records.map((record) => `{${members(record).join()}}`).join()}]}`;
}

export function produce(topic: string, records: Input[], query = {}): Call<Schema['ProduceResult']> {
  return (fetch) =>
    api.POST('/api/v1/topics/{topic}/records', {
      params: { path: { topic }, query },
      body: { records },
      bodySerializer: () => bodyOf({ records }),
      fetch,
    });
}

/** The errors of a rejected request that concern keys or values. Their details name the field. */
export function fieldErrors(errors: Schema['ProblemPointer'][] = []) {
  return errors.flatMap(({ pointer, detail }) => {
    const found = /^\/records\/(\d+)\/(key|value)/.exec(pointer);
    return found ? [{ record: Number(found[1]), part: found[2], detail }] : [];
  });
}
