import type { Schema } from '../api/client';

export type Acl = Schema['Acl'];
export type AclOperation = Schema['AclOperation'];

/** Abbreviations in the cells, in the order in which they appear. */
export const letters: Partial<Record<AclOperation, string>> = {
  all: 'All',
  read: 'R',
  write: 'W',
  create: 'C',
  delete: 'D',
  alter: 'A',
  describe: 'Ds',
  alterConfigs: 'Ac',
  describeConfigs: 'Dc',
  idempotentWrite: 'Iw',
  clusterAction: 'Ca',
  createTokens: 'Ct',
  describeTokens: 'Dt',
  twoPhaseCommit: '2p',
};

const order = Object.keys(letters);

export interface Row {
  id: string;
  type: Acl['resourceType'];
  /** As in the command line: a trailing asterisk stands for all names with this prefix. */
  name: string;
  /** ACLs by principal. */
  cells: Map<string, Acl[]>;
}

export interface Matrix {
  principals: string[];
  rows: Row[];
}

export const nameOf = ({ resourceName, patternType }: Acl) =>
  patternType === 'prefixed' ? `${resourceName}*` : resourceName;

/** Arranges ACLs by resource and principal. The text must occur in a resource, or in a principal. */
export function matrixOf(acls: readonly Acl[], text = ''): Matrix {
  const wanted = text.toLowerCase();
  const rows = new Map<string, Row>();
  const principals = new Set<string>();
  for (const acl of acls) {
    const name = nameOf(acl);
    if (![name, acl.principal].some((each) => each.toLowerCase().includes(wanted))) {
      continue;
    }
    const id = `${acl.resourceType} ${acl.patternType} ${name}`;
    const row = rows.get(id) ?? { id, type: acl.resourceType, name, cells: new Map() };
    rows.set(id, row);
    row.cells.set(acl.principal, [...(row.cells.get(acl.principal) ?? []), acl]);
    principals.add(acl.principal);
  }
  return {
    principals: [...principals].sort(),
    rows: [...rows.values()].sort(
      (one, other) => one.type.localeCompare(other.type) || one.name.localeCompare(other.name),
    ),
  };
}

/** The operations that a cell allows or denies, without duplicates for several hosts. */
export function operationsOf(acls: readonly Acl[], permission: 'allow' | 'deny'): AclOperation[] {
  const found = new Set(
    acls.filter((acl) => (acl.permission ?? 'allow') === permission).map(({ operation }) => operation),
  );
  return [...found].sort((one, other) => order.indexOf(one) - order.indexOf(other));
}

/** The command line for an ACL. */
export function commandOf({ principal, permission, operation, resourceType, host, ...resource }: Acl): string {
  const quoted = (text: string) => (/^[\w:.,@/-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`);
  const user = principal.replace(/^User:(?=[^:]+$)/, '');
  const name = resourceType === 'cluster' ? [] : [quoted(nameOf({ principal, operation, resourceType, ...resource }))];
  const only = host && host !== '*' ? ['--host', host] : [];
  return ['./jofka acl', permission ?? 'allow', quoted(user), operation, resourceType, ...name, ...only].join(' ');
}
