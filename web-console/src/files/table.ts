import Papa from 'papaparse';

export interface Table {
  names: string[];
  rows: string[][];
  /** Number of the row with the header, starting at 1. */
  headerRow: number;
  /** A cell such as 1.250 in a file where the point may separate thousands. */
  ambiguous?: string;
}

const SAMPLE_ROWS = 200;

/** The number of cells up to the last one that is not blank. */
const usedCellCount = (row: string[]) => row.reduce((last, cell, at) => (cell.trim() ? at + 1 : last), 0);

/** The most frequent size and how often it occurs; of equally frequent ones the largest. */
function mostFrequent(sizes: number[]): [number, number] {
  const counts = sizes.map((size): [number, number] => [size, sizes.filter((other) => other === size).length]);
  return counts.sort((a, b) => b[1] - a[1] || b[0] - a[0])[0] ?? [0, 0];
}

/** Picks the delimiter that gives most rows the same number of cells. Commas come last, as they are common in text. */
function delimiterOf(text: string): string {
  const scores = ['\t', ';', '|', ','].map((delimiter) => {
    const { data } = Papa.parse<string[]>(text, { delimiter, preview: SAMPLE_ROWS, skipEmptyLines: 'greedy' });
    const [cells, rows] = mostFrequent(data.map((row) => row.length));
    return { delimiter, rows: cells < 2 ? 0 : rows };
  });
  return scores.reduce((best, next) => (next.rows > best.rows ? next : best), { delimiter: ',', rows: 0 }).delimiter;
}

/** Finds the header row, skipping title rows, which have fewer cells. The first column may lack a name. */
function headerOf(rows: string[][]): number {
  const [width] = mostFrequent(rows.slice(0, SAMPLE_ROWS).map(usedCellCount).filter(Boolean));
  const named = (row: string[]) => row.slice(1).filter((cell) => cell.trim()).length + 1;
  return (
    Math.max(
      0,
      rows.findIndex(
        (row) => !row[0]?.startsWith('# ') && usedCellCount(row) >= width && 2 * named(row) > usedCellCount(row),
      ),
    ) + 1
  );
}

/** Commas between the cells imply decimal points. In a file with tabs, other numbers can show them. */
function ambiguousNumber(cells: string[], delimiter: string): string | undefined {
  const find = (pattern: RegExp) => cells.find((cell) => pattern.test(cell.trim()));
  const hasDecimalPoints =
    delimiter === ',' || (delimiter !== ';' && find(/^-?\d+\.(\d{1,2}|\d{4,})$/) && !find(/^-?[\d.]+,\d+$/));
  return hasDecimalPoints ? undefined : find(/^-?[1-9]\d{0,2}\.\d{3}$/);
}

/** Reads CSV or TSV. A header row of 0 means that there is none. */
export function tableOf(text: string, given?: number): Table {
  const declared = /^"?sep=(.)"?\r?\n/.exec(text);
  const body = text.slice(declared?.[0].length ?? 0);
  const { data, errors, meta } = Papa.parse<string[]>(body, { delimiter: declared?.[1] ?? delimiterOf(body) });
  if (errors[0]) {
    throw new Error(
      `Row ${(errors[0].row ?? 0) + 1}: a quote is not closed, or one inside quotes is not written twice.`,
    );
  }
  const headerRow = given ?? headerOf(data);
  const header = data[headerRow - 1] ?? [];
  const rows = data.slice(headerRow).filter((row) => usedCellCount(row) > 0 && row.join('\0') !== header.join('\0'));
  const width =
    headerRow === 0 ? rows.reduce((most, row) => Math.max(most, usedCellCount(row)), 0) : usedCellCount(header);
  const names = Array.from({ length: width }, (_, at) => header[at]?.trim() || `column${at + 1}`);
  const twice = names.find((name, at) => names.indexOf(name) !== at);
  const long = rows.find((row) => usedCellCount(row) > width);
  if (given === undefined && names.some((name) => /^[-+]?\d[\d.,:/ TZ+-]*$/.test(name))) {
    throw new Error(`Row ${headerRow} looks like data. Enter the header row, or 0 if there is none.`);
  }
  const above = data[headerRow - 2] ?? [];
  if (
    given === undefined &&
    above.length > 0 &&
    above.length < header.length &&
    above.every((cell) => /^\s*[\p{L}_][\p{L}\w]*\s*$/u.test(cell))
  ) {
    throw new Error(
      `Row ${headerRow - 1} is a title, or a header with fewer cells than the rows. Enter the header row.`,
    );
  }
  if (twice !== undefined || long) {
    throw new Error(
      long
        ? `Row ${data.indexOf(long) + 1} has more cells than the header has columns.`
        : `Two columns are named "${twice}".`,
    );
  }
  return { names, rows, headerRow, ambiguous: ambiguousNumber(rows.flat(), meta.delimiter) };
}
