import type { Schema } from '../api/client';

type Entry = Schema['ConfigEntry'];

const CHANGED = 'Changed from the default';

/** A configuration is in the first section whose pattern matches its name. */
const patterns = [
  ['Retention', /^(log\.)?(retention\.|cleanup\.policy)/],
  ['Schemas', /schema/],
  ['Durability and replication', /durability|flush|replica|unclean|recovery\.(mode|offset)/],
  ['Records and compression', /message\.|compression/],
  ['Compaction', /compact|clean|delete\.retention/],
  ['Tiered storage', /remote|local\.retention|tier/],
  ['Segments', /segment|index|roll|preallocate|file\.delete/],
  ['Groups and queues', /group|share|queue|offsets/],
] as const;

const OTHER = 'Other';

const sectionOf = ({ name, isDefault }: Entry) =>
  isDefault ? (patterns.find(([, pattern]) => pattern.test(name))?.[0] ?? OTHER) : CHANGED;

/** The sections that have entries, each with its title. */
export const sectionsOf = (entries: Entry[]) =>
  [CHANGED, ...patterns.map(([title]) => title), OTHER]
    .map((title) => [title, entries.filter((entry) => sectionOf(entry) === title)] as const)
    .filter(([, members]) => members.length > 0);
