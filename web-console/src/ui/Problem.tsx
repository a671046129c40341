import type { ReactNode } from 'react';
import { Failure } from '../api/client';
import { root } from '../api/root';

/** Shows an error as reported by the node, with a link to its documentation. */
export function ProblemNotice({ error, children }: { error: Error | null; children?: ReactNode }) {
  if (!error) {
    return null;
  }
  const problem = error instanceof Failure ? error.problem : undefined;
  return (
    <div className="notice down" role="alert">
      <strong>{problem?.title ?? 'Request failed'}</strong>
      {!problem?.errors?.some(({ detail }) => detail === error.message) && <span>{error.message}</span>}
      {problem?.errors?.map((each) => (
        <span key={each.pointer}>
          <code>{each.pointer}</code> {each.detail}
        </span>
      ))}
      {problem && (
        <a href={problem.type.startsWith('/') ? root + problem.type : problem.type} target="_blank" rel="noreferrer">
          {problem.code}
        </a>
      )}
      {children}
    </div>
  );
}
