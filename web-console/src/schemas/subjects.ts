import { api, type Call, type Schema } from '../api/client';
import { useApiQuery } from '../api/query';
import type { Right } from '../api/right';

export type Version = Schema['RegisteredSchema'];

export const schemaTypes = [
  ['AVRO', 'Avro'],
  ['PROTOBUF', 'Protobuf'],
  ['JSON', 'JSON Schema'],
] as const;

export const typeName = (type?: string) => schemaTypes.find(([each]) => each === type)?.[1] ?? type;

/** A subject has the rights of the topic in its name. Global settings belong to the cluster. */
export const rightOn = (operation: Right[0], subject?: string): Right =>
  subject === undefined ? [operation, 'cluster'] : [operation, 'topic', subject.replace(/(?<=.)-(key|value)$/, '')];

export function versionCall(subject: string, version: number | string, deleted = true): Call<Version> {
  return (fetch) =>
    api.GET('/subjects/{subject}/versions/{version}', {
      params: { path: { subject, version: String(version) }, query: { deleted: deleted || undefined } },
      fetch,
    });
}

export const useVersion = (subject: string, version: number | string, deleted = true) =>
  useApiQuery(['subject', subject, 'version', version, deleted], versionCall(subject, version, deleted), {
    everyMs: false,
  });

/** Turns "not found" into a result. */
export function orElse<T, A>(call: Call<T>, absent: A): Call<T | A> {
  return async (fetch) => {
    const result = await call(fetch);
    return result.response.status === 404 ? { data: absent, response: new Response() } : result;
  };
}
