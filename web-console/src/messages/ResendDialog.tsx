import { useQuery } from '@tanstack/react-query';
import { run, send } from '../api/client';
import { rawItems, rawMembers } from '../files/rawJson';
import { AsyncContent } from '../ui/AsyncContent';
import { Dialog } from '../ui/Dialog';
import { bytes } from '../ui/numbers';
import { type Data, type Decoder, decode, editable } from './decoders';
import { contentOf, keyOf, type LogRecord, readOne, recordKey, sizeOf } from './incoming';
import { pretty } from './json';
import { type Original, ProduceDialog } from './ProduceDialog';
import type { Draft } from './usePart';
import { schemaFormatsOf, useView, type View } from './view';

/** A browser cannot edit much more in a text area. */
const MAX_EDITED_BYTES = 1_000_000;

interface ResendDialogProps {
  topic: string;
  record: LogRecord;
  close: () => void;
  open: (topic: string, record: string) => void;
}

/** Reads a whole record, and offers it in the form for new ones. */
export function ResendDialog({ topic, record, close, open }: ResendDialogProps) {
  const [view] = useView(topic);
  const query = useQuery({
    queryKey: ['original', topic, recordKey(record)],
    queryFn: () => readOriginal(topic, record, view),
    staleTime: 'static',
    gcTime: 0,
    retry: false,
  });
  return query.data ? (
    <ProduceDialog topic={topic} original={query.data} close={close} open={open} />
  ) : (
    <Dialog title="Edit and resend" close={close}>
      <AsyncContent of={query}>{() => null}</AsyncContent>
    </Dialog>
  );
}

async function readOriginal(topic: string, listed: LogRecord, view: View): Promise<Original> {
  if (sizeOf(listed) > MAX_EDITED_BYTES) {
    throw new Error(
      `Values above ${bytes(MAX_EDITED_BYTES)} cannot be edited here. Download the value, and send it with jofka produce.`,
    );
  }
  const [[stored], json] = await Promise.all([
    run(readOne(topic, listed, { keyFormat: 'base64', valueFormat: 'base64', origin: true })).then(
      ({ records }) => records,
    ),
    readJson(topic, listed, view),
  ]);
  if (stored?.offset !== listed.offset || json.get('offset') !== String(listed.offset)) {
    throw new Error('The record can no longer be read.');
  }
  const typed = (part: 'key' | 'value'): Draft | undefined => {
    const [text, id] = [json.get(part), json.get(`${part}SchemaId`)];

    return text && id
      ? { text: part === 'value' ? pretty(text) : text, format: 'text', original: { isDecoded: true } }
      : undefined;
  };
  return {
    target: stored.origin?.topic ?? topic,
    address: `${topic}:${recordKey(stored)}`,
    key: typed('key') ?? schemalessDraft(view.key, keyOf(stored), false),
    value: typed('value') ?? schemalessDraft(view.value, contentOf(stored), true),
    headers: stored.headers ?? [],
  };
}

/** The members of a decoded record as JSON text, in which strings keep their quotes and numbers their digits. */
async function readJson(topic: string, record: LogRecord, view: View): Promise<Map<string, string>> {
  let page = '';
  await run((fetch = send) =>
    readOne(
      topic,
      record,
      schemaFormatsOf(view),
    )(async (request) => {
      const response = await fetch(request);
      page = await response.clone().text();
      return response;
    }),
  );
  return rawMembers(rawItems(rawMembers(page).get('records') ?? '[]')[0] ?? '');
}

/** Creates a draft without a schema. If left unedited, it encodes to the original bytes. */
function schemalessDraft(decoder: Decoder, data: Data, isValue: boolean): Draft | undefined {
  const shown = decode(decoder, data);
  return (
    shown && {
      ...(shown.decoder === 'text' ? editable(shown.text, isValue) : { text: shown.text, format: shown.decoder }),
      original: { isDecoded: false },
    }
  );
}
