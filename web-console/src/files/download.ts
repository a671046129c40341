import { type Call, Failure, run, send } from '../api/client';

/** The page waits for a file up to this size, so that it can say why it has failed. The browser downloads a larger one itself. */
const MAX_HELD_BYTES = 16 << 20;

/** A search may read the whole topic before its first match. */
const TIMEOUT_MS = 3_600_000;

function click(href: string, name: string) {
  Object.assign(document.createElement('a'), { href, download: name }).click();
}

/** Saves the body of a response under this name. Returns whether the file is complete already. */
export async function download(
  call: Call<ReadableStream<Uint8Array<ArrayBuffer>> | null>,
  name: string,
): Promise<boolean> {
  let address = '';
  const body = await run(
    (fetch = send) =>
      call((request) => {
        address = request.url;
        return fetch(request);
      }),
    TIMEOUT_MS,
  );
  const reader = (body as NonNullable<typeof body>).getReader();
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  for (let size = 0; size < MAX_HELD_BYTES;) {
    const { value } = await reader.read().catch(() => {
      throw new Failure(
        'Nothing was saved, because a later record cannot be read or does not fit the filter or the columns, or the connection broke.',
      );
    });
    if (!value) {
      const file = URL.createObjectURL(new Blob(chunks));
      click(file, name);
      URL.revokeObjectURL(file);
      return true;
    }
    chunks.push(value);
    size += value.length;
  }
  await reader.cancel();
  click(address, name);
  return false;
}
