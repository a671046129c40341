/** Files are held in memory several times over. The command line streams larger ones. */
export const MAX_BYTES = 100 << 20;

const startsWith = (bytes: Uint8Array, ...mark: number[]) => mark.every((byte, at) => bytes[at] === byte);

async function decompress(file: Blob): Promise<Uint8Array> {
  const isGzip = startsWith(new Uint8Array(await file.slice(0, 2).arrayBuffer()), 0x1f, 0x8b);
  let size = 0;
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, next) {
      size += chunk.length;
      next.enqueue(chunk);
      if (size > MAX_BYTES) {
        next.error(new RangeError());
      }
    },
  });
  const stream = isGzip ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream();
  try {
    return new Uint8Array(await new Response(stream.pipeThrough(limit)).arrayBuffer());
  } catch {
    throw new Error(
      size > MAX_BYTES
        ? 'The file is larger than 100 MiB. Load it with "jofka produce".'
        : 'The file is damaged, cut off, or several gzip files in one, which only "jofka produce" reads.',
    );
  }
}

/** Unpacks gzip and decodes the text. A byte order mark overrides the encoding. */
export async function textOf(file: Blob, encoding: string): Promise<string> {
  const bytes = await decompress(file);
  if (startsWith(bytes, 0x50, 0x4b, 3, 4) || startsWith(bytes, 0xd0, 0xcf, 0x11, 0xe0)) {
    throw new Error('This is a spreadsheet or an archive. Save it as CSV first.');
  }
  const marks: [boolean, string][] = [
    [startsWith(bytes, 0xff, 0xfe), 'utf-16le'],
    [startsWith(bytes, 0xfe, 0xff), 'utf-16be'],
    [startsWith(bytes, 0xef, 0xbb, 0xbf), 'utf-8'],
  ];
  const used = marks.find(([found]) => found)?.[1] ?? encoding;
  let text: string;
  try {
    text = new TextDecoder(used, { fatal: true }).decode(bytes);
  } catch {
    if (new TextDecoder().decode(bytes.slice(0, 2_000)).includes('"payload":')) {
      throw new Error('This dump of kcat has binary data. Load it with "jofka produce --format json".');
    }
    throw new Error(`The file is not ${used.toUpperCase()}. Choose another encoding.`);
  }
  if (text.includes('\0')) {
    throw new Error('The file is not text.');
  }
  return text;
}
